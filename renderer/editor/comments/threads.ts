/** Editor state for the open note's threads and the user's comment drafts. */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Text, Transaction } from '@codemirror/state';
import { criticMarksOf } from '../../../src/markdown/note-comments.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { threadsOf, type CommentThread, type CommentThreads } from '../../../src/text/comment-threads.ts';
import { mayHaveCriticMarks, withoutCriticMarks, type NoteComment } from '../../../src/notes/text/critic-marks.ts';
import { SuggestionReadings } from '../../../src/text/suggestion-readings.ts';
import { readRewording } from '../../../src/text/suggestions.ts';
import { isParsed } from '../../../src/markdown/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { heldThreads } from '../suggesting/held-threads.ts';
import { heldTextOf, keepAsComment } from '../suggesting/mode-state.ts';
import { isSameLine, passageAfter, type DraftPassage } from './moved-passage.ts';
import { questionAt, questionsOf, type QuestionCard } from './questions.ts';

/** Null until the note contains a comment mark. Until then, each keystroke only needs to scan the inserted text. */
export const threadsField = StateField.define<CommentThreads | null>({
  create: (state) => (hasMarks(state.doc) ? read(state) : null),
  update(threads, transaction) {
    const { docChanged, startState, state } = transaction;
    const held = heldTextOf(state);
    const isOutdated = docChanged || syntaxTree(startState) !== syntaxTree(state) || held !== heldTextOf(startState);
    if (held !== null) return isOutdated ? heldThreads(held) : threads;
    if (threads === null) return addsMarks(transaction) ? read(state) : null;
    return isOutdated ? read(state, threads) : threads;
  },
});

const read = (state: EditorState, earlier?: CommentThreads): CommentThreads =>
  threadsOf(criticMarksOf(parsedNoteOf(state)), earlier?.threads);

/** How the suggestions among the threads read against the editor's text. */
export const readingsField = StateField.define<SuggestionReadings>({
  create: ({ doc }) => new SuggestionReadings(doc),
  update: (readings, { docChanged, changes, newDoc }) => (docChanged ? readings.after(changes, newDoc) : readings),
});

function hasMarks(doc: Text): boolean {
  for (const line of doc.iterLines()) if (mayHaveCriticMarks(line)) return true;
  return false;
}

function addsMarks(transaction: Transaction): boolean {
  let found = false;
  transaction.changes.iterChangedRanges((_from, _to, from, to) => {
    found ||= mayHaveCriticMarks(transaction.newDoc.sliceString(Math.max(0, from - 2), to + 2));
  });
  return found;
}

export const threadsIn = (state: EditorState): readonly CommentThread[] => state.field(threadsField)?.threads ?? [];

/** In a long note, the first thread may lie after the parsed part. */
export const mayHaveCards = (state: EditorState): boolean =>
  marginCardsOf(state).length > 0 || (state.field(threadsField) !== null && !isParsed(state, state.doc.length));

/** Returns the thread with the shortest passage around a position. */
export function threadAt(state: EditorState, position: number): CommentThread | undefined {
  const around = threadsIn(state).flatMap((thread) =>
    thread.places
      .filter(({ start, from, tail }) => (start?.from ?? from) <= position && position <= (tail.at(-1)?.to ?? 0))
      .map(({ from, to }) => ({ thread, length: to - from })),
  );
  return around.sort((a, b) => a.length - b.length)[0]?.thread;
}

/** An unsent comment. The range is its passage. */
export interface CommentDraft extends DraftPassage {
  /** The key of the thread, or the ID of a new one. */
  readonly key: string;
  readonly text: string;
  /** For an unsent suggestion that release 0.7 or earlier saved, the passage that `text` replaces. Otherwise empty. */
  readonly replaces: string;
  /** The comments being replied to. If someone resolves the thread meanwhile, sending the reply restores them. */
  readonly earlier: readonly NoteComment[];
  readonly edit: CommentEdit | null;
}

/** An unsaved edit to a comment. */
export interface CommentEdit {
  readonly comment: NoteComment;
  readonly text: string;
}

export const setDraft = StateEffect.define<CommentDraft>();
/** Discards the draft with the given key. */
export const dropDraft = StateEffect.define<string>();

export const draftsField = StateField.define<readonly CommentDraft[]>({
  create: () => [],
  update(drafts, transaction) {
    const { docChanged, effects } = transaction;
    if (docChanged && drafts.length > 0)
      drafts = drafts.map((draft) => {
        const thread = threadsIn(transaction.state).find(({ key }) => key === draft.key);
        const { from, to, cut }: DraftPassage = thread?.places[0] ?? passageAfter(draft, transaction);
        return { ...draft, from, to, cut, earlier: thread?.comments ?? draft.earlier };
      });
    for (const effect of effects) {
      if (effect.is(dropDraft)) drafts = drafts.filter(({ key }) => key !== effect.value);
      if (effect.is(keepAsComment)) drafts = [...drafts, { ...effect.value, replaces: '', earlier: [], edit: null }];
      if (effect.is(setDraft)) {
        const { cut } = drafts.find(({ key }) => key === effect.value.key) ?? effect.value;
        drafts = [...drafts.filter(({ key }) => key !== effect.value.key), { ...effect.value, cut }];
      }
    }
    return drafts;
  },
});

/** Whether to focus a card's text field. With `'card'`, the card itself takes the focus, and Tab leads to its buttons. */
export type CardFocus = boolean | 'card';

/** Sets the active thread, or clears it if `key` is null. */
export const setActiveThread = StateEffect.define<{
  readonly key: string | null;
  readonly wantsFocus: CardFocus;
}>();

/** The key of the thread or question at the cursor, or the one that the user activated. Typing elsewhere resets it. */
export const activeField = StateField.define<string | null>({
  create: () => null,
  update(key, transaction) {
    const chosen = transaction.effects.find((effect) => effect.is(setActiveThread));
    if (chosen !== undefined) return chosen.value.key;
    const isTypingOn = key !== null && (transaction.isUserEvent('input') || transaction.isUserEvent('delete'));
    if (!transaction.isUserEvent('select') && !isTypingOn) return key;
    const { head } = transaction.newSelection.main;
    return (threadAt(transaction.state, head) ?? questionAt(transaction.state, { from: head, to: head }))?.key ?? null;
  },
});

/** A thread or a draft, as the window shows it. The range is its passage. */
export interface CommentCard extends TextRange {
  readonly key: string;
  readonly comments: readonly NoteComment[];
  readonly draft: string;
  /** See `CommentDraft`. */
  readonly replaces: string;
  readonly edit: CommentEdit | null;
  /** A `resolved` thread is only still shown because it has a draft. */
  readonly status: 'new' | 'open' | 'resolved';
  /** See `lostPassageOf`. */
  readonly lostPassage?: string | undefined;
}

/** Returns the words of a draft's passage if its line is gone too, so that any text near its range is another passage. */
export function lostPassageOf({ doc }: EditorState, draft: CommentDraft): string | undefined {
  const { lines } = draft.cut ?? {};
  return lines === undefined || isSameLine(doc, draft, lines) ? undefined : withoutCriticMarks(lines.text);
}

/** Returns the cards in the order of their passages. */
export function cardsOf(state: EditorState): CommentCard[] {
  const cards = new Map<string, CommentCard>();
  for (const { key, comments, places } of threadsIn(state))
    cards.set(key, {
      key,
      comments,
      from: places[0].from,
      to: places[0].to,
      draft: '',
      replaces: '',
      edit: null,
      status: 'open',
    });
  for (const draft of state.field(draftsField)) {
    const { key, from, to, text, replaces, earlier, edit } = draft;
    const status = earlier.length === 0 ? 'new' : 'resolved';
    cards.set(key, {
      ...(cards.get(key) ?? { key, from, to, comments: earlier, status }),
      draft: text,
      replaces,
      edit,
      lostPassage: lostPassageOf(state, draft),
    });
  }
  return [...cards.values()].sort((a, b) => a.from - b.from);
}

export type MarginCard = CommentCard | QuestionCard;

export const isQuestion = (card: MarginCard): card is QuestionCard => !('comments' in card);

export const isSuggestion = ({ comments }: Pick<CommentCard, 'comments'>): boolean =>
  readRewording(comments[0]) !== null;

/** Like `cardsOf`, but includes the open questions. */
export function marginCardsOf(state: EditorState): MarginCard[] {
  return [...questionsOf(state), ...cardsOf(state)].sort((a, b) => a.from - b.from);
}
