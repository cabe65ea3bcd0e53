/** Finds a note's headings, and the text that belongs to a heading or list item. */
import type { Line, Text } from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { kindOf } from '../../../src/markdown/node-kinds.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { detailsBelow } from './details.ts';

export interface Heading {
  readonly level: number;
  readonly node: SyntaxNode;
  readonly from: number;
  readonly to: number;
}

/** Yields the headings that begin at `start` or later. Headings in quotes and lists do not divide the note. */
export function* headingsOf(tree: Tree, start = 0): Generator<Heading> {
  const cursor = tree.cursor();
  while (cursor.next(cursor.type.isTop || (cursor.name === 'Section' && cursor.to > start))) {
    const { level } = kindOf(cursor);
    const { from, to } = cursor;
    if (level !== undefined && from >= start) yield { level, node: cursor.node, from, to };
  }
}

/** Returns the foldable range under the heading, summary or item that starts on this line, or null if there is none. */
export function foldableRangeBelow(tree: Tree, doc: Text, line: Line): TextRange | null {
  const range = sectionBelow(tree, doc, line) ??
    detailsBelow(tree, doc, line) ?? { from: line.to, to: itemAt(tree, line)?.to ?? line.to };
  return /\S/.test(doc.sliceString(range.from, Math.min(range.to, range.from + 1_000))) ? range : null;
}

/** Returns the innermost foldable range that contains a position or starts on its line. */
export function foldableRangeAround(tree: Tree, doc: Text, position: number): TextRange | null {
  const line = doc.lineAt(position);
  const items = [];
  for (let node: SyntaxNode | null = tree.resolveInner(line.to, -1); node !== null; node = node.parent)
    if (node.name === 'ListItem') items.push(node);
  const headings = [...headingsOf(tree)].filter(({ from }) => from <= line.to).reverse();
  for (const { from } of [line, ...items, ...headings]) {
    const range = foldableRangeBelow(tree, doc, doc.lineAt(from));
    if (range !== null && range.to >= position) return range;
  }
  return null;
}

function sectionBelow(tree: Tree, doc: Text, line: Line): TextRange | null {
  const headings = headingsOf(tree, line.from);
  const own = headings.next();
  if (own.done === true || own.value.from > line.to) return null;
  const from = doc.lineAt(own.value.to).to;
  for (const next of headings) if (next.level <= own.value.level) return { from, to: doc.lineAt(next.from).from - 1 };
  return { from, to: doc.length };
}

function itemAt(tree: Tree, line: Line): SyntaxNode | null {
  let node: SyntaxNode | null = tree.resolveInner(line.to, -1);
  while (node !== null && node.name !== 'ListItem') node = node.parent;
  return node !== null && node.from >= line.from ? node : null;
}
