/** Adds, answers, edits, deletes and resolves comments. Each of these only inserts or deletes whole marks, and is one step of undo. */
import { isolateHistory } from '@codemirror/commands';
import type { ChangeSpec, EditorState, TransactionSpec } from '@codemirror/state';
import { EditorView, type Command } from '@codemirror/view';
import { marksOfPlace, type CommentThread } from '../../../src/notes/text/comment-threads.ts';
import {
  mayHaveCriticMarks,
  newThreadId,
  passageEnd,
  passageStart,
  writeComment,
  type CommentSignature,
  type NoteComment,
} from '../../../src/notes/text/critic-marks.ts';
import { dropSelection } from '../marks/refusal.ts';
import { passageIn, placeNear } from './passages.ts';
import { outsideOfMarks } from './runs.ts';
import {
  activate,
  activeField,
  draftsField,
  dropDraft,
  marginCardsOf,
  setDraft,
  threadAt,
  threadsIn,
} from './threads.ts';
import type { CommentCard, CommentDraft, MarginCard } from './threads.ts';

/**
 * Opens the field for a comment on the selection. Without a selection, takes the thread at the cursor, or else the word or the line.
 * Returns false if there is no text for a comment.
 */
export function beginComment(view: EditorView, random = Math.random): boolean {
  const { state } = view;
  const { main } = state.selection;
  if (state.readOnly) return false;
  const thread = main.empty ? threadAt(state, main.head) : undefined;
  if (thread !== undefined) {
    view.dispatch({ effects: activate.of({ key: thread.key, wantsFocus: true }) });
    return true;
  }
  const passage = passageIn(state, main.empty ? (state.wordAt(main.head) ?? state.doc.lineAt(main.head)) : main);
  if (passage === null) return dropSelection(view);
  const key = newThreadId(random);
  const draft = { ...passage, key, text: '', earlier: [], edit: null };
  const effects = [setDraft.of(draft), activate.of({ key, wantsFocus: true }), EditorView.scrollIntoView(passage.to)];
  view.dispatch({ effects, selection: { anchor: passage.to } });
  return true;
}

export const nextComment: Command = (view) => nextCard(view, marginCardsOf(view.state));

/** Turns to the card after the active one, or after the cursor. The doubt at the cursor comes first, because no other key enters it. */
export function nextCard(view: EditorView, cards: readonly MarginCard[]): boolean {
  const { state } = view;
  const active = cards.findIndex(
    (card) => card.key === state.field(activeField) && !('doubt' in card && view.hasFocus),
  );
  const card = (active < 0 ? cards.find(({ to }) => to >= state.selection.main.head) : cards[active + 1]) ?? cards[0];
  if (card === undefined) return dropSelection(view);
  const anchor = outsideOfMarks(state, card.to);
  const effects = [
    activate.of({ key: card.key, wantsFocus: true }),
    EditorView.scrollIntoView(anchor, { y: 'center' }),
  ];
  view.dispatch({ selection: { anchor }, effects });
  return true;
}

/** Remembers the words in the fields of a card. */
export function editDraft(card: CommentCard, words: Partial<Pick<CommentCard, 'draft' | 'edit'>>): TransactionSpec {
  const { key, from, to, comments, status, draft, edit } = { ...card, ...words };
  const isGone = draft === '' && edit === null && (status === 'open' || card.edit !== null);
  return { effects: isGone ? dropDraft.of(key) : setDraft.of({ key, from, to, text: draft, earlier: comments, edit }) };
}

/** Writes a draft into the note. The draft stays until `dropDraft`, because the note may be too long for it. */
export function sendDraft(state: EditorState, key: string, author: Omit<CommentSignature, 'thread'>): TransactionSpec {
  const draft = state.field(draftsField).find((each) => each.key === key);
  if (draft === undefined || draft.text.trim() === '') return {};
  const id = isForeign(draft) ? newThreadId(Math.random) : key;
  const comment = writeComment({ ...author, thread: id }, draft.text.trim());
  const thread = threadsIn(state).find((each) => each.key === key);
  return step(state, thread ? reply(thread, comment) : newThread(state, draft, [...sourcesOf(draft.earlier), comment]));
}

/**
 * Replaces the whole mark of the edited comment. If someone else replaces that mark at the same time, both new marks stay. The
 * signature remains, so the comment keeps its place in a merge.
 */
export function saveEdit(state: EditorState, key: string): TransactionSpec {
  const draft = state.field(draftsField).find((each) => each.key === key);
  if (draft === undefined || draft.edit === null) return {};
  const { comment, text } = draft.edit;
  if (comment.signature === null || text.trim() === '') return {};
  const insert = writeComment(comment.signature, text.trim());
  const thread = threadsIn(state).find((each) => each.key === key);
  if (thread === undefined) {
    const earlier = sourcesOf(draft.earlier).map((source) => (source === comment.source ? insert : source));
    return step(state, newThread(state, draft, [...new Set([...earlier, insert])]));
  }
  const marks = thread.places.flatMap(({ tail }) => tail).filter(({ source }) => source === comment.source);
  // Someone has edited or deleted the comment while the person was writing.
  if (marks.length === 0) return step(state, reply(thread, insert));
  return step(state, insert === comment.source ? [] : marks.map(({ from, to }) => ({ from, to, insert })));
}

/** The replies of others stay. The marks of the passage go with its last comment. */
export function deleteComment(state: EditorState, key: string, comment: NoteComment): TransactionSpec {
  const places = threadsIn(state).find((thread) => thread.key === key)?.places ?? [];
  const marks = places.flatMap((place) => {
    const hasOthers = place.tail.some(({ type, source }) => type === 'comment' && source !== comment.source);
    return hasOthers ? place.tail.filter(({ source }) => source === comment.source) : marksOfPlace(place);
  });
  return step(
    state,
    marks.map(({ from, to }) => ({ from, to })),
  );
}

/** An unsent reply keeps its card. */
export function resolveThread(state: EditorState, key: string): TransactionSpec {
  const places = threadsIn(state).find((thread) => thread.key === key)?.places ?? [];
  const marks = places.flatMap(marksOfPlace).map(({ from, to }) => ({ from, to }));
  return step(state, marks);
}

/** Each version of a line gets the reply, so that no choice between them drops it. */
function reply({ comments, places }: CommentThread, insert: string): ChangeSpec {
  return places
    .filter(({ tail }) => tail.some(({ source }) => source === comments[0]?.source))
    .map(({ tail, to }) => ({ from: tail.at(-1)?.to ?? to, insert }));
}

/** Someone may have deleted the passage while the person was writing. */
function newThread(state: EditorState, draft: CommentDraft, sources: readonly string[]): ChangeSpec {
  const comments = sources.join('');
  const passage = passageIn(state, draft);
  if (passage === null) {
    const from = placeNear(state, draft.to);
    return from === null ? { from: state.doc.length, insert: `\n\n${comments}` } : { from, insert: comments };
  }
  const text = state.sliceDoc(passage.from, passage.to);
  const needsLabel = text.includes('\n') || mayHaveCriticMarks(text);
  return [
    { from: passage.from, insert: passageStart(needsLabel && !isForeign(draft) ? draft.key : null) },
    { from: passage.to, insert: passageEnd + comments },
  ];
}

/** A thread that another app has begun has no ID. */
const isForeign = ({ earlier }: CommentDraft): boolean => earlier[0]?.signature === null;

const sourcesOf = (comments: readonly NoteComment[]): string[] => comments.map(({ source }) => source);

function step(state: EditorState, spec: ChangeSpec): TransactionSpec {
  const changes = state.changes(state.readOnly ? [] : spec);
  const selection = state.selection.map(changes, 1);
  return { changes, selection, userEvent: 'comment', annotations: isolateHistory.of('full') };
}
