/**
 * Commands that add, reply to, edit, delete and resolve comments. Each only inserts or deletes whole marks, as one undo
 * step.
 */
import { isolateHistory } from '@codemirror/commands';
import type { ChangeSpec, EditorState, TransactionSpec } from '@codemirror/state';
import { EditorView, type Command } from '@codemirror/view';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { marksOfPlace, replySplices, threadSplices } from '../../../src/text/comment-threads.ts';
import {
  newThreadId,
  writeComment,
  type CommentSignature,
  type NoteComment,
} from '../../../src/notes/text/critic-marks.ts';
import { surrogateSafeLength } from '../../../src/notes/text/unicode.ts';
import { readRewording, writeRewording } from '../../../src/text/suggestions.ts';
import { passageIn, nearestTextPosition } from '../../../src/markdown/typing/passages.ts';
import { moveOutsideMarks } from '../../../src/markdown/typing/runs.ts';
import { collapseSelection } from '../marks/refusal.ts';
import { runOnSharedText } from '../suggesting/mode-commands.ts';
import { isReviewer } from '../suggesting/mode-state.ts';
import { suggestedPassageIn, wordsAt } from '../suggesting/suggested-passages.ts';
import {
  setActiveThread,
  activeField,
  draftsField,
  dropDraft,
  isQuestion,
  lostPassageOf,
  marginCardsOf,
  setDraft,
  threadAt,
  threadsIn,
} from './threads.ts';
import type { CardFocus, CommentCard, CommentDraft, MarginCard } from './threads.ts';

/**
 * Starts a comment on the selection. Without one, uses the thread at the cursor, or else the word or line. Returns
 * false if there is no text to comment on.
 */
export function beginComment(view: EditorView, random = Math.random): boolean {
  const { state } = view;
  const { main } = state.selection;
  if (state.readOnly) return false;
  const thread = main.empty ? threadAt(state, main.head) : undefined;
  if (thread !== undefined) {
    view.dispatch({ effects: setActiveThread.of({ key: thread.key, wantsFocus: true }) });
    return true;
  }
  return beginDraft(view, newThreadId(random), passageIn(state, chosenRange(state)));
}

function chosenRange(state: EditorState): TextRange {
  const { main } = state.selection;
  return main.empty ? (state.wordAt(main.head) ?? state.doc.lineAt(main.head)) : main;
}

function beginDraft(view: EditorView, key: string, passage: TextRange | null): boolean {
  if (passage === null) return collapseSelection(view);
  const draft = { ...passage, key, text: '', replaces: '', earlier: [], edit: null };
  const effects = [
    setDraft.of(draft),
    setActiveThread.of({ key, wantsFocus: true }),
    EditorView.scrollIntoView(passage.to),
  ];
  view.dispatch({ effects, selection: { anchor: passage.to } });
  return true;
}

export const nextComment: Command = (view) => nextCard(view, marginCardsOf(view.state));

/**
 * Activates the next card after the active one or the cursor. An open question at the cursor comes first, since no
 * other shortcut focuses it.
 */
export function nextCard(view: EditorView, cards: readonly MarginCard[]): boolean {
  const { state } = view;
  const active = cards.findIndex(
    (card) => card.key === state.field(activeField) && !(isQuestion(card) && view.hasFocus),
  );
  const card = (active < 0 ? cards.find(({ to }) => to >= state.selection.main.head) : cards[active + 1]) ?? cards[0];
  return card === undefined ? collapseSelection(view) : activateCard(view, card, true);
}

export function activateCard(view: EditorView, card: MarginCard, wantsFocus: CardFocus): true {
  const anchor = moveOutsideMarks(view.state, card.to);
  const effects = [
    setActiveThread.of({ key: card.key, wantsFocus }),
    EditorView.scrollIntoView(anchor, { y: 'center' }),
  ];
  view.dispatch({ selection: { anchor }, effects });
  return true;
}

/** Stores the text typed into a card's fields. */
export function editDraft(card: CommentCard, words: Partial<Pick<CommentCard, 'draft' | 'edit'>>): TransactionSpec {
  const { key, from, to, comments, status, draft, replaces, edit } = { ...card, ...words };
  const isGone = draft === '' && edit === null && (status === 'open' || card.edit !== null);
  return {
    effects: isGone
      ? dropDraft.of(key)
      : setDraft.of({ key, from, to, text: draft, replaces, earlier: comments, edit }),
  };
}

/** Writes a draft into the note. The draft is kept until `dropDraft`, in case the note is too long to accept it. */
export function sendDraft(state: EditorState, key: string, author: Omit<CommentSignature, 'thread'>): TransactionSpec {
  const draft = state.field(draftsField).find((each) => each.key === key);
  if (draft === undefined) return {};
  if (draft.replaces !== '')
    return commentTransaction(state, savedSuggestion(state, draft, { ...author, thread: key }));
  if (draft.text.trim() === '') return {};
  const id = isForeign(draft) ? newThreadId(Math.random) : key;
  const lost = lostPassageOf(state, draft);
  const comment = writeComment({ ...author, thread: id }, (lost === undefined ? '' : quoted(lost)) + draft.text.trim());
  const thread = threadsIn(state).find((each) => each.key === key);
  return commentTransaction(
    state,
    thread ? replySplices(thread, comment) : newThread(state, draft, [...sourcesOf(stillOpen(state, draft)), comment]),
  );
}

/**
 * Replaces the edited comment's whole mark, so if someone else edits it concurrently, both versions survive. The
 * signature is unchanged, so the comment keeps its position in a merge.
 */
export function saveEdit(state: EditorState, key: string): TransactionSpec {
  const draft = state.field(draftsField).find((each) => each.key === key);
  if (draft === undefined || draft.edit === null) return {};
  const { comment, text } = draft.edit;
  const words = text.trim();
  if (comment.signature === null || words === '') return {};
  const insert = writeComment(comment.signature, words);
  const thread = threadsIn(state).find((each) => each.key === key);
  if (thread === undefined) {
    const earlier = sourcesOf(draft.earlier).map((source) => (source === comment.source ? insert : source));
    return commentTransaction(state, newThread(state, draft, [...new Set([...earlier, insert])]));
  }
  const marks = thread.places.flatMap(({ tail }) => tail).filter(({ source }) => source === comment.source);
  // Someone edited or deleted the comment while the user was typing.
  if (marks.length === 0) return commentTransaction(state, replySplices(thread, insert));
  return commentTransaction(
    state,
    insert === comment.source ? [] : marks.map(({ from, to }) => ({ from, to, insert })),
  );
}

/** Deletes one comment, keeping the replies. Deleting the last one also removes the passage's marks. */
export function deleteComment(state: EditorState, key: string, comment: NoteComment): TransactionSpec {
  const places = threadsIn(state).find((thread) => thread.key === key)?.places ?? [];
  const marks = places.flatMap((place) => {
    const hasOthers = place.tail.some(({ type, source }) => type === 'comment' && source !== comment.source);
    return hasOthers ? place.tail.filter(({ source }) => source === comment.source) : marksOfPlace(place);
  });
  const ranges = marks.map(({ from, to }) => ({ from, to }));
  return { ...commentTransaction(state, ranges), userEvent: 'comment.delete' };
}

/** The card remains if it has an unsent reply. */
export function resolveThread(state: EditorState, key: string): TransactionSpec {
  const places = threadsIn(state).find((thread) => thread.key === key)?.places ?? [];
  const marks = places.flatMap(marksOfPlace).map(({ from, to }) => ({ from, to }));
  return commentTransaction(state, marks);
}

/** Returns the comments that a late reply reopens, except for a suggestion that has since been accepted. */
function stillOpen(state: EditorState, draft: CommentDraft): readonly NoteComment[] {
  // A host would refuse a reviewer's reply that restores other people's comments.
  if (state.facet(isReviewer)) return [];
  const rewording = readRewording(draft.earlier[0]);
  return rewording === null || rewording.before === wordsAt(state, draft) ? draft.earlier : draft.earlier.slice(1);
}

/** See `CommentDraft.replaces`. If the passage has changed since, the suggestion arrives outdated. */
function savedSuggestion(state: EditorState, draft: CommentDraft, signature: CommentSignature): ChangeSpec {
  const comment = writeComment(signature, writeRewording({ before: draft.replaces, after: draft.text }));
  return newThread(state, draft, [comment], suggestedPassageIn(state, draft));
}

/**
 * Inserts a thread. If its passage was deleted while the user was typing, the comments stay in its line. If that is gone
 * too, they go below the text, where nobody takes them for comments on another passage.
 */
export function newThread(
  state: EditorState,
  draft: CommentDraft,
  sources: readonly string[],
  passage = passageIn(state, draft),
): ChangeSpec {
  const comments = sources.join('');
  if (passage === null || draft.cut !== undefined) {
    // A host would refuse a reviewer's new line, so their comment relies on its quotation.
    const staysNear = lostPassageOf(state, draft) === undefined || state.facet(isReviewer);
    const from = staysNear ? nearestTextPosition(state, draft.to) : null;
    return from === null ? { from: state.doc.length, insert: `\n\n${comments}` } : { from, insert: comments };
  }
  const id = isForeign(draft) ? null : draft.key;
  return threadSplices(passage.from, state.sliceDoc(passage.from, passage.to), id, comments, state.facet(isReviewer));
}

const maxQuotedLength = 200;

function quoted(passage: string): string {
  const words = passage.replace(/\s+/g, ' ').trim();
  const length = surrogateSafeLength(words, Math.min(maxQuotedLength, words.length));
  return `“${words.slice(0, length)}${length < words.length ? '…' : ''}”\n`;
}

/** Whether another app started the thread, in which case it has no ID. */
const isForeign = ({ earlier }: CommentDraft): boolean => earlier[0]?.signature === null;

const sourcesOf = (comments: readonly NoteComment[]): string[] => comments.map(({ source }) => source);

/** Applies a step to the note itself, even while suggesting. Returns false if nothing changed, as when the note is full. */
export function applyStep(view: EditorView, step: (state: EditorState) => TransactionSpec): boolean {
  return runOnSharedText(view, () => {
    const { state } = view;
    view.dispatch(step(state));
    return view.state.doc !== state.doc;
  });
}

/** Wraps changes in a separate undo step that the typing rules ignore. */
export function commentTransaction(state: EditorState, spec: ChangeSpec): TransactionSpec {
  const changes = state.changes(state.readOnly ? [] : spec);
  const selection = state.selection.map(changes, 1);
  return { changes, selection, userEvent: 'comment', annotations: isolateHistory.of('full') };
}
