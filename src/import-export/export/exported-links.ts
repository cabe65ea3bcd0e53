import { ChangeSet, Text } from '@codemirror/state';
import { addressOfNote } from '../../markdown/addresses.ts';
import { isInTable } from '../../markdown/hidden-marks.ts';
import { linksIn, mayHaveNoteLinks, type WrittenLink } from '../../markdown/note-contents.ts';
import { decodeUrl } from '../../markdown/places.ts';
import { ParsedNote } from '../../markdown/parsed-note.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { systemClock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';

const sliceMs = 5;

/**
 * Points each link at its note's exported file, because other apps resolve links by file name. The link text is
 * unchanged. `stemOf` returns the file name without its extension, or undefined if the note is not exported.
 */
export async function withFileLinks(text: string, stemOf: (title: string) => string | undefined): Promise<string> {
  const note = mayHaveNoteLinks(text) ? await parseInSlices(text) : null;
  if (note === null) return text;
  const splices = linksIn(note).flatMap((link): Splice | [] => {
    const stem = stemOf(link.title);
    if (stem === undefined) return [];
    const { address, heading } = link;
    const named = address === undefined ? `${link.title.trim()}.md` : decodeUrl(address.text.split('#', 1).join());
    if (named.normalize('NFC').toLowerCase() === `${stem}.md`.toLowerCase()) return [];
    if (address === undefined) return { from: link.from, to: link.to, insert: linkToFile(link, stem, note) };
    return { from: address.from, to: address.to, insert: addressOfNote({ title: stem, heading }) };
  });
  return ChangeSet.of(splices, text.length, '\n')
    .apply(Text.of(text.split('\n')))
    .toString();
}

export function parseInSlices(text: string): Promise<ParsedNote | null> {
  return runInSlices(systemClock, ParsedNote.inSteps(text), sliceMs, {});
}

function linkToFile({ from, title, heading, label }: WrittenLink, stem: string, note: ParsedNote): string {
  const shown = label || title.trim();
  // These characters would end the name in a `[[link]]`.
  if (/[[\]#^]/.test(stem)) return `[${shown}](${addressOfNote({ title: stem, heading })})`;
  const bar = isInTable(note.tree.resolveInner(from, 1)) ? '\\|' : '|';
  return `[[${stem}${heading === null ? '' : `#${heading}`}${bar}${shown}]]`;
}
