/**
 * Every keystroke reparses the list, table or paragraph around it, so typing thousands of changes into a long one takes
 * quadratic time. An excerpt is a few lines that parse as they do in the note, and can be typed into instead.
 */
import type { EditorState, Line, Text, Transaction } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { headingNodes, isOneOf, underlinedHeadings, type NodeNames } from '../node-kinds.ts';
import { asIndentation, isBlankOrEmptyQuote, lineMarksAt, linesBetween } from './line-marks.ts';
import { closest, contains } from './nodes.ts';
import { isRemark, pairsAround, innerRangeOf, type Pair } from './pairs.ts';
import { parsedNoteOf, syntaxTree } from './syntax.ts';

/** A range of a note. `head` opens the blocks and pairs that are cut at its start, and `tail` closes those at its end. */
export interface Excerpt extends TextRange {
  readonly head: string;
  readonly tail: string;
  /** The marks that `head` assumes to be unchanged. */
  readonly openings: readonly TextRange[];
}

/** Stands for any text that is left out. */
const filler = 'x';

const textBlocks: NodeNames = ['Paragraph', 'Task', 'CalloutTitle', ...headingNodes];
const containers: NodeNames = ['ListItem', 'FootnoteDefinition'];
const fencedBlocks: NodeNames = ['FencedCode', 'BlockFormula', 'FrontMatter'];

/** Returns the present text of a range, which edits may have changed since the note was parsed. */
type Read = (range: TextRange) => string;

/** Widens a range until it can be cut out. */
export function excerptOf(state: EditorState, limits: TextRange, read: Read): Excerpt {
  const range = { from: cutNear(state, limits.from, 'from'), to: cutNear(state, limits.to, 'to') };
  const around = nodesAround(state, range.from);
  const { above, below } = missingDetailsTags(state, range);
  const definitions = definitionsFor(state, range)
    .map((definition) => `\n\n${read(definition)}`)
    .join('');
  // Some rules only apply at the start or the end of a note, so nothing may be added there.
  const isAtStart = range.from === 0 || around[0]?.name === 'FrontMatter';
  const isAtEnd = range.to === state.doc.length;
  const opening = around.map((node) => openingOf(state, node, range.from, read)).join('');
  return {
    ...range,
    head: isAtStart ? opening : `${definitions}\n\n${filler}\n\n${above}${opening}`,
    tail: isAtEnd ? '' : closingAt(state, range.to) + below + (isAtStart ? definitions : ''),
    openings: around.flatMap((node) => openingMarksOf(state.doc, node) ?? []),
  };
}

/** An edit within an excerpt. */
export type ExcerptStep = Pick<Transaction, 'startState' | 'state' | 'changes'>;

/** Whether the text at a position before an edit is still in the same kinds of blocks and pairs after it. */
export function keepsContextAt({ startState, state, changes }: ExcerptStep, position: number): boolean {
  return contextAt(startState, position) === contextAt(state, changes.mapPos(position, 1));
}

function contextAt(state: EditorState, position: number): string {
  const line = state.doc.lineAt(position);
  const isIndentedBy = (node: SyntaxNode): boolean => node.from < line.from && isOneOf(node.name, containers);
  return nodesAround(state, position, 1)
    .map((node) => (isIndentedBy(node) ? marksOf(state.doc, node) : node.name))
    .join(' ');
}

/** Whether all lines after an edit keep their context, so that the heads from before it still fit them. */
export function keepsLaterLines(step: ExcerptStep): boolean {
  const { startState, changes } = step;
  let end = changes.length;
  changes.iterChangedRanges((_from, to) => (end = to));
  return linesBetween(startState, end, changes.length).every(
    (line) => isBlankOrEmptyQuote(line) || line.to - 1 <= end || keepsContextAt(step, line.to - 1),
  );
}

/** Moves a position outwards until it is between lines, or in text that only styles and remarks enclose. */
function cutNear(state: EditorState, position: number, side: keyof TextRange): number {
  const { doc } = state;
  const nodes = nodesAround(state, position);
  const table = nodes.find(({ name }) => name === 'Table');
  const { line, textFrom } = lineMarksAt(state, position);
  // A header is only recognised by the row below it.
  if (table !== undefined && side === 'to') return Math.max(line.to, delimiterRowOf(doc, table).to);
  const block = nodes.findLastIndex(({ name }) => isOneOf(name, textBlocks));
  if (position !== line[side] && (block === -1 || position <= textFrom)) return cutNear(state, line[side], side);
  const pairs = block === -1 ? [] : pairsAround(state, position);
  const canCut = ({ from }: SyntaxNode): boolean =>
    pairs.some((pair) => pair.from === from && canReopen(pair, position));
  const whole = block === -1 ? undefined : nodes.slice(block + 1).find((node) => !canCut(node));
  return whole === undefined ? position : cutNear(state, whole[side], side);
}

function canReopen(pair: Pair, position: number): boolean {
  const { from, to } = innerRangeOf(pair);
  return (pair.kind === 'style' || pair.kind === 'wrapper' || isRemark(pair)) && from < position && position < to;
}

/**
 * Returns the nodes around a position, outermost first, without the note and its section. With a `side` of 1, these
 * include the nodes that start there.
 */
function nodesAround(state: EditorState, position: number, side: 0 | 1 = 0): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  for (let node = syntaxTree(state).resolveInner(position, side); node.parent !== null; node = node.parent)
    if (node.name !== 'Section') nodes.unshift(node);
  return nodes;
}

const delimiterRowOf = (doc: Text, table: SyntaxNode): Line => doc.line(doc.lineAt(table.from).number + 1);

function openingMarksOf(doc: Text, { name, from, firstChild }: SyntaxNode): TextRange | null {
  if (firstChild === null || !isOneOf(name, [...containers, ...fencedBlocks])) return null;
  return { from: doc.lineAt(from).from, to: firstChild.to };
}

/** Returns the text that stands for a node up to a position. */
function openingOf(state: EditorState, node: SyntaxNode, position: number, read: Read): string {
  const { doc } = state;
  const first = doc.lineAt(node.from);
  if (isOneOf(node.name, textBlocks)) return openingOfText(state, node, position);
  if (isOneOf(node.name, [...fencedBlocks, 'LinkReference'])) return `${read(first)}\n`;
  if (node.name === 'Table')
    return `${read({ from: first.from, to: Math.min(position - 1, delimiterRowOf(doc, node).to) })}\n`;
  if (!isOneOf(node.name, containers)) return '';
  const marks = marksOf(doc, node);
  return `${marks}${filler}\n${asIndentation(marks).trimEnd()}\n`;
}

/** Returns an item's or footnote's first line up to its text. */
function marksOf(doc: Text, container: SyntaxNode): string {
  const { from, text } = doc.lineAt(container.from);
  const markEnd = (container.firstChild?.to ?? container.from) - from;
  return text.slice(0, markEnd) + (/^ {1,4}(?=\S)/.exec(text.slice(markEnd))?.[0] ?? ' ');
}

function openingOfText(state: EditorState, block: SyntaxNode, position: number): string {
  const first = lineMarksAt(state, block.from);
  const own = lineMarksAt(state, position);
  const pairs = pairsAround(state, position);
  // A remark may only contain blank lines if it starts its paragraph.
  const before = pairs[0]?.from === block.from ? '' : `${filler} `;
  const start = state.sliceDoc(first.line.from, Math.max(block.from, first.textFrom));
  const opening = `${start}${before}${pairs.map(({ open }) => open + filler).join(' ')} `;
  if (own.line.from === first.line.from) return opening;
  const lineStart = position === own.line.from ? '' : `${state.sliceDoc(own.line.from, own.textFrom)}${filler} `;
  return `${opening.trimEnd()}\n${lineStart}`;
}

function closingAt(state: EditorState, position: number): string {
  const innermost = syntaxTree(state).resolveInner(position);
  const pairs = closest(innermost, textBlocks) === null ? [] : pairsAround(state, position);
  const closings = pairs.map(({ close }) => ` ${filler}${close}`).reverse();
  const block = closest(innermost, [...fencedBlocks, ...underlinedHeadings]);
  const last = block === null ? null : state.doc.lineAt(block.to);
  return closings.join('') + (last === null || last.from <= position ? '' : `\n${last.text}`);
}

function definitionsFor(state: EditorState, range: TextRange): TextRange[] {
  const note = parsedNoteOf(state);
  const found = new Map<number, TextRange>();
  note.visitTouching(range, ({ name, node }) => {
    const isReference = isOneOf(name, ['Reference', 'ImageReference', 'FootnoteReference']);
    const definition = isReference ? note.definitionOf(node) : null;
    if (definition === null || contains(range, definition)) return;
    const { from, to } = definition;
    found.set(from, { from, to: name === 'FootnoteReference' ? state.doc.lineAt(from).to : to });
  });
  return [...found.values()];
}

/** The rules for collapsible sections only apply while all tags have a partner. */
function missingDetailsTags(state: EditorState, range: TextRange): Record<'above' | 'below', string> {
  let opened = 0;
  let open = 0;
  parsedNoteOf(state).visitTouching(range, (node) => {
    if (!isOneOf(node.name, ['DetailsStart', 'Summary', 'DetailsEnd']) || !contains(range, node)) return;
    if (node.name === 'DetailsStart') open += 1;
    else if (open === 0) {
      opened += 1;
      open = 1;
    }
    if (node.name === 'DetailsEnd') open -= 1;
  });
  return { above: '<details>\n\n'.repeat(opened), below: '\n\n</details>'.repeat(open) };
}
