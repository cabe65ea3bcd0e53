/**
 * Markdown hides a backslash before punctuation or a line break, but people who type `C:\` expect to see it. Such a backslash is
 * doubled, and becomes single again when that is no longer needed. `keep-marks.ts` explains the examples.
 */
import { EditorState } from '@codemirror/state';
import type { Extension, Text, Transaction } from '@codemirror/state';
import { addedEscapes, mapEscapes } from './added-escapes.ts';
import { editOf, type KeyEdit } from './key-edit.ts';
import { lineMarksAt } from './line-marks.ts';
import { isLiteralAt, isTextKey, nodeAround } from './nodes.ts';
import type { Rewrite } from './rewrite.ts';

/**
 * Doubles the visible backslashes that an edit would hide.
 *
 *     'D:‸.' "\" → 'D:\\‸.'
 *     '**D:\a‸**' Backspace → '**D:\\‸**'
 *     'D:\‸' Enter → 'D:\\⏎‸'
 *     '`D:‸`' "\" → '`D:\‸`'
 */
export function keepBackslashes(state: EditorState, rewrite: Rewrite, edit: KeyEdit): void {
  const visible: number[] = [];
  rewrite.changes.iterChangedRanges((from, _to, newFrom) => {
    if (isLoneBackslash(state, from - 1)) visible.push(newFrom - 1);
  });
  const endsInBackslash = edit.event === 'input.type' && /(?<!\\)(?:\\\\)*\\$/.test(edit.text);
  if (endsInBackslash && !isLiteralAt(state, edit.from)) visible.push(rewrite.cursor - 1);
  const { doc } = rewrite;
  rewrite.escape(visible.filter((at) => doc.sliceString(at, at + 1) === '\\' && hidesBackslash(doc, at + 1)));
}

function isLoneBackslash(state: EditorState, at: number): boolean {
  if (at < 0 || state.sliceDoc(at, at + 1) !== '\\') return false;
  return nodeAround(state, at, 1, ['Escape', 'HardBreak']) === null && !isLiteralAt(state, at);
}

/** The end of the text counts as a line break, since a line may be added. */
const hidesBackslash = (doc: Text, next: number): boolean =>
  /^[!-/:-@[-`{-~\n]?$/.test(doc.sliceString(next, next + 1));

/**
 * Removes an added backslash before a letter, and when its text becomes code or a formula.
 *
 *     '(‸)' "\\nas\team\_old" → '(\\\nas\team\\_old‸)'
 *     '‸' "`C:\*.txt`" → '`C:\*.txt`‸'
 *     '‸' "$2\,m$" → '$2\,m$‸'
 */
export const undoubleBackslashes: Extension = EditorState.transactionFilter.of((transaction) => {
  const positions = mapEscapes(transaction.startState.field(addedEscapes), transaction.changes);
  if (positions.length === 0 || !isTextKey(transaction)) return transaction;
  const { state } = transaction;
  const doubled = positions.filter((at) => state.sliceDoc(at, at + 2) === '\\\\');
  const stars = escapedStars(transaction, doubled);
  const needless = doubled.filter(
    (at) =>
      !hidesBackslash(state.doc, at + 2) ||
      isLiteralAt(state, at + 1) ||
      isTypedEscape(transaction, at) ||
      stars.includes(at),
  );
  if (needless.length === 0) return transaction;
  return [transaction, { changes: needless.map((from) => ({ from, to: from + 1 })), sequential: true }];
});

/**
 * Whether the person is escaping a mark on purpose: at the start of a word, after a list number, or to match an earlier escape.
 * Within a word, the backslash is more likely to separate folders.
 *
 *     '‸' "\*a\*" → '\*a\*‸'
 *     '‸' "1\. a" → '1\. a‸'
 *     '‸' "a\*" → 'a\\*‸'
 *     '|a|⏎|-|⏎|b‸|' "\|" → '|a|⏎|-|⏎|b\|‸|'
 */
function isTypedEscape(transaction: Transaction, at: number): boolean {
  const edit = editOf(transaction);
  if (edit?.event !== 'input.type' || edit.from !== at + 2 || edit.text.length !== 1) return false;
  const { startState: state } = transaction;
  const before = state.sliceDoc(lineMarksAt(state, at).textFrom, at);
  if (edit.text === '|') return before.startsWith('|') || nodeAround(state, at, 1, ['Table']) !== null;
  if (/[.)]/.test(edit.text)) return /^\d+$/.test(before);
  if (edit.text === '*') return before === '' || before.startsWith('\\*');
  const opener = edit.text === ']' ? '[' : edit.text;
  const escaped = before.split(/[\s(]/).some((word) => word.startsWith(`\\${opener}`));
  return /[_~=`$<>[\]%#&^!{+-]/.test(edit.text) && (/(?:^|[\s(])$/.test(before) || escaped);
}

/**
 * Within a line, only a backslash on each side of some words escapes a star on purpose. Returns those two of the `doubled` ones.
 *
 *     '‸' "a \*b c\*" → 'a \*b c\*‸'
 *     '‸' "find -name \*.log" → 'find -name \\*.log‸'
 */
function escapedStars({ newDoc, newSelection }: Transaction, doubled: readonly number[]): number[] {
  const stars = doubled.filter((at) => newDoc.sliceString(at + 2, at + 3) === '*').sort((one, other) => one - other);
  const [open, close] = stars.slice(-2);
  if (open === undefined || close !== newSelection.main.head - 3) return [];
  const startsWord = (at: number): boolean => /[\s(]/.test(newDoc.sliceString(at - 1, at));
  return startsWord(open) && !startsWord(close) ? [open, close] : [];
}
