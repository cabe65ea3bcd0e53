/**
 * An unmatched fence turns everything below it into code or plain text, for everyone viewing the note, so fences are
 * added and removed in pairs. `keep-marks.ts` explains the examples.
 */
import { EditorState } from '@codemirror/state';
import type { ChangeSpec, Extension, Line, Transaction } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { NodeNames } from '../node-kinds.ts';
import { isEvent, textEvents } from './key-edit.ts';
import { asIndentation, lineMarksAt, linesBetween } from './line-marks.ts';
import { contains, isParsed, nodeAround } from './nodes.ts';

/** Code, a formula or a remark that opens at the start of a line and doesn't close on it. */
interface FencedBlock {
  readonly from: number;
  readonly fence: string;
  /** The line break and indentation that continue the block. */
  readonly lineBreak: string;
  readonly closing: TextRange | null;
}

const opening = /^(?:`{3,}|~{3,}|\$\$(?!.*\$\$)|%%(?!.*%%)|<!--(?!.*-->))/;
const anyFence = /```|~~~|\$\$|%%|<!--|-->/;
const isRemark = (fence: string): boolean => fence === '%%' || fence === '<!--';
const partnerOf = (fence: string): string => (fence === '<!--' ? '-->' : fence);

export const pairFences: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || !isEvent(transaction, textEvents)) return transaction;
  const { startState, newDoc } = transaction;
  const [before, after] = changedRanges(transaction);
  const texts = [startState.doc, newDoc].map((doc, index) => {
    const { from, to } = index === 0 ? before : after;
    return doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to);
  });
  if (!texts.some((text) => anyFence.test(text)) || !isParsed(transaction.state, after.to)) return transaction;
  const block = closedBlockAround(startState, before);
  const changes = block === null ? closeNewBlock(transaction, after) : keepClosed(transaction, block, before);
  return changes === null ? transaction : [transaction, { changes, sequential: true }];
});

/**
 * Closes a new fence automatically. Text after the cursor stays outside, except for a remark, which people type around
 * existing text.
 *
 *     '‸⏎# a' "```" → '```‸⏎```⏎# a'
 *     '> ‸a' "$$" → '> $$‸⏎> $$⏎> a'
 *     '‸⏎# a' Paste:"~~~⏎b" → '~~~⏎b‸⏎~~~⏎# a'
 */
function closeNewBlock(transaction: Transaction, changed: TextRange): ChangeSpec | null {
  const { startState, state, changes } = transaction;
  const lines = linesBetween(state, changed.from, changed.to);
  const last = state.doc.lineAt(changed.to);
  // Leave a paste alone if there is nothing below it to affect.
  if (lines.length > 1 && last.to === state.doc.length) return null;
  const block = lines
    .flatMap((line) => blockBeginning(state, line) ?? [])
    .find(({ closing }) => closing === null || closing.from > last.to);
  if (block === undefined || continuesRemark(transaction, block)) return null;
  const earlier = blockBeginning(startState, startState.doc.lineAt(changes.invertedDesc.mapPos(block.from, 1)));
  if (earlier !== null && changes.mapPos(earlier.from, 1) === block.from) return null;
  const { fence, lineBreak } = block;
  const hasRest = !isRemark(fence) && changed.to >= block.from + fence.length && changed.to < last.to;
  return { from: hasRest ? changed.to : last.to, insert: lineBreak + partnerOf(fence) + (hasRest ? lineBreak : '') };
}

/**
 * Whether a block is an existing remark, or the rest of one, that now starts a line. Closing it again would expose its
 * later lines.
 *
 *     'a‸%%b⏎c%% d' Backspace → '‸%%b⏎c%% d'
 *     '‸a <!--b⏎c--> d' Find:"a " ReplaceAll:"" → '‸<!--b⏎c--> d'
 *     'a %%b‸ c⏎d%%' Enter → 'a %%b%%⏎%%‸c⏎d%%'
 *     '‸⏎<!--a-->' "<!--" → '<!--‸⏎-->⏎<!--a-->'
 */
function continuesRemark({ startState, changes }: Transaction, { from, closing }: FencedBlock): boolean {
  if (closing === null) return false;
  const back = changes.invertedDesc;
  const end = back.mapPos(closing.to, -1);
  const remark = nodeAround(startState, end, -1, ['Comment']);
  return remark?.to === end && remark.from <= back.mapPos(from + 1, -1) - 1;
}

/** Repairs a block that was closed before the edit. `oldBlock` and `oldRange` refer to the old text. */
function keepClosed({ state, changes }: Transaction, oldBlock: ClosedBlock, oldRange: TextRange): ChangeSpec | null {
  const openingAt = changes.mapPos(oldBlock.from, 1);
  const closing = { from: changes.mapPos(oldBlock.closing.from, 1), to: changes.mapPos(oldBlock.closing.to, -1) };
  const closingLine = state.doc.lineAt(closing.to);
  const block = blockBeginning(state, state.doc.lineAt(openingAt));

  const endsInSameLine = block?.closing && contains(closingLine, block.closing);
  const areFencesInOneLine = openingAt >= closingLine.from;
  if (endsInSameLine || areFencesInOneLine) return null;
  if (oldRange.to > oldBlock.closing.from) return block && closeAgain(state, block, closingLine);
  return block?.fence === oldBlock.fence ? closeEarlier(state, block, closing) : matchOpening(state, block, closing);
}

/**
 * Changes or removes the closing fence to match the opening one.
 *
 *     '‸' "````" → '````‸⏎````'
 *     '> ~~~‸⏎> a⏎> ~~~' "~" → '> ~~~~‸⏎> a⏎> ~~~~'
 *     '‸' "```" Backspace → '``‸'
 *     '‸⏎a' "$$b$$" → '$$b$$‸⏎a'
 */
function matchOpening(state: EditorState, block: FencedBlock | null, closing: TextRange): ChangeSpec {
  if (block !== null) return { ...closing, insert: partnerOf(block.fence) };
  return lineOfLoneFence(state, closing) ?? closing;
}

/**
 * Handles a new closing fence above the existing one. Directly above, it was typed out of habit and replaces the old
 * fence. Elsewhere, it splits the block.
 *
 *     '```⏎a⏎‸⏎```' "```" → '```⏎a⏎```‸'
 *     '```⏎‸⏎a⏎```' "```" → '```⏎```‸⏎```⏎a⏎```'
 */
function closeEarlier(state: EditorState, block: FencedBlock, oldClosing: TextRange): ChangeSpec | null {
  if (block.closing === null || block.closing.from > state.doc.lineAt(oldClosing.to).to) return null;
  const end = state.doc.lineAt(block.closing.to).to;
  const oldLine = lineOfLoneFence(state, oldClosing);
  return oldLine?.from === end ? oldLine : { from: end, insert: block.lineBreak + block.fence };
}

/** Returns the line of a fence with the line break before it, or null if the line also has text. */
function lineOfLoneFence(state: EditorState, fence: TextRange): TextRange | null {
  const line = state.doc.lineAt(fence.to);
  const hasText = /[^\s>]/.test(state.sliceDoc(line.from, fence.from) + state.sliceDoc(fence.to, line.to));
  return hasText ? null : { from: Math.max(0, line.from - 1), to: line.to };
}

/**
 * Closes a block whose closing fence in `line` has become plain text. If that fence had split a block, rejoins it.
 *
 *     '```⏎‸⏎a⏎```' "```" Backspace → '```⏎``‸⏎a⏎```'
 */
function closeAgain(state: EditorState, { fence, lineBreak }: FencedBlock, line: Line): ChangeSpec {
  const next = { from: line.to, to: state.doc.lineAt(Math.min(state.doc.length, line.to + 1)).to };
  return state.sliceDoc(next.from, next.to) === lineBreak + fence
    ? next
    : { from: line.to, insert: lineBreak + partnerOf(fence) };
}

type ClosedBlock = FencedBlock & { readonly closing: TextRange };

function closedBlockAround(state: EditorState, range: TextRange): ClosedBlock | null {
  const names: NodeNames = ['FencedCode', 'BlockFormula', 'Comment'];
  const node = nodeAround(state, range.from, -1, names);
  const block = node === null || range.to > node.to ? null : blockBeginning(state, state.doc.lineAt(node.from));
  return block?.closing ? { ...block, closing: block.closing } : null;
}

function blockBeginning(state: EditorState, line: Line): FencedBlock | null {
  if (!anyFence.test(line.text)) return null;
  const { textFrom } = lineMarksAt(state, line.from);
  const from = textFrom + state.sliceDoc(textFrom, line.to).search(/\S|$/);
  const fence = opening.exec(state.sliceDoc(from, line.to))?.[0];
  if (fence === undefined) return null;
  const isCode = /^[`~]/.test(fence);
  // An unclosed formula or remark is parsed as a paragraph.
  const node = nodeAround(state, from, 1, isCode ? ['FencedCode'] : ['BlockFormula', 'Comment', 'Paragraph']);
  if (node?.from !== from) return null;
  const closing = isCode ? node.getChildren('CodeMark')[1] : node.name === 'Paragraph' ? null : node.lastChild;
  return { from, fence, lineBreak: `\n${asIndentation(state.sliceDoc(line.from, from))}`, closing: closing ?? null };
}

/** Returns the range of all changes in the old text, and in the new one. */
function changedRanges({ changes }: Transaction): [TextRange, TextRange] {
  const ranges: [TextRange, TextRange][] = [];
  changes.iterChangedRanges((from, to, newFrom, newTo) => {
    const [first] = ranges;
    ranges.push([
      { from: first?.[0].from ?? from, to },
      { from: first?.[1].from ?? newFrom, to: newTo },
    ]);
  });
  return ranges.at(-1) ?? [nothing, nothing];
}

const nothing: TextRange = { from: 0, to: 0 };
