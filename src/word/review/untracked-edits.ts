/** Compares the text of a file with the note, so that an edit made without Track Changes does not go unnoticed. */
import type { ReviewSummary, UntrackedDifference } from '../../api/import-export/word-import.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import { wordDifferences } from '../../text/word-diff.ts';
import { withoutAddedTitle } from './alignment.ts';
import { ComparedDetails } from './details.ts';
import type { FileText } from './file-text.ts';
import type { NoteText } from './note-text.ts';
import { objectPlaceholder, withoutSpaces } from '../plain-text.ts';
import { changeContextOf, toReadableText } from './quotes.ts';

const maxDifferences = 200;
const maxQuoteLength = 2_000;

export function untrackedEdits(
  file: FileText,
  note: NoteText,
): Pick<ReviewSummary, 'textDiffers' | 'differences' | 'omittedDifferences'> {
  const details = new ComparedDetails(file);
  const fileText = withoutAddedTitle(file, note);
  const inFile = mapLines(fileText, (line, at) => boxOf(file.tasks.get(at)) + details.inFile(line, at + 1));
  const inNote = mapLines(note.text, (line, at) => {
    // A diagram is exported as a picture or as its source.
    if (note.isInDiagram(at) && !withoutSpaces(inFile).includes(withoutSpaces(line))) return objectPlaceholder;
    return boxOf(note.isTickedAt(at)) + details.inNote(note, line, at + 1);
  });
  const changed = isEdit(inNote, inFile) ? wordDifferences(inNote, inFile) : [];
  const all = changed.filter(({ fromA, toA, fromB, toB }) =>
    isEdit(inNote.slice(fromA, toA), inFile.slice(fromB, toB)),
  );
  const differences = all.slice(0, maxDifferences).map(({ fromA, toA, fromB, toB }): UntrackedDifference => {
    const [prefix, suffix] = changeContextOf({ from: fromA, to: toA }, inNote);
    return {
      prefix: shortened(details.spellOut(prefix, 'note')),
      note: shortened(details.spellOut(inNote.slice(fromA, toA), 'note')),
      file: shortened(details.spellOut(inFile.slice(fromB, toB), 'file')),
      suffix: shortened(details.spellOut(suffix, 'note')),
    };
  });
  return { textDiffers: all.length > 0, differences, omittedDifferences: all.length - differences.length };
}

/** Also normalises spaces, and drops blank lines and the empty cells at the end of a row. */
function mapLines(text: string, convert: (line: string, position: number) => string): string {
  const lines = Array.from(text.matchAll(/\n([^\n]*)/g), ({ 1: line = '', index }) => convert(line, index));
  return lines
    .map((line) => line.replace(/ +/g, ' ').trimEnd())
    .filter((line) => line !== '')
    .join('\n');
}

const boxOf = (isTicked: boolean | undefined): string => (isTicked === undefined ? '' : isTicked ? '☑ ' : '☐ ');

/** Ignores spacing, and objects that only the note has, because an export omits the pictures that it cannot load. */
function isEdit(inNote: string, inFile: string): boolean {
  const words = (text: string): string => text.replace(/[ \n\ufffc]/g, '');
  return (
    words(inNote) !== words(inFile) || inFile.split(objectPlaceholder).length > inNote.split(objectPlaceholder).length
  );
}

function shortened(text: string): string {
  return toReadableText(
    text.length > maxQuoteLength ? `${text.slice(0, surrogateSafeLength(text, maxQuoteLength))}…` : text,
  );
}
