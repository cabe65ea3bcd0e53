import { ParsedNote } from '../../../src/notes/markdown/parsed-note.ts';
import { ShownText } from '../../../src/notes/markdown/shown-text.ts';

const omitted = ['FrontMatter', 'Comment', 'CodeInfo', 'ListMark', 'BlockId'];

/** Returns the shown text of a part of a note in one line. The items of a list are separated by commas. */
export function plainPreview(preview: string): string {
  const source = withEnding(preview);
  const note = ParsedNote.of(source);
  const shown = new ShownText(note, undefined, omitted);
  const items: number[] = [];
  note.tree.iterate({ enter: ({ name, from }) => void (name === 'ListMark' && items.push(from)) });
  let text = '';
  let wasItem = false;
  for (const { 0: line, index } of source.matchAll(/.+/g)) {
    const end = index + line.length;
    const words = shown.text.slice(shown.positionOf(index), shown.positionOf(end));
    // A row may have lost the head of its table.
    const plain = (line.startsWith('|') ? words.replace(/\|[\s:-]*$|\|(?:\s*:?-+:?\s*(?=\|))?/g, ' ') : words)
      .replace(/\s+/g, ' ')
      .trim();
    if (plain === '') continue;
    const isItem = items.some((item) => item >= index && item < end);
    if (text !== '') text += isItem && wasItem ? ', ' : ' ';
    text += plain;
    wasItem = isItem;
  }
  return text;
}

/** Closes the construct in which a preview was cut off. */
function withEnding(preview: string): string {
  const closed = preview
    .replace(/\]\([^)\s]*$/, '](cut)')
    .replace(/(?<!\[)!\[[^[\]]*\]?$/, '')
    .replace(/(\[\[[^[\]\n]+)\]?$/, '$1]]');
  const lastLine = closed.slice(closed.lastIndexOf('\n') + 1);
  const isOpen = (text: string, mark: string): boolean => text.split(mark).length % 2 === 0;
  const open = ['`', '~~', '==', '**'].filter(
    (mark) => isOpen(lastLine, mark) && /^[^\s`=~*]/.test(lastLine.split(mark).at(-1) ?? ''),
  );
  const endings = preview.length < cutLength ? [] : [...open, ...(isOpen(closed, '%%') ? ['%%'] : [])];
  return closed.trimEnd() + endings.join('');
}

/** The member cuts a preview at 120 characters. */
const cutLength = 119;
