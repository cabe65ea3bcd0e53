/**
 * Backslashes have no effect in remarks, code and links to notes, so `stray-marks.ts` cannot stop a character from
 * closing them early. These rules keep it inside in the way that each kind of pair allows, and do the same for formulas.
 * `keep-marks.ts` explains the examples.
 */
import { EditorState } from '@codemirror/state';
import type { ChangeSpec, Extension, Transaction, TransactionSpec } from '@codemirror/state';
import type { Splice } from '../../notes/text/splices.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { splicesOf } from '../../text/allowed-part.ts';
import type { NodeNames } from '../node-kinds.ts';
import { editOf, isEvent, textEvents } from './key-edit.ts';
import { contains, nodeAround } from './nodes.ts';
import { innerRangeOf } from './pairs.ts';
import { setStyles, typingState } from './typing-state.ts';

/** Inline or, in the case of a remark, on several lines. */
interface VerbatimPair extends TextRange {
  readonly open: string;
  readonly close: string;
}

const verbatimNodes: NodeNames = ['Comment', 'InlineCode', 'InlineFormula', 'NoteLink'];

/**
 * Typing the closing mark of a remark or link out of habit moves past the existing one. That mark is never deleted,
 * because losing it would pause the note for visitors.
 *
 *     'a %%b‸%%' "%% c" → 'a %%b%% c‸'
 *     'a <!--b‸-->' "--> c" → 'a <!--b--> c‸'
 *     '%%b‸⏎%%' "%%" → '%%b%%‸'
 *     '[[a‸]]' "]] b" → '[[a]] b‸'
 */
export const typeOverClosingMark: Extension = EditorState.transactionFilter.of((transaction) => {
  const edit = editOf(transaction);
  if (edit?.event !== 'input.type' || edit.from !== edit.to || !/^[%>\]]$/.test(edit.text)) return transaction;
  const { startState: state } = transaction;
  const pair = verbatimPairAround(state, edit);
  if (pair === null) return transaction;
  const text = innerRangeOf(pair);
  const from = edit.from + edit.text.length - pair.close.length;
  const isTyped = from >= text.from && state.sliceDoc(from, edit.from) + edit.text === pair.close;
  if (!isTyped || !/^ ?(?:\n[\s>]*)?$/.test(state.sliceDoc(edit.to, text.to))) return transaction;
  return {
    changes: { from, to: text.to },
    selection: { anchor: from + pair.close.length },
    effects: setStyles.of([]),
    userEvent: 'input.type.signs',
    scrollIntoView: true,
  };
});

export const keepClosingMark: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || !isEvent(transaction, textEvents)) return transaction;
  const { startState, changes } = transaction;
  const before = verbatimPairAround(startState, startState.selection.main);
  if (before === null || isBeingWritten(startState, before)) return transaction;
  // A line break splits an inline pair in two, whose new marks must stay as they are.
  const isInside = (splice: Splice): boolean => contains(innerRangeOf(before), splice) && !splice.insert.includes('\n');
  if (!splicesOf(changes).every(isInside)) return transaction;
  const pair = { ...before, to: changes.mapPos(before.to, 1) };
  const repairs = repairsOf(transaction, pair, paddingAtCursor(startState, before));
  return repairs.length === 0 ? transaction : [transaction, ...repairs];
});

/**
 * A mark that was just typed may have paired up with a stray one further on, and the user is about to close it.
 *
 *     '‸ or 5$' "$a$" → '$a$‸ or 5$'
 */
function isBeingWritten(state: EditorState, { from, open }: VerbatimPair): boolean {
  return /^[`$]/.test(open) && state.selection.main.head - state.field(typingState).typed <= from;
}

/** `oldPadding` is removed as soon as it is no longer needed. */
function repairsOf({ newDoc }: Transaction, pair: VerbatimPair, oldPadding: string): TransactionSpec[] {
  const { from, to } = innerRangeOf(pair);
  const padded = newDoc.sliceString(from, to);
  const content = padded.endsWith(oldPadding) ? padded.slice(0, padded.length - oldPadding.length) : padded;
  // Keep the padding of an otherwise empty pair, which `Rewrite` has not seen as empty.
  const padding = content === '' && !/^[%<]/.test(pair.open) ? oldPadding : paddingAfter(content, pair);
  const end = from + content.length;
  const changes = [
    ...(pair.open.startsWith('`') ? longerCodeMarks(content, pair) : escapesIn(content, pair)),
    ...(padding === newDoc.sliceString(end, to) ? [] : [{ from: end, to, insert: padding }]),
  ];
  return changes.length === 0 ? [] : [{ changes, effects: setStyles.of([]), sequential: true }];
}

/**
 * Returns the text that keeps the end of the content from combining with the closing mark.
 *
 *     'a %%30‸%%' "%" → 'a %%30%‸ %%'
 *     'a %%30‸%%' "% off" → 'a %%30% off‸%%'
 *     'a %%30%b‸%%' Backspace → 'a %%30%‸ %%'
 *     '%%⏎30‸%%' "% off" → '%%⏎30% off‸%%'
 *     '$a‸$' "\pi" → '$a\pi‸$'
 */
function paddingAfter(content: string, { close }: VerbatimPair): string {
  if (close.startsWith('$')) return /(?<!\\)(?:\\\\)*\\ ?$/.test(content) ? '{}' : '';
  return close !== '-->' && content.endsWith(close.charAt(0)) ? ' ' : '';
}

function paddingAtCursor(state: EditorState, pair: VerbatimPair): string {
  const { from, to } = innerRangeOf(pair);
  const { head } = state.selection.main;
  const padding = paddingAfter(state.sliceDoc(from, head), pair);
  return state.sliceDoc(head, to) === padding ? padding : '';
}

/**
 * Breaks up the closing marks within a remark or formula.
 *
 *     'a %%b‸%%' Paste:"c%%d" → 'a %%bc%\%d‸%%'
 *     'a <!--‸b-->' "-->" → 'a <!----\>‸b-->'
 *     '$a‸$' "$" → '$a\$‸$'
 */
function escapesIn(content: string, pair: VerbatimPair): ChangeSpec[] {
  const pattern = closingCharacters[pair.close];
  const found = pattern === undefined ? [] : [...content.matchAll(pattern)];
  return found.map(({ index }) => ({ from: innerRangeOf(pair).from + index, insert: '\\' }));
}

const unescapedDollar = /(?<=(?<!\\)(?:\\\\)*)\$/g;
/** Matches the last character of each closing mark. */
const closingCharacters: Readonly<Record<string, RegExp>> = {
  '%%': /(?<=%)%/g,
  '-->': /(?<=--)>/g,
  $: unescapedDollar,
  $$: unescapedDollar,
};

/**
 * Code ends at a run of backticks as long as its opening one, so its marks grow instead.
 *
 *     'a `b‸`' "`c" → 'a ``b`c‸``'
 *     'a `‸b`' "`" → 'a `` `‸b``'
 */
function longerCodeMarks(content: string, pair: VerbatimPair): ChangeSpec[] {
  const runs = new Set(content.match(/`+/g));
  let mark = pair.open;
  while (runs.has(mark)) mark += '`';
  const added = mark.slice(pair.open.length);
  return [
    ...(added === '' ? [] : [pair.from, pair.to].map((from) => ({ from, insert: added }))),
    ...(content.startsWith('`') ? [{ from: innerRangeOf(pair).from, insert: ' ' }] : []),
  ];
}

/** Returns the pair whose text contains the range. */
function verbatimPairAround(state: EditorState, range: TextRange): VerbatimPair | null {
  const node = nodeAround(state, range.from, 0, verbatimNodes);
  if (node === null) return linkWithBracketAt(state, range);
  const start = state.sliceDoc(node.from, Math.min(node.to, node.from + longestMark));
  const open = /^(?:%%|<!--|`+|\$\$?|!?\[\[)/.exec(start)?.[0] ?? '';
  const close = open === '<!--' ? '-->' : open.endsWith('[') ? ']]' : open;
  const pair = { from: node.from, to: node.to, open, close };
  return open !== '' && contains(innerRangeOf(pair), range) ? pair : null;
}

const longestMark = 20;

/**
 * A title cannot contain a bracket, so the link is plain text while it has one.
 *
 *     '[[a‸]]' "]b" → '[[a]b‸]]'
 */
function linkWithBracketAt(state: EditorState, { from: at, to }: TextRange): VerbatimPair | null {
  if (at !== to || state.sliceDoc(Math.max(0, at - 1), at + 3) !== '] ]]') return null;
  const line = state.doc.lineAt(at);
  const start = line.text.lastIndexOf('[[', at - line.from);
  return start === -1 ? null : { from: line.from + start, to: at + 3, open: '[[', close: ']]' };
}
