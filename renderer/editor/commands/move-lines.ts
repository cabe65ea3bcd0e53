/**
 * Alt+Up and Alt+Down. An item moves with its sub-items, and nothing enters or leaves a table, code block or parent
 * item.
 */
import type { ChangeSpec, EditorState, Line } from '@codemirror/state';
import type { Command, KeyBinding } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { isOneOf, underlinedHeadings, type NodeNames } from '../../../src/markdown/node-kinds.ts';
import { frameAt, type Frame } from '../../../src/markdown/typing/frames.ts';
import { endsWithHardBreak } from '../../../src/markdown/typing/hard-breaks.ts';
import {
  asIndentation,
  blankLineOf,
  isBlankOrEmptyQuote,
  itemAround,
  lineMarksAt,
  neighbourOf,
} from '../../../src/markdown/typing/line-marks.ts';
import { contains, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { pairsAround } from '../../../src/markdown/typing/pairs.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { expandToFolds } from '../marks/folds.ts';

type Direction = 1 | -1;

/** Only the moved lines are rewritten, so a colleague typing in the adjacent lines is not disturbed. */
const move =
  (direction: Direction): Command =>
  (view) => {
    const { state } = view;
    const found = state.readOnly ? null : exchangeOf(state, direction);
    if (found === null) return true;
    const [own, other] = found;
    const [upper, lower] = direction === 1 ? [own, other] : [other, own];
    const gap = state.sliceDoc(upper.to, lower.from);
    // The first number sets where a list starts counting, so numbers don't move with their items.
    const ownNumber = numberAt(state, own.from);
    const otherNumber = numberAt(state, other.from);
    const swapsNumbers =
      ownNumber !== null && otherNumber !== null && ownNumber.text.length === otherNumber.text.length;
    let text = state.sliceDoc(own.from, own.to - (endsWithHardBreak(state, own.to) ? 1 : 0));
    if (swapsNumbers) text = text.replace(ownNumber.text, otherNumber.text);
    const blankLine = blankLineAbove(state, own, direction === 1 ? upper.to + 1 : other.from - 1);
    text = blankLine + text;
    const changes: ChangeSpec[] = [
      direction === 1 ? { from: own.from, to: other.from } : { from: other.to, to: own.to },
      direction === 1 ? { from: other.to, insert: gap + text } : { from: other.from, insert: text + gap },
      swapsNumbers ? { from: otherNumber.from, to: otherNumber.to, insert: ownNumber.text } : [],
    ];
    const distance = direction === 1 ? other.to - own.to : other.from - own.from;
    const { newLength } = state.changes(changes);
    const moved = (position: number): number => Math.min(newLength, position + distance + blankLine.length);
    const { anchor, head } = state.selection.main;
    view.dispatch({
      changes,
      selection: { anchor: moved(anchor), head: moved(head) },
      userEvent: 'move.line',
      scrollIntoView: true,
    });
    return true;
  };

export const moveKeys: readonly KeyBinding[] = [
  { key: editorKeys.moveUp, run: move(-1) },
  { key: editorKeys.moveDown, run: move(1) },
];

/** `above` is a position in the line that will precede the moved lines. */
function blankLineAbove(state: EditorState, own: TextRange, above: number): string {
  if (above < 0 || isBlankOrEmptyQuote(state.doc.lineAt(above)) || !needsBlankLine(state, own)) return '';
  return `${blankLineOf(lineMarksAt(state, own.from))}\n`;
}

/** An underlined heading, a table and a whole numbered list would continue the text directly above them. */
function needsBlankLine(state: EditorState, lines: TextRange): boolean {
  const { marker, line } = lineMarksAt(state, lines.from);
  const block = nodeAround(state, line.to, -1, marker === '' ? [...underlinedHeadings, 'Table'] : ['OrderedList']);
  return block !== null && contains(lines, wholeLines(state, block));
}

/** The lines to move, and the lines to swap them with. */
type Exchange = readonly [own: TextRange, other: TextRange];

/** Returns null if the selected lines cannot move. */
function exchangeOf(state: EditorState, direction: Direction): Exchange | null {
  const { doc } = state;
  const { from, to } = state.selection.main;
  const endsWithLineBreak = to > from && to === doc.lineAt(to).from;
  const first = doc.lineAt(from);
  const last = doc.lineAt(endsWithLineBreak ? to - 1 : to);
  const frame = frameAt(state, from);
  if (frame !== null && frame.first.from < frame.last.from && last.to <= frame.last.to) {
    return exchangeInFrame(state, frame, { from: first.from, to: last.to }, direction);
  }
  const items = selectedItems(state, first, last);
  return items === null ? exchangeOfBlocks(state, first, last, direction) : exchangeOfItems(state, items, direction);
}

/**
 * A row stays below its table's header, and a line of code between its fences.
 *
 *     '```⏎a⏎b‸⏎```' Alt-ArrowUp → '```⏎b‸⏎a⏎```'
 *     '```⏎a‸⏎b⏎```' Alt-ArrowUp → '```⏎a‸⏎b⏎```'
 */
function exchangeInFrame(state: EditorState, frame: Frame, lines: TextRange, direction: Direction): Exchange | null {
  const isTable = frame.name === 'Table';
  const head = isTable ? state.doc.lineAt(frame.first.to + 1) : frame.first;
  const body = { from: head.to + 1, to: isTable ? frame.last.to : frame.last.from - 1 };
  const other = lineBeside(state, lines, direction);
  return other !== null && contains(body, lines) && contains(body, other) ? [lines, other] : null;
}

/**
 * Items swap with the adjacent sibling, taking their sub-items with them.
 *
 *     '- a‸⏎  - b⏎- c' Alt-ArrowDown → '- c⏎- a‸⏎  - b'
 */
function exchangeOfItems(
  state: EditorState,
  [first, last]: readonly [SyntaxNode, SyntaxNode],
  direction: Direction,
): Exchange | null {
  const other = neighbourOf(direction === 1 ? last : first, direction);
  // In `- - a`, the inner item has no line of its own.
  const hasOwnLine = ({ from }: TextRange): boolean => !/[^\s>]/.test(lineMarksAt(state, from).outer);
  if (other === null || !hasOwnLine(other) || !hasOwnLine(first)) return null;
  return [wholeLines(state, { from: first.from, to: last.to }), wholeLines(state, other)];
}

/**
 * Other lines skip over a whole block or fold, and stay in their quote.
 *
 *     'a‸⏎```⏎b⏎```' Alt-ArrowDown → '```⏎b⏎```⏎a‸'
 *     'a⏎> b‸' Alt-ArrowUp → 'a⏎> b‸'
 */
function exchangeOfBlocks(state: EditorState, first: Line, last: Line, direction: Direction): Exchange | null {
  const quotes = quotesOf(state, first);
  const own = expandToFolds(state, { from: blockOf(state, first, quotes).from, to: blockOf(state, last, quotes).to });
  const other = lineToPass(state, own, direction);
  if (other === null || !quotesOf(state, other).startsWith(quotes)) return null;
  // Front matter must stay first in its note, and the title of a callout in its quote.
  if (frameAt(state, other.from)?.name === 'FrontMatter') return null;
  const isTitle = (line: Line): boolean => quotes !== '' && lineMarksAt(state, line.from).heading.startsWith('[');
  if (isTitle(first) || isTitle(other)) return null;
  const block = expandToFolds(state, blockOf(state, other, quotes));
  const overlaps = block.from <= own.to && block.to >= own.from;
  return overlaps ? null : [own, block];
}

/** Returns the line to swap with. A block that needs a blank line above it skips over blank lines. */
function lineToPass(state: EditorState, own: TextRange, direction: Direction): Line | null {
  let line = lineBeside(state, own, direction);
  while (line !== null && isBlankOrEmptyQuote(line) && needsBlankLine(state, own))
    line = lineBeside(state, line, direction);
  return line;
}

function lineBeside({ doc }: EditorState, { from, to }: TextRange, direction: Direction): Line | null {
  const at = direction === 1 ? to + 1 : from - 1;
  return at < 0 || at > doc.length ? null : doc.lineAt(at);
}

/** The first and the last selected item of one list. */
function selectedItems(state: EditorState, first: Line, last: Line): readonly [SyntaxNode, SyntaxNode] | null {
  for (let item = itemAround(state, first); item !== null; item = item.parent) {
    if (item.name !== 'ListItem' || (item.parent?.to ?? 0) < last.from) continue;
    let end = item;
    for (let next = neighbourOf(end, 1); next !== null && next.from <= last.to; next = neighbourOf(end, 1)) end = next;
    return [item, end];
  }
  return null;
}

/** Returns the outermost block around `line`, within the given quotes, that a moved line must skip as a whole. */
function blockOf(state: EditorState, line: Line, quotes: string): TextRange {
  const names: NodeNames = [
    'BulletList',
    'OrderedList',
    'Blockquote',
    'Table',
    'FencedCode',
    'CodeBlock',
    'BlockFormula',
    'Comment',
    ...underlinedHeadings,
    'FootnoteDefinition',
  ];
  const blocks: SyntaxNode[] = [];
  let node = nodeAround(state, line.from + line.text.trimEnd().length, -1, names);
  for (; node !== null; node = node.parent) if (isOneOf(node.name, names)) blocks.unshift(node);
  const ownQuote = blocks.filter(({ name }) => name === 'Blockquote')[quotes.length - 1];
  const block = blocks[ownQuote === undefined ? 0 : blocks.indexOf(ownQuote) + 1];
  return block === undefined ? withWholePairs(state, line) : wholeLines(state, block);
}

/** Lines that share a pair of marks stay together. */
function withWholePairs(state: EditorState, { from, to }: TextRange): TextRange {
  const first = pairsAround(state, from)[0];
  const last = pairsAround(state, to)[0];
  if (first === undefined && last === undefined) return { from, to };
  return withWholePairs(state, wholeLines(state, { from: first?.from ?? from, to: last?.to ?? to }));
}

const quotesOf = (state: EditorState, { from }: Line): string =>
  asIndentation(lineMarksAt(state, from).outer).replace(/\s/g, '');

/** Extends a range to whole lines, dropping the trailing blank lines that an item in a quote can have. */
function wholeLines({ doc }: EditorState, { from, to }: TextRange): TextRange {
  let last = doc.lineAt(to);
  while (isBlankOrEmptyQuote(last) && last.from > from) last = doc.lineAt(last.from - 1);
  return { from: doc.lineAt(from).from, to: last.to };
}

function numberAt(state: EditorState, position: number): (TextRange & { readonly text: string }) | null {
  const { line, outer, marker } = lineMarksAt(state, position);
  const text = /^\d+/.exec(marker)?.[0];
  const from = line.from + outer.length;
  return text === undefined ? null : { from, to: from + text.length, text };
}
