import type { EditorState, Transaction } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { boxNodes, headingNodes, isOneOf, kindOf, permits, underlinedHeadings, type NodeNames } from '../node-kinds.ts';
import { linkTextOf } from '../parsed-note.ts';
import { syntaxTree } from './syntax.ts';

/** Returns the innermost node at a position that has one of the names. */
export function nodeAround(
  state: EditorState,
  position: number,
  side: -1 | 0 | 1,
  names: NodeNames,
): SyntaxNode | null {
  return closest(syntaxTree(state).resolveInner(position, side), names);
}

export function closest(node: SyntaxNode | null, names: NodeNames): SyntaxNode | null {
  while (node !== null && !isOneOf(node.name, names)) node = node.parent;
  return node;
}

/**
 * Whether the syntax tree reaches a position. Long notes are parsed incrementally, and marks are only hidden in the
 * parsed part.
 */
export const isParsed = (state: EditorState, position: number): boolean => syntaxTree(state).length >= position;

export const contains = (outer: TextRange, { from, to }: TextRange): boolean => outer.from <= from && to <= outer.to;

export const clamp = (position: number, { from, to }: TextRange): number => Math.max(from, Math.min(to, position));

/** Returns the parts of `spans` that lie in `range`. */
export function intersectRanges(range: TextRange, spans: readonly TextRange[]): TextRange[] {
  return spans
    .map(({ from, to }) => ({ from: Math.max(from, range.from), to: Math.min(to, range.to) }))
    .filter(({ from, to }) => from < to);
}

/** Returns the parts of `range` that lie in none of `holes`. */
export function subtractRanges(range: TextRange, holes: readonly TextRange[]): TextRange[] {
  const parts: TextRange[] = [];
  let { from } = range;
  for (const hole of intersectRanges(range, holes).sort((one, other) => one.from - other.from)) {
    if (from < hole.from) parts.push({ from, to: hole.from });
    from = Math.max(from, hole.to);
  }
  return from < range.to ? [...parts, { from, to: range.to }] : parts;
}

/**
 * Whether a transaction is a user's text edit. Excludes IME composition in progress, which `composition.ts` handles
 * before and after.
 */
export const isTextKey = (transaction: Transaction): boolean =>
  transaction.docChanged &&
  !transaction.isUserEvent('input.type.compose') &&
  ['input', 'delete', 'move'].some((event) => transaction.isUserEvent(event));

const plainLines: NodeNames = [
  'Paragraph',
  'Task',
  ...headingNodes.filter((name) => !underlinedHeadings.includes(name)),
];

/**
 * Whether a keystroke only adds a letter to a word of plain text. Most do, and they cannot affect any mark or line
 * kind.
 */
export function continuesWord({ startState: state, changes, newDoc }: Transaction): boolean {
  const { head } = state.selection.main;
  if (changes.newLength !== changes.length + 1 || !/^\p{L}{2}[\p{L}\s]?$/u.test(newDoc.sliceString(head - 1, head + 2)))
    return false;
  const places: number[] = [];
  changes.iterChangedRanges((from, to) => places.push(from, to));
  const isAtCursor = places.every((place) => place === head);
  return isAtCursor && isOneOf(syntaxTree(state).resolveInner(head, -1).name, plainLines);
}

/** True in blocks whose lines are not Markdown. */
export function isInCode(state: EditorState, position: number): boolean {
  return (nodeAround(state, position, -1, boxNodes) ?? nodeAround(state, position, 1, boxNodes)) !== null;
}

/** Until their closing dashes are typed, properties parse as a rule with text below it. */
export function isInUnclosedProperties(state: EditorState, position: number): boolean {
  if (nodeAround(state, 0, 1, ['HorizontalRule']) === null) return false;
  const before = state.sliceDoc(0, position);
  return /^---\n[^\s:]+:/.test(before) && !before.includes('\n\n');
}

/**
 * Whether Markdown has no effect at a position: in code, a formula, front matter or a URL. The end position only counts
 * for blocks.
 */
export function isLiteralAt(state: EditorState, position: number): boolean {
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(position, -1); node !== null; node = node.parent) {
    if (position >= node.to && kindOf(node).place !== 'box') continue;
    // An empty address has no node.
    const isInAddress = isOneOf(node.name, ['Link', 'Image']) && position > linkTextOf(node).to + ']'.length;
    if (isInAddress || !permits(node, 'formats')) return true;
  }
  return false;
}
