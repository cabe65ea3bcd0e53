/**
 * Keeps collapsible sections intact. `<details>` and `</details>` only count at the start or end of a line, and an
 * unmatched one would fold the rest of the note. `keep-marks.ts` explains the examples.
 */
import { ChangeSet, EditorState } from '@codemirror/state';
import type { ChangeSpec, Extension, Transaction, TransactionSpec } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { editOf, isEvent, textEvents } from './key-edit.ts';
import { continuationOf, lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';
import { syntaxTree } from './syntax.ts';

export const keepDetails: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || !isEvent(transaction, textEvents) || !isNearTag(transaction)) return transaction;
  const sections = sectionsOf(transaction.startState);
  const atSummary = intoSummary(transaction, sections) ?? emptySummary(transaction, sections);
  if (atSummary !== null) return atSummary;
  const changes = sections.flatMap((section) => repairsOf(transaction, section));
  if (changes.length === 0) return transaction;
  const { startState, newDoc } = transaction;
  const isUndone = ChangeSet.of(changes, newDoc.length).apply(newDoc).eq(startState.doc);
  return isUndone ? pastLineBreak(transaction) : [transaction, { changes, sequential: true }];
});

interface DetailsSection {
  readonly start: TextRange;
  readonly summary: { readonly open: TextRange; readonly close: TextRange } | null;
  readonly end: TextRange;
}

function isNearTag({ startState: { doc }, changes }: Transaction): boolean {
  let isNear = false;
  changes.iterChangedRanges((from, to) => {
    isNear ||= /<\/?(?:details|summary)/i.test(doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to));
  });
  return isNear;
}

/** Returns no sections while any tag is unmatched, since someone is still typing the tags. */
function sectionsOf(state: EditorState): DetailsSection[] {
  const sections: DetailsSection[] = [];
  const begun: { start: TextRange; summary: DetailsSection['summary'] }[] = [];
  for (const cursor = syntaxTree(state).cursor(); cursor.next();) {
    const innermost = begun.at(-1);
    if (cursor.name === 'DetailsStart') begun.push({ start: cursor.node, summary: null });
    else if (cursor.name === 'Summary' && innermost !== undefined) innermost.summary ??= tagsOf(cursor.node);
    else if (cursor.name === 'DetailsEnd') {
      if (innermost === undefined) return [];
      sections.push({ ...innermost, end: cursor.node });
      begun.pop();
    }
  }
  return begun.length === 0 ? sections : [];
}

const tagsOf = ({ firstChild: open, lastChild: close }: SyntaxNode): DetailsSection['summary'] =>
  open && close && { open, close };

/**
 * Text typed between `<details>` and its summary goes into the summary.
 *
 *     '<details>‸⏎<summary>a</summary>⏎</details>' "b" → '<details>⏎<summary>b‸a</summary>⏎</details>'
 *     '<details>⏎‸<summary>a</summary>⏎</details>' "b" → '<details>⏎<summary>b‸a</summary>⏎</details>'
 */
function intoSummary(transaction: Transaction, sections: readonly DetailsSection[]): TransactionSpec | null {
  const edit = editOf(transaction);
  if (edit === null || edit.from < edit.to || edit.text.includes('\n')) return null;
  const isBefore = ({ start, summary }: DetailsSection): boolean =>
    summary !== null && contains({ from: start.to, to: summary.open.from }, edit);
  const from = sections.find(isBefore)?.summary?.open.to;
  if (from === undefined) return null;
  const selection = { anchor: from + edit.text.length };
  return { changes: { from, insert: edit.text }, selection, userEvent: edit.event, scrollIntoView: true };
}

/**
 * Deleting a summary's text keeps its tags, so that it can be retyped.
 *
 *     '<details>⏎<summary>a‸</summary>⏎</details>' Backspace "b" → '<details>⏎<summary>b‸</summary>⏎</details>'
 */
function emptySummary(transaction: Transaction, sections: readonly DetailsSection[]): TransactionSpec | null {
  const edit = editOf(transaction);
  if (edit?.text !== '') return null;
  const summary = sections.find(({ summary }) => summary?.open.from === edit.from)?.summary;
  if (summary?.close.to !== edit.to || summary.open.to === summary.close.from) return null;
  const text = { from: summary.open.to, to: summary.close.from };
  return { changes: text, selection: { anchor: text.from }, userEvent: edit.event, scrollIntoView: true };
}

/**
 * Returns fixes to apply after the keystroke. Deleting one of a section's tags removes them all, but keeps the text.
 * Otherwise, a tag that was on its own line stays on its own line.
 *
 *     '<details>⏎<summary>a</summary>⏎b⏎</details>‸' Backspace → 'a⏎b⏎‸'
 *     '<details>⏎<summary>‸a</summary>⏎b⏎</details>⏎c' Backspace → '‸a⏎b⏎c'
 *     '‸c⏎<details>⏎b‸b⏎</details>⏎d' Backspace → '‸b⏎d'
 */
function repairsOf(transaction: Transaction, { start, summary, end }: DetailsSection): ChangeSpec[] {
  const { startState, changes, newDoc } = transaction;
  const moved = ({ from, to }: TextRange): TextRange => ({
    from: changes.mapPos(from, 1),
    to: changes.mapPos(to, -1),
  });
  const isGone = (tag: TextRange): boolean => moved(tag).from >= moved(tag).to;
  const tags = summary === null ? [start, end] : [start, summary.open, summary.close, end];
  if (!tags.some(isGone))
    return [start, end].flatMap((tag) =>
      isAlone(startState, tag) ? lineBreaksAround(transaction, tag, moved(tag)) : [],
    );
  const others = tags.filter((tag) => !isGone(tag));
  return others.map(moved).map((tag) => {
    const line = newDoc.lineAt(tag.from);
    const isWholeLine = contains(tag, line) && line.to < newDoc.length;
    return isWholeLine ? { from: line.from, to: line.to + 1 } : tag;
  });
}

function isAlone(state: EditorState, { from, to }: TextRange): boolean {
  const { line, textFrom } = lineMarksAt(state, from);
  return (state.sliceDoc(textFrom, from) + state.sliceDoc(to, line.to)).trim() === '';
}

/**
 * Keeps a tag on its own line.
 *
 *     '<details>⏎a⏎</details>‸' "b" → '<details>⏎a⏎</details>⏎b‸'
 *     '> <details>⏎> a⏎> ‸</details>' "b" → '> <details>⏎> a⏎> b‸⏎> </details>'
 */
function lineBreaksAround({ startState, newDoc }: Transaction, tag: TextRange, { from, to }: TextRange): ChangeSpec[] {
  const marks = lineMarksAt(startState, tag.from);
  const insert = `\n${continuationOf(marks)}`;
  const line = newDoc.lineAt(from);
  const before = newDoc.sliceString(line.from, from);
  const hasTextBefore = /[^\s>]/.test(before) && before !== startState.sliceDoc(marks.line.from, tag.from);
  const hasTextAfter = newDoc.sliceString(to, line.to).trim() !== '';
  return [...(hasTextBefore ? [{ from, insert }] : []), ...(hasTextAfter ? [{ from: to, insert }] : [])];
}

/**
 * Moves the cursor past the line break next to a tag, instead of deleting it.
 *
 *     '<details>⏎a⏎</details>⏎‸b' Backspace → '<details>⏎a⏎</details>‸⏎b'
 *     'a‸⏎<details>⏎b⏎</details>' Delete → 'a⏎‸<details>⏎b⏎</details>'
 */
function pastLineBreak(transaction: Transaction): TransactionSpec {
  const { newSelection, changes } = transaction;
  const side = transaction.isUserEvent('delete.forward') ? 1 : -1;
  return { selection: { anchor: changes.invertedDesc.mapPos(newSelection.main.head, side) }, scrollIntoView: true };
}
