import { ChangeSet, Text } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { SelectedPart } from './selected-part.ts';

/** Writes the numbers that the note shows for `items` into the passage's Markdown, whose lines start as they do in the note. */
export function withShownNumbers(markdown: string, part: SelectedPart, items: readonly SyntaxNode[]): string {
  const { doc } = part.state;
  const { from: start, to: end } = part.range;
  const edits = items.flatMap((item) => renumbering(item, part));
  if (edits.length === 0) return markdown;
  const copy = Text.of(markdown.split('\n'));
  const linesBefore = doc.lineAt(start).number - 1;
  if (copy.lines !== doc.lineAt(end).number - linesBefore) return markdown;
  const changes = edits.flatMap(({ from, length, insert }) => {
    const line = doc.lineAt(from);
    const before = doc.sliceString(Math.max(line.from, start), from + length);
    const copied = copy.line(line.number - linesBefore);
    const to = copied.from + before.length;
    return copied.text.startsWith(before) ? { from: to - length, to, insert } : [];
  });
  return ChangeSet.of(changes, copy.length).apply(copy).toString();
}

interface Edit {
  readonly from: number;
  readonly length: number;
  readonly insert: string;
}

/** A longer number moves the item's text to the right, so its later lines must follow. */
function renumbering(item: SyntaxNode, part: SelectedPart): Edit[] {
  const mark = item.getChild('ListMark');
  const number = part.numberOf(item);
  if (mark === null || number === null || mark.from < part.range.from || mark.to > part.range.to) return [];
  const written = part.note.textOf(mark).slice(0, -1);
  const shown = String(number);
  if (written === shown) return [];
  const indent = ' '.repeat(Math.max(0, shown.length - written.length));
  const column = mark.from - part.state.doc.lineAt(mark.from).from;
  const laterLines = part.linesOf(item).filter((line) => line.from > mark.from && line.length > column);
  return [
    { from: mark.from, length: written.length, insert: shown },
    ...laterLines.map((line) => ({ from: line.from + column, length: 0, insert: indent })),
  ];
}
