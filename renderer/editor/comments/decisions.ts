/** Commands that accept, reject and step through suggestions. */
import type { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { criticMarksOf } from '../../../src/markdown/note-comments.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { acceptSuggestions } from '../../../src/markdown/review/acceptance.ts';
import { threadsOf } from '../../../src/notes/text/comment-threads.ts';
import {
  compatibleSuggestions,
  rejectSuggestions,
  suggestionsAmong,
  type Suggestion,
} from '../../../src/notes/text/suggestions.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { heldTextOf } from '../suggesting/mode-state.ts';
import { applyStep, commentTransaction, isReviewer, activateCard } from './commands.ts';
import { readableComment } from './readable-text.ts';
import { activeField, cardsOf, isSuggestion, threadsIn, type CommentCard } from './threads.ts';

export type Decision = 'accepted' | 'rejected';

const mayDecide = (state: EditorState): boolean => !state.readOnly && !state.facet(isReviewer);

/** The positions refer to the shared text. */
function sharedSuggestions(state: EditorState, isChosen: (key: string) => boolean): Suggestion[] {
  const shared = heldTextOf(state)?.shared;
  const threads = (shared?.comments.threads ?? threadsIn(state)).filter(({ key }) => isChosen(key));
  return suggestionsAmong(threads, shared?.parsed ?? parsedNoteOf(state));
}

export const suggestionWithKey = (state: EditorState, key: string | null): Suggestion | null =>
  sharedSuggestions(state, (each) => each === key)[0] ?? null;

/** Returns false if nothing has changed, for example because the suggestion is outdated. */
export function decideSuggestionByKey(view: EditorView, key: string, decision: Decision): boolean {
  return applyStep(view, (state) => {
    const suggestion = suggestionWithKey(state, key);
    if (suggestion === null || !mayDecide(state)) return {};
    const splices =
      decision === 'accepted' ? acceptSuggestions([suggestion], parsedNoteOf(state)) : rejectSuggestions([suggestion]);
    return commentTransaction(state, splices);
  });
}

/** Reads the whole note, because the editor may not have parsed its end yet. */
export function acceptAll(view: EditorView): { readonly accepted: number; readonly remaining: number } {
  let all: Suggestion[] = [];
  const hasChanged = applyStep(view, (state) => {
    const note = ParsedNote.of(state.doc.toString());
    all = suggestionsAmong(threadsOf(criticMarksOf(note)).threads, note);
    return mayDecide(state) ? commentTransaction(state, acceptSuggestions(all, note)) : {};
  });
  const accepted = hasChanged ? compatibleSuggestions(all).length : 0;
  return { accepted, remaining: all.length - accepted };
}

/** Returns the threads that `acceptAll` would close, among those that have a card. */
export function acceptableKeys(state: EditorState): string[] {
  return compatibleSuggestions(sharedSuggestions(state, () => true)).map(({ thread }) => thread.key);
}

export const isOpenSuggestion = (card: CommentCard): boolean => card.status === 'open' && isSuggestion(card);

/** Keeps the focus in the editor, so that the undo shortcuts work. Returns false if the note has no suggestions. */
export function nextSuggestion(view: EditorView, step: 1 | -1 = 1): boolean {
  const { state } = view;
  const { head } = state.selection.main;
  const cards = cardsOf(state).filter(isOpenSuggestion);
  if (step === -1) cards.reverse();
  const active = cards.findIndex(({ key }) => key === state.field(activeField));
  const card = (active < 0 ? cards.find(({ to }) => step * (to - head) >= 0) : cards[active + 1]) ?? cards[0];
  if (card === undefined) return false;
  view.dispatch({ effects: EditorView.announce.of(readableComment(card.comments[0]?.text ?? '')) });
  return activateCard(view, card, false);
}
