/**
 * Makes every typed, deleted or pasted text act on what people see. The key says which text goes and which text comes. The marks
 * follow from one rule: they stay whole as long as some of their text stays, and they go with the last of it.
 *
 * The result is still one transaction that touches only the text at the cursor and its marks. So it is one step of undo, and it
 * merges with the typing of others.
 */
import { ChangeSet, EditorState, Transaction } from '@codemirror/state';
import type { Extension, TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { ParsedNote, type SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { cellAt } from './table-cells.ts';
import { frameAt } from './frames.ts';
import { insertionOf, type Insertion } from './insertion.ts';
import { itemAround, lineMarksAt } from './line-marks.ts';
import { clamp, contains, continuesWord, nodeAround, without } from './nodes.ts';
import { addressOf, chainAt, marksOf, pairsAround, pairsIn, styleOf, textOf, type Pair } from './pairs.ts';
import { removalOf } from './removal.ts';
import { Rewrite } from './rewrite.ts';
import { isJustTyped, setStyles, typingState } from './typing-state.ts';

interface Edit extends SourceRange {
  readonly text: string;
  readonly event: string;
}

/** Commands that change marks on purpose have other events. An input method would lose its word if its text moved. */
const textEvents = /^(?:input(?:\.type|\.paste|\.drop)?|delete\.\w+)$/;
/** Typed signs may become marks, and then change the pairs around them. */
const sign = /^[*_~=`$\\<[\]%]$/;

const isBreak = (text: string): boolean => text.includes('\n') || text === '<br>';

const filter = EditorState.transactionFilter.of((transaction) => {
  if (continuesWord(transaction) && transaction.startState.field(typingState).styles.length === 0) return transaction;
  const edit = editOf(transaction);
  if (edit === null || isEditOfSource(transaction.startState, edit)) return transaction;
  const label = brokenLabel(transaction, edit);
  return label === null ? rewritten(transaction, edit) : { selection: { anchor: label.from, head: label.to } };
});

/** Returns null unless a key has replaced one range. */
function editOf(transaction: Transaction): Edit | null {
  const event = transaction.annotation(Transaction.userEvent) ?? '';
  if (!transaction.docChanged || !textEvents.test(event)) return null;
  const edits: Edit[] = [];
  transaction.changes.iterChanges((from, to, _from, _to, text) =>
    edits.push({ from, to, text: text.toString(), event }),
  );
  return edits.length === 1 ? (edits[0] ?? null) : null;
}

/** True for edits that are meant for the Markdown itself. */
function isEditOfSource(state: EditorState, edit: Edit): boolean {
  const { from, to, text, event } = edit;
  const { main } = state.selection;
  if (from === 0 && to === state.doc.length && !main.empty) return true;
  const { line, heading, textFrom } = lineMarksAt(state, from);
  const frame = frameAt(state, from);
  if (frame !== null && frame.name !== 'Table') {
    return (
      (main.head === frame.first.to || main.head === frame.last.to) && isJustTyped(state, to) && !text.includes('\n')
    );
  }
  // Only typing leads the cursor into the row of dashes.
  if (frame !== null && isJustTyped(state, main.head) && state.doc.lineAt(main.head).number === frame.first.number + 1)
    return true;
  // Without a selection, cut and paste work on whole lines.
  const isLine = event === 'input.paste' && to === line.from && from !== main.head && text.endsWith('\n');
  if (isLine) return frame === null || (text.startsWith('|') && line.number > frame.first.number + 1);
  const level = { from: textFrom - heading.length, to: textFrom - 1 };
  if (heading.startsWith('[')) {
    const name = { from: level.from + 2, to: level.from + heading.indexOf(']') };
    return contains(name, edit) && (text === '' ? !contains(edit, name) : /^[\p{L}\p{N}_-]+$/u.test(text));
  }
  return heading !== '' && contains(level, edit) && (text === '#' || (text === '' && to - from < heading.length - 1));
}

/** A part of the label in `[text][label]` leads nowhere. So a key that would leave one selects the label, for typing another. */
function brokenLabel(transaction: Transaction, edit: Edit): SourceRange | null {
  const { startState } = transaction;
  const link = pairsAround(startState, edit.from).at(-1);
  const label = link?.close.includes('][') === true ? addressOf(link) : null;
  if (label === null || !contains(label, edit) || edit.text !== '' || isJustTyped(startState, edit.to)) return null;
  return pairsAround(transaction.state, edit.from).at(-1)?.from === link?.from ? null : label;
}

function rewritten(transaction: Transaction, edit: Edit): Transaction | TransactionSpec {
  const { startState: state } = transaction;
  const { event } = edit;
  const range = widened(state, edit);
  const parts = removalOf(state, range, edit.text !== '');
  const start = parts[0] === undefined || parts[0].from > state.doc.lineAt(range.from).to ? range.from : parts[0].from;
  const isPasted = event === 'input.paste' || event === 'input.drop';
  const line = state.doc.lineAt(start);
  const hasLine = line.length > 0 && parts.some((part) => contains(part, line));
  const insertion =
    edit.text === '' || hasLine ? { at: start, text: edit.text } : insertionOf(state, start, edit.text, isPasted);

  const rewrite = new Rewrite(
    state,
    pairsNear(state, { from: range.from, to: Math.max(range.to, parts.at(-1)?.to ?? 0) }, edit),
  );
  const inserted = replace(rewrite, parts, insertion, edit);
  if (edit.text === '') rewrite.cursor = rewrite.changes.mapPos(cursorAfterRemoval(state, parts, edit), -1);
  if (isPasted && !isBreak(insertion.text)) adoptPastedPairs(rewrite, inserted);
  // The text may have got a line of its own.
  const typed = isBreak(insertion.text) ? { ...inserted, from: inserted.to - edit.text.length } : inserted;
  const styles = applyStyles(state, rewrite, typed, edit);
  rewrite.tidy();
  rewrite.keepLabels();
  keepIndentation(state, rewrite, start);
  keepParagraph(state, rewrite, { from: start, to: range.to });
  if (!sign.test(edit.text)) rewrite.repair('grow', transaction);

  const nextStyles = [...styles, ...rewrite.leftStyles];
  const isPlain = rewrite.equals(transaction) && rewrite.cursor === transaction.newSelection.main.head;
  if (isPlain && nextStyles.length === 0) return transaction;
  return {
    changes: rewrite.changes,
    selection: { anchor: rewrite.cursor },
    effects: [...transaction.effects, setStyles.of(nextStyles)],
    userEvent: event,
    scrollIntoView: true,
  };
}

/** Backspace at the start of a line's text reaches for the line break. A range with all the text of a pair has its marks too. */
function widened(state: EditorState, { from, to, text, event }: Edit): SourceRange {
  const { line, textFrom } = lineMarksAt(state, to);
  if (event === 'delete.backward' && from >= line.from) {
    from = to > textFrom ? Math.max(from, textFrom) : Math.max(0, line.from - 1);
  }
  if (isJustTyped(state, to)) return { from, to };
  for (const pair of pairsAround(state, to).reverse()) {
    if (pair.kind === 'sign' && from === to) from = pair.to;
    if (pair.kind === 'sign' || (from <= pair.from && to >= textOf(pair).to)) to = pair.to;
  }
  for (const pair of pairsAround(state, from).reverse()) {
    if (pair.kind === 'sign' || (text === '' && from <= textOf(pair).from && to >= pair.to)) from = pair.from;
  }
  return { from, to };
}

/** The pairs around the ends of a range, and their neighbours. A neighbour depends on the character beside it. */
function pairsNear(state: EditorState, range: SourceRange, edit: Edit): Pair[] {
  const near = (at: number): Pair[] => {
    const { from, to } = pairsAround(state, at)[0] ?? { from: at, to: at };
    const line = state.doc.lineAt(at);
    const before = state.sliceDoc(Math.min(from, Math.max(line.from, from - 20)), from);
    const after = state.sliceDoc(to, Math.max(to, Math.min(line.to, to + 20)));
    const start = from - before.length + before.search(/[^\p{L}\p{N}]*$/u);
    return chainAt(state, { from: start, to: to + after.search(/[\p{L}\p{N}]|$/u) });
  };
  const first = near(range.from);
  const last =
    range.from === range.to ? [] : near(range.to).filter(({ from }) => first.every((each) => each.from !== from));
  return [...first, ...last].filter((pair) => {
    const address = addressOf(pair);
    const isSource = isJustTyped(state, pair.to) || (address !== null && contains(address, range));
    return isBreak(edit.text) || !isSource;
  });
}

/** Removes `parts` except for the marks of pairs, and inserts the text. Returns the range of the text. */
function replace(rewrite: Rewrite, parts: readonly SourceRange[], insertion: Insertion, edit: Edit): SourceRange {
  const { text, after = '', replaces } = insertion;
  rewrite.pairs = rewrite.pairs.filter((pair) => !parts.some((part) => contains(part, pair)));
  let { at } = insertion;
  for (const pair of rewrite.pairs) {
    if (at <= pair.from || at >= pair.to || (sign.test(text) && edit.from === edit.to)) continue;
    at = placeIn(pair, at, text);
  }
  const marks = rewrite.pairs.flatMap(marksOf);
  const texts = parts.flatMap((part) => without(part, marks));
  const overlaps = ({ from, to }: SourceRange): boolean => parts.some((part) => part.from < to && from < part.to);
  // A key that deletes nothing but a mark means the pair.
  const meant = texts.length === 0 && text === '' ? rewrite.pairs.filter((pair) => marksOf(pair).some(overlaps)) : [];
  const removed = meant.length > 0 ? rewrite.unwrap(meant) : rewrite.change([texts, replaces ?? []]);
  const from = removed.mapPos(at, -1);
  rewrite.change({ from, insert: text + after });
  rewrite.cursor = from + text.length;
  if (isBreak(text)) rewrite.split({ from, to: from + text.length });
  return { from, to: from + text.length };
}

/** Lines go behind a pair that cannot be split. */
function placeIn(pair: Pair, at: number, text: string): number {
  return isBreak(text) && pair.kind === 'unit' ? pair.to : clamp(at, textOf(pair));
}

/** Returns a position in the text before the change. */
function cursorAfterRemoval(state: EditorState, parts: readonly SourceRange[], { from, event }: Edit): number {
  const { head } = state.selection.main;
  const [first, second] = parts;
  const isKey = event === 'delete.forward' || event === 'delete.backward';
  if (first === undefined) return isKey ? head : from;
  // The first part is a whole row of a table.
  const place =
    first.from < first.to &&
    first.from === state.doc.lineAt(first.from).to &&
    first.to === state.doc.lineAt(first.to).to
      ? cellAt(state, first.to)
      : null;
  if (place !== null) return place.rows[place.row - 1]?.at(-1)?.to ?? first.from;
  const isWholeLines = [first.from, first.to].every((at) => at === state.doc.lineAt(at).from);
  return isWholeLines && second !== undefined ? second.from : first.from;
}

/** A further space behind a marker would raise the indentation that the later lines of the item need. */
function keepIndentation(state: EditorState, rewrite: Rewrite, position: number): void {
  const { line, marker, box, textFrom } = lineMarksAt(state, position);
  if (
    marker === '' ||
    box !== '' ||
    line.text[textFrom - line.from] === ' ' ||
    (itemAround(state, line)?.to ?? 0) <= line.to
  )
    return;
  const { changes, doc } = rewrite;
  const from = changes.mapPos(textFrom, -1);
  const spaces = doc.sliceString(from, doc.lineAt(from).to).search(/\S/);
  if (spaces > 0 && changes.touchesRange(textFrom - 1) === false) rewrite.change({ from, to: from + spaces });
}

/** Four spaces before the first word of a paragraph would make code of it. */
function keepParagraph(state: EditorState, rewrite: Rewrite, range: SourceRange): void {
  const { line, marker, textFrom } = lineMarksAt(state, range.from);
  const { changes, doc } = rewrite;
  const from = changes.mapPos(textFrom, -1);
  const spaces = doc.sliceString(from, doc.lineAt(from).to).search(/\S/);
  if (
    spaces < 4 ||
    marker !== '' ||
    changes.touchesRange(textFrom - 1) !== false ||
    frameAt(state, range.from) !== null
  )
    return;
  const beginsParagraph = [line, state.doc.lineAt(range.to)].some(({ from: start, text }) => {
    const paragraph = nodeAround(state, start + text.trimEnd().length, -1, /^(?:Paragraph|Setext)/);
    return paragraph !== null && paragraph.from >= line.from;
  });
  if (beginsParagraph) rewrite.change({ from: from + 3, to: from + spaces });
}

/** Bold text that is pasted into bold text needs no marks of its own. */
function adoptPastedPairs(rewrite: Rewrite, inserted: SourceRange): void {
  const text = rewrite.doc.sliceString(inserted.from, inserted.to);
  const isInText = rewrite.pairs.every((pair) => ['style', 'wrapper'].includes(pair.kind) || !contains(pair, inserted));
  if (rewrite.pairs.length === 0 || !isInText) return;
  const around = rewrite.pairs.filter((pair) => contains(pair, inserted));
  const pasted = pairsIn(ParsedNote.of(text), { from: 0, to: text.length }).map((pair) => ({
    ...pair,
    from: pair.from + inserted.from,
    to: pair.to + inserted.from,
  }));
  rewrite.pairs = [...rewrite.pairs, ...pasted];
  const roleOf = (pair: Pair): string => styleOf(pair) ?? pair.open;
  rewrite.unwrap(pasted.filter((pair) => around.some((outer) => roleOf(outer) === roleOf(pair))));
}

/** Gives typed text the styles that wait for it. Returns the styles that go on waiting. */
function applyStyles(state: EditorState, rewrite: Rewrite, inserted: SourceRange, edit: Edit): readonly string[] {
  let { styles } = state.field(typingState);
  if (styles.length === 0 || isBreak(edit.text) || edit.event === 'input.paste') return [];
  if (edit.text.trim() === '') return /[^ ]/.test(state.sliceDoc(edit.from, edit.to)) ? [] : styles;
  // The text continues the pairs before it, together with the spaces between them.
  const { from: lineStart, text: line } = rewrite.doc.lineAt(inserted.from);
  let from = lineStart + line.slice(0, inserted.from - lineStart).trimEnd().length;
  for (;;) {
    const pair = rewrite.pairs.find((each) => each.to === from && styles.includes(styleOf(each) ?? ''));
    if (pair === undefined) break;
    rewrite.move({ from, to: rewrite.cursor }, textOf(pair).to);
    from = textOf(pair).to;
    styles = styles.filter((style) => style !== styleOf(pair));
  }
  for (const style of styles) {
    const text = { from: rewrite.cursor - (inserted.to - inserted.from), to: rewrite.cursor };
    rewrite.wrap([text], { kind: 'style', open: style, close: style });
  }
  return [];
}

/** Returns the change that makes room for the word of an input method: all that a typed letter would change, but the letter. */
export function roomForComposition(state: EditorState): TransactionSpec | null {
  const letter = state.replaceSelection('字');
  const { changes, newDoc, newSelection } = state.update(letter, { userEvent: 'input.type' });
  if (state.readOnly || JSON.stringify(changes) === JSON.stringify(letter.changes)) return null;
  const { head } = newSelection.main;
  if (newDoc.sliceString(head - 1, head) !== '字') return null;
  const withoutLetter = ChangeSet.of({ from: head - 1, to: head }, newDoc.length);
  return { changes: changes.compose(withoutLetter), selection: { anchor: head - 1 }, userEvent: 'input.room' };
}

const beforeComposition = EditorView.domEventHandlers({
  compositionstart(_event, view) {
    const room = roomForComposition(view.state);
    if (room !== null) view.dispatch({ ...room, filter: false });
  },
});

export const keepMarks: Extension = [typingState, filter, beforeComposition];
