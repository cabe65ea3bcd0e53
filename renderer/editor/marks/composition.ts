/**
 * Makes IME input give the same result as ordinary typing. An IME loses its composition if the text moves, so the
 * typing rules cannot run during one. Instead they run beforehand with a dummy character, and afterwards with the
 * committed text.
 */
import { history } from '@codemirror/commands';
import { ChangeSet, StateEffect, StateField, Transaction } from '@codemirror/state';
import type { EditorState, Extension, Text, TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { diffText } from '../../../src/text/text-diff.ts';
import { setStyles, typingState } from '../../../src/markdown/typing/typing-state.ts';

interface Composition {
  readonly before: EditorState;
  /** The changes from `before` to `start`, which make room for the word, for example by deleting the selection. */
  readonly room: ChangeSet;
  readonly start: EditorState;
}

const compositions = new WeakMap<EditorView, Composition>();
const textsWithRoom = new WeakSet<Text>();

/** The net number of characters added by remote edits. */
const addedByOthers = StateField.define<number>({
  create: () => 0,
  update: (added, transaction) =>
    transaction.annotation(Transaction.remote) === true
      ? added + transaction.changes.newLength - transaction.changes.length
      : added,
});

export function beginComposition(view: EditorView): void {
  const before = view.state;
  const room = roomForComposition(before);
  if (room !== null) view.dispatch({ ...room, userEvent: 'input.room', filter: false });
  if (view.state.doc !== before.doc) textsWithRoom.add(view.state.doc);
  compositions.set(view, { before, room: before.changes(room?.changes), start: view.state });
}

/** Only valid before the first characters arrive, while making room is the only thing that changes the state. */
export function hasMadeRoom(view: EditorView): boolean {
  const composition = compositions.get(view);
  return composition !== undefined && composition.before !== view.state;
}

/**
 * Corrects the note if typing `text` would have given a different result. Empty text cancels the composition.
 *
 *     '|a|⏎|-|⏎|b‸|' Compose:"|" → '|a|⏎|-|⏎|b\|‸|'
 *     '**a‸**' Compose:"好 " → '**a好** ‸'
 *     '[^a‸]: b⏎⏎    c' Compose:"好" → '[^a好‸]: b⏎⏎    c'
 *     '‸' Mod-b Compose:"" → '‸'
 */
export function endComposition(view: EditorView, text: string): void {
  const composition = compositions.get(view);
  compositions.delete(view);
  if (composition === undefined || view.state.readOnly) return;
  const { before, room, start } = composition;
  const word = start.changes(start.replaceSelection(text).changes);
  const composed = word.apply(start.doc);
  if (!isNewWord(text, start, composed, view.state)) return;
  const { state: wanted, changes, effects } = typed(before, text);
  const { styles } = wanted.field(typingState);
  const isSame = wanted.doc.eq(composed);
  if (isSame && styles.length === 0) return;
  const correction = isSame ? ChangeSet.empty(composed.length) : room.compose(word).invert(before.doc).compose(changes);
  // Remote edits may have arrived during the composition.
  const ofOthers = diffText(composed, view.state.doc);
  const afterCorrection = ofOthers.mapDesc(correction, true);
  view.dispatch({
    changes: correction.map(ofOthers),
    selection: wanted.selection.map(afterCorrection),
    effects: [
      ...(styles.length === 0 ? [] : [setStyles.of(styles)]),
      ...StateEffect.mapEffects(effects, afterCorrection),
    ],
    // This event joins the composition's undo step.
    userEvent: 'input.type.compose',
    filter: false,
  });
}

/**
 * Returns false if a phone keyboard recomposed an existing word. `composed` is the text of `start` with the word
 * inserted.
 */
function isNewWord(text: string, start: EditorState, composed: Text, state: EditorState): boolean {
  const { head } = state.selection.main;
  const ownLength = state.doc.length - (state.field(addedByOthers) - start.field(addedByOthers));
  return ownLength === composed.length && state.sliceDoc(Math.max(0, head - text.length), head) === text;
}

/**
 * Returns the changes that typing a character would make, minus the character, or null if the browser can replace the
 * selection itself.
 */
function roomForComposition(state: EditorState): TransactionSpec | null {
  const letter = state.replaceSelection('字');
  const { changes, newDoc, newSelection } = state.update(letter, { userEvent: 'input.type' });
  const { from, to } = state.selection.main;
  const isPlain = to <= state.doc.lineAt(from).to && JSON.stringify(changes) === JSON.stringify(letter.changes);
  const { head } = newSelection.main;
  if (state.readOnly || isPlain || newDoc.sliceString(head - 1, head) !== '字') return null;
  const withoutLetter = ChangeSet.of({ from: head - 1, to: head }, newDoc.length);
  return { changes: changes.compose(withoutLetter), selection: { anchor: head - 1 } };
}

/** Simulates typing `text`, or deleting the selection if it is empty. Only the last keystroke's effects are returned. */
function typed(before: EditorState, text: string): Pick<Transaction, 'state' | 'changes' | 'effects'> {
  let state = before;
  let changes = before.changes();
  let effects: Transaction['effects'] = [];
  const keys = text === '' && !before.selection.main.empty ? [''] : Array.from(text);
  for (const letter of keys) {
    const userEvent = letter === '' ? 'delete.selection' : 'input.type';
    const transaction = state.update(state.replaceSelection(letter), { userEvent });
    changes = changes.compose(transaction.changes);
    ({ state, effects } = transaction);
  }
  return { state, changes, effects };
}

/**
 * Making room and composing the word form one undo step, even if the changes aren't adjacent.
 *
 *     '‸⏎---' Compose:"好" Mod-z → '‸⏎---'
 */
const oneStep = history({
  joinToEvent: (transaction, isAdjacent) =>
    isAdjacent || (transaction.isUserEvent('input.type.compose') && textsWithRoom.has(transaction.startState.doc)),
});

/** These observers run before CodeMirror's own, which deletes a multi-line selection. */
const events = EditorView.domEventObservers({
  compositionstart: (_event, view) => beginComposition(view),
  // Wait for the microtask in which CodeMirror reads the composition's final change.
  compositionend: ({ data }, view) => queueMicrotask(() => queueMicrotask(() => endComposition(view, data))),
});

export const inputMethods: Extension = [events, oneStep, addedByOthers];
