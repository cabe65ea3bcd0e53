import {
  applyStep,
  beginComment,
  deleteComment,
  editDraft,
  resolveThread,
  saveEdit,
  sendDraft,
} from '../../../../renderer/editor/comments/commands.ts';
import { activeField, cardsOf, dropDraft, type CommentCard } from '../../../../renderer/editor/comments/threads.ts';
import { withoutCriticMarks, type NoteComment } from '../../../../src/notes/text/critic-marks.ts';
import type { Keyboard } from './keyboard.ts';

export const time = '2026-03-14T09:30:00Z';

/** Opens the comment field for the selection. Returns its card's key, or null if the selection cannot be commented on. */
export function openCommentField(keys: Keyboard, random?: () => number): string | null {
  return beginComment(keys.view, random) ? keys.state.field(activeField) : null;
}

const cardOf = (keys: Keyboard, key: string): CommentCard => cardsOf(keys.state).find((card) => card.key === key)!;
const commentOf = (keys: Keyboard, key: string, words: string): NoteComment =>
  cardOf(keys, key).comments.find(({ text }) => text === words)!;

export function write(keys: Keyboard, key: string, text: string): void {
  keys.dispatch(editDraft(cardOf(keys, key), { draft: text }));
}

/** Types new text into a comment's edit field, without saving it. */
export function rewrite(keys: Keyboard, key: string, words: string, text: string): void {
  keys.dispatch(editDraft(cardOf(keys, key), { edit: { comment: commentOf(keys, key, words), text } }));
}

export function save(keys: Keyboard, key: string): void {
  keys.dispatch(saveEdit(keys.state, key));
  keys.dispatch(editDraft(cardOf(keys, key), { edit: null }));
}

export function edit(keys: Keyboard, key: string, words: string, text: string): void {
  rewrite(keys, key, words, text);
  save(keys, key);
}

export function remove(keys: Keyboard, key: string, words: string): void {
  keys.dispatch(deleteComment(keys.state, key, commentOf(keys, key, words)));
}

export function send(keys: Keyboard, key: string, name = 'Ana', at = time): void {
  applyStep(keys.view, (state) => sendDraft(state, key, { name, time: at }));
  keys.dispatch({ effects: dropDraft.of(key) });
}

export function postComment(keys: Keyboard, key: string, text: string, name = 'Ana', at = time): void {
  write(keys, key, text);
  send(keys, key, name, at);
}

export function resolve(keys: Keyboard, key: string): void {
  keys.dispatch(resolveThread(keys.state, key));
}

/** Returns the passage of each card, and then its comments. */
export function cardTexts({ state }: Pick<Keyboard, 'state'>): string[][] {
  return cardsOf(state).map(({ from, to, comments }) => [
    withoutCriticMarks(state.sliceDoc(from, to)),
    ...comments.map(({ text }) => text),
  ]);
}
