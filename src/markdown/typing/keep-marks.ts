/**
 * Makes typing, deleting and pasting act on the visible text. The keystroke determines which text is removed and
 * inserted, and the marks follow one rule: they stay intact while any of their text remains, and are deleted with the
 * last of it.
 *
 * The result is still a single transaction that touches only the text at the cursor and its marks, so it is one undo
 * step and merges with concurrent typing.
 *
 * Terms used in this folder:
 *
 * - A **mark** is Markdown syntax that the editor hides, such as `**` or `- `.
 * - A **pair** is two marks around a span of inline text (`pairs.ts`).
 * - **Line marks** come before a line's text (`line-marks.ts`).
 * - A **frame** is a block with marks on separate lines, such as a table, or code between **fences** (`frames.ts`).
 *
 * Each example shows the text before, the keys pressed, and the text after. `‸` is the cursor, two of them delimit a
 * selection, and `⏎` is a line break. `Fold` folds at the cursor, and `Compose:` enters text through an input method.
 * `test/renderer/editor/examples.test.ts` runs all the examples.
 *
 *     '**ab‸** c' Backspace → '**a‸** c'
 *     '**a‸** c' Backspace → '‸ c'
 */
import { EditorState } from '@codemirror/state';
import type { Extension, Transaction, TransactionSpec } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { addedEscapes, setEscapes } from './added-escapes.ts';
import { keepBackslashes, undoubleBackslashes } from './backslashes.ts';
import { keepClosingMark, typeOverClosingMark } from './closing-marks.ts';
import { frameAt } from './frames.ts';
import { adoptPastedPairs, applyStyles } from './inserted-styles.ts';
import { insertionOf, type Insertion } from './insertion.ts';
import { editOf, hasLineBreak, type KeyEdit } from './key-edit.ts';
import { keepIndentation, keepParagraph } from './leading-spaces.ts';
import { lineMarksAt } from './line-marks.ts';
import { clamp, contains, continuesWord, subtractRanges } from './nodes.ts';
import { addressOf, adjoiningPairsAt, isSummary, marksOf, pairsAround, innerRangeOf, type Pair } from './pairs.ts';
import { removalOf } from './removal.ts';
import { Rewrite } from './rewrite.ts';
import { brokenLabel, isSourceEdit } from './source-edits.ts';
import { escapeStrayMarks } from './stray-marks.ts';
import { cellAt } from './table-cells.ts';
import { isJustTyped, setStyles, typingState } from './typing-state.ts';

/** Typing one of these characters may create a mark, which changes the surrounding pairs. */
const markCharacter = /^[*_~=`$\\<[\]%]$/;

const filter = EditorState.transactionFilter.of((transaction) => {
  const { startState } = transaction;
  const isPending = startState.field(typingState).styles.length + startState.field(addedEscapes).length > 0;
  if (!isPending && continuesWord(transaction)) return transaction;
  const edit = editOf(transaction);
  if (edit === null || isSourceEdit(startState, edit)) return transaction;
  const label = brokenLabel(transaction, edit);
  return label === null ? rewritten(transaction, edit) : { selection: { anchor: label.from, head: label.to } };
});

/** Builds the change in four steps. Returns the transaction itself if the rules change nothing. */
function rewritten(transaction: Transaction, edit: KeyEdit): Transaction | TransactionSpec {
  const { startState: state } = transaction;
  const isPasted = edit.event === 'input.paste' || edit.event === 'input.drop';

  // 1. Decide what to delete, and where to insert the new text.
  const range = withMarksOfPairs(state, outsideOfLineMarks(state, withinLines(state, edit)), edit);
  const parts = removalOf(state, range, edit.text !== '');
  const start = startOfRemoval(state, range, parts);
  const isUnfitted = edit.text === '' || removesWholeLine(state, parts, start);
  const insertion = isUnfitted ? { at: start, text: edit.text } : insertionOf(state, start, edit.text, isPasted);

  // 2. Replace the text, preserving the pairs' marks.
  const touched = { from: range.from, to: Math.max(range.to, parts.at(-1)?.to ?? 0) };
  const rewrite = new Rewrite(state, pairsNear(state, touched, isPasted ? { ...edit, text: insertion.text } : edit));
  const inserted = replace(rewrite, parts, insertion, edit);
  if (edit.text === '') rewrite.cursor = rewrite.changes.mapPos(cursorAfterRemoval(state, parts, edit), -1);

  // 3. Give the new text its styles. A line break that `insertionOf` has put before the text gets none.
  if (isPasted && !hasLineBreak(insertion.text)) adoptPastedPairs(rewrite, inserted);
  const typed = hasLineBreak(insertion.text) ? { ...inserted, from: inserted.to - edit.text.length } : inserted;
  const styles = applyStyles(state, rewrite, typed, edit);

  // 4. Fix anything that would now parse differently.
  rewrite.tidy();
  rewrite.keepLabels();
  keepIndentation(state, rewrite, start);
  keepParagraph(state, rewrite, { from: start, to: range.to });
  keepBackslashes(state, rewrite, edit);
  if (edit.event === 'input.type' && edit.from === edit.to && !hasLineBreak(insertion.text))
    escapeStrayMarks(transaction, rewrite);
  if (!markCharacter.test(edit.text)) rewrite.repair('grow', transaction);

  return resultOf(transaction, rewrite, [...styles, ...rewrite.pendingStyles], edit);
}

function resultOf(
  transaction: Transaction,
  rewrite: Rewrite,
  styles: readonly string[],
  edit: KeyEdit,
): Transaction | TransactionSpec {
  const isUnchanged = rewrite.equals(transaction) && rewrite.cursor === transaction.newSelection.main.head;
  if (isUnchanged && styles.length === 0) return transaction;
  return {
    changes: rewrite.changes,
    selection: { anchor: rewrite.cursor },
    effects: [...transaction.effects, setEscapes.of(rewrite.escapes), setStyles.of(styles)],
    userEvent: edit.event,
    scrollIntoView: true,
  };
}

/** New text takes the place of the first removed part, unless that part is in a later line. */
function startOfRemoval(state: EditorState, range: TextRange, [first]: readonly TextRange[]): number {
  return first === undefined || first.from > state.doc.lineAt(range.from).to ? range.from : first.from;
}

/** A fully removed line loses its marks too, so the new text needn't be adapted to them. */
function removesWholeLine(state: EditorState, parts: readonly TextRange[], position: number): boolean {
  const line = state.doc.lineAt(position);
  return line.length > 0 && parts.some((part) => contains(part, line));
}

/**
 * Triple-click and Shift+Down also select the invisible line break. Typing over such a selection keeps the final line
 * break and the first line's marks.
 *
 *     '‸# a⏎‸b' "c" → '# c‸⏎b'
 *     '‸a⏎‸⏎b' "c" → 'c‸⏎⏎b'
 */
function withinLines(state: EditorState, edit: KeyEdit): KeyEdit {
  const { from, to, text } = edit;
  const { line, textFrom } = lineMarksAt(state, from);
  const isWholeLines = from <= textFrom && to > line.to && to === state.doc.lineAt(to).from;
  if (!isWholeLines || text === '' || text.includes('\n')) return edit;
  return { ...edit, from: frameAt(state, from) === null ? textFrom : from, to: to - 1 };
}

/**
 * Backspace never deletes line marks. At the start of the text, it deletes the line break and indentation.
 *
 *     '- a⏎  ‸b' Backspace → '- a‸b'
 */
function outsideOfLineMarks(state: EditorState, { from, to, event }: KeyEdit): TextRange {
  const { line, textFrom } = lineMarksAt(state, to);
  if (event !== 'delete.backward' || from < line.from) return { from, to };
  return { from: to > textFrom ? Math.max(from, textFrom) : Math.max(0, line.from - 1), to };
}

/**
 * Extends a range that covers one of a pair's marks and all its text to the other mark. A symbol is deleted as a whole.
 *
 *     'a‸ **b‸** c' Backspace → 'a‸ c'
 *     'a&amp;‸b' Backspace → 'a‸b'
 */
function withMarksOfPairs(state: EditorState, { from, to }: TextRange, { text }: KeyEdit): TextRange {
  if (isJustTyped(state, to)) return { from, to };
  for (const pair of pairsAround(state, to).reverse()) {
    if (pair.kind === 'symbol' && from === to) from = pair.to;
    if (pair.kind === 'symbol' || (from <= pair.from && to >= innerRangeOf(pair).to)) to = pair.to;
  }
  for (const pair of pairsAround(state, from).reverse()) {
    if (pair.kind === 'symbol' || (text === '' && from <= innerRangeOf(pair).from && to >= pair.to)) from = pair.from;
  }
  return { from, to };
}

/** Returns the pairs that the edit must keep whole: those near the ends of the range, unless the person edits their marks. */
function pairsNear(state: EditorState, range: TextRange, edit: KeyEdit): Pair[] {
  const first = pairsBeside(state, range.from);
  const isNew = ({ from }: Pair): boolean => first.every((each) => each.from !== from);
  const last = range.from === range.to ? [] : pairsBeside(state, range.to).filter(isNew);
  return [...first, ...last].filter((pair) => hasLineBreak(edit.text) || !editsMarksOf(state, pair, range));
}

/** The search for neighbouring pairs skips at most this many spaces and punctuation marks. */
export const neighbourReach = 20;

/** Returns the pairs around a position, and their neighbours up to the next letter. A pair depends on the character beside it. */
function pairsBeside(state: EditorState, at: number): Pair[] {
  const { from, to } = pairsAround(state, at)[0] ?? { from: at, to: at };
  const line = state.doc.lineAt(at);
  const before = state.sliceDoc(Math.min(from, Math.max(line.from, from - neighbourReach)), from);
  const after = state.sliceDoc(to, Math.max(to, Math.min(line.to, to + neighbourReach)));
  const start = from - before.length + before.search(/[^\p{L}\p{N}]*$/u);
  return adjoiningPairsAt(state, { from: start, to: to + after.search(/[\p{L}\p{N}]|$/u) });
}

/**
 * A mark that was just typed, and the address of a link, are ordinary text.
 *
 *     '‸' "**a**" Backspace → '**a*‸'
 *     '[a](x.org‸)' Backspace → '[a](x.or‸)'
 */
function editsMarksOf(state: EditorState, pair: Pair, range: TextRange): boolean {
  const address = addressOf(pair);
  return isJustTyped(state, pair.to) || (address !== null && contains(address, range));
}

/** Removes `parts` except for the marks of pairs, and inserts the text. Returns the range of the text. */
function replace(rewrite: Rewrite, parts: readonly TextRange[], insertion: Insertion, edit: KeyEdit): TextRange {
  const { text, after = '', replaces } = insertion;
  rewrite.pairs = rewrite.pairs.filter((pair) => !parts.some((part) => contains(part, pair)));
  const mayBecomeMark = markCharacter.test(text) && edit.from === edit.to;
  const at = mayBecomeMark ? insertion.at : outsideOfMarks(rewrite.pairs, insertion);
  const marks = rewrite.pairs.flatMap(marksOf);
  const texts = parts.flatMap((part) => subtractRanges(part, marks));
  const unwrapped = texts.length === 0 && text === '' ? pairsWithMarkIn(rewrite.pairs, parts) : [];
  const removed = unwrapped.length > 0 ? rewrite.unwrap(unwrapped) : rewrite.change([texts, replaces ?? []]);
  const from = removed.mapPos(at, -1);
  rewrite.change({ from, insert: text + after });
  rewrite.cursor = from + text.length;
  if (hasLineBreak(text)) rewrite.split({ from, to: from + text.length });
  return { from, to: from + text.length };
}

/**
 * Deleting just one mark removes both marks of its pair, and keeps the text.
 *
 *     'a **b‸**‸' Backspace → 'a b‸'
 */
function pairsWithMarkIn(pairs: readonly Pair[], parts: readonly TextRange[]): Pair[] {
  const overlaps = ({ from, to }: TextRange): boolean => parts.some((part) => part.from < to && from < part.to);
  return pairs.filter((pair) => marksOf(pair).some(overlaps));
}

/**
 * Text inserted inside a mark is moved into the pair's content. Multi-line text goes after a pair that cannot be split.
 *
 *     '*‸*a**' "b" → '**b‸a**'
 *     '![a‸b](/p)' Paste:"c⏎d" → '![ab](/p)c⏎d‸'
 */
function outsideOfMarks(pairs: readonly Pair[], { at, text }: Insertion): number {
  for (const pair of pairs) {
    if (at <= pair.from || at >= pair.to) continue;
    at = hasLineBreak(text) && (pair.kind === 'unit' || isSummary(pair)) ? pair.to : clamp(at, innerRangeOf(pair));
  }
  return at;
}

/** Returns where to put the cursor, as a position in the text before the change. */
function cursorAfterRemoval(state: EditorState, parts: readonly TextRange[], { from, event }: KeyEdit): number {
  const [first, second] = parts;
  const isKey = event === 'delete.forward' || event === 'delete.backward';
  if (first === undefined) return isKey ? state.selection.main.head : from;
  // After deleting a whole table row, put the cursor in the last cell of the row above.
  const isFromEndToEnd = first.from < first.to && [first.from, first.to].every((at) => at === state.doc.lineAt(at).to);
  const cell = isFromEndToEnd ? cellAt(state, first.to) : null;
  if (cell !== null) return cell.rows[cell.row - 1]?.at(-1)?.to ?? first.from;
  // After deleting whole lines, put the cursor after the remaining line's marks.
  const isWholeLines = [first.from, first.to].every((at) => at === state.doc.lineAt(at).from);
  return isWholeLines && second !== undefined ? second.from : first.from;
}

/** Transaction filters run in reverse order. */
export const keepMarks: Extension = [
  typingState,
  addedEscapes,
  undoubleBackslashes,
  keepClosingMark,
  filter,
  typeOverClosingMark,
];
