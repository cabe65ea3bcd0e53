/** Cuts out a part of a note that parses the same on its own, so that checking a suggestion's marks doesn't parse a whole table or list. */
import type { Text } from '@codemirror/state';
import type { Tree } from '@lezer/common';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { spanOf } from './text-changes.ts';

/** Whole lines of a note. Rows from the middle of a table need its `head` before them. */
interface WholeBlocks extends TextRange {
  readonly head: string;
}

/** Widens a range to top-level blocks, to the items of a top-level list, or to the neighbouring rows of a table. */
export function wholeBlocksAround(doc: Text, { topNode }: Tree, range: TextRange): WholeBlocks {
  const lines = { from: doc.lineAt(range.from).from, to: doc.lineAt(range.to).to };
  const section = topNode.childAfter(range.from);
  const block = section?.childAfter(range.from);
  const isInBlock = block !== null && block !== undefined && block.from <= lines.from && range.to <= block.to;
  if (isInBlock && block.name === 'Table') {
    const body = doc.line(doc.lineAt(block.from).number + 1).to + 1;
    const to = Math.min(block.to, doc.lineAt(Math.min(doc.length, lines.to + 1)).to);
    if (lines.from > body)
      return { head: doc.sliceString(block.from, body), from: doc.lineAt(lines.from - 1).from, to };
  }
  const isInList = isInBlock && (block.name === 'BulletList' || block.name === 'OrderedList');
  const [first, last] = isInList
    ? [block.childAfter(range.from), block.childBefore(range.to)]
    : [section, topNode.childBefore(range.to)];
  const { from, to } = spanOf([range, first ?? range, last ?? range]);
  return { head: '', from: doc.lineAt(from).from, to: doc.lineAt(to).to };
}
