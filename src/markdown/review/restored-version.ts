/** Restores an earlier version's text while keeping the current state of its comments and suggestions. */
import { ChangeSet, Text } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { commentedNote } from '../only-comments.ts';
import { CommentFreeText } from '../../text/comment-free-text.ts';
import { marksOfPlace, threadSplices, type CommentThread } from '../../text/comment-threads.ts';
import {
  mayHaveCriticMarks,
  passageEnd,
  passageStart,
  readComment,
  type CriticMark,
} from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { wordSplices } from '../../text/word-diff.ts';
import type { ClosedThread } from '../../notes/types.ts';
import { headlessEditor } from '../typing/headless-editor.ts';
import { passageIn } from '../typing/passages.ts';
import { mapAroundComments, type CommentFreeEdit } from './around-comments.ts';

export interface KnownClosings {
  readonly closed: readonly ClosedThread[];
  /** False if a thread may have been deleted without a record here, on another offline laptop. */
  readonly isComplete: boolean;
}

/** A thread that has no passage in the restored text yet. */
type DetachedThread = Pick<ClosedThread, 'comments' | 'passage' | 'prefix' | 'suffix'>;

/** The range refers to the restored text without marks. */
type AttachedThread = TextRange & Pick<ClosedThread, 'comments'>;

interface ThreadedText {
  readonly bare: CommentFreeText;
  readonly threads: readonly CommentThread[];
  readonly byIdentity: ReadonlyMap<string, CommentThread>;
}

const contextLength = 48;
/** A shorter match of a passage and its context could be a coincidence. */
const minMatchLength = 24;

/**
 * Returns the text of `version` with the threads that are open in `current`, except for those whose passage disappears. A passage
 * that returns regains the threads that were deleted with it. Threads that someone has decided remain closed.
 */
export function* restoredVersion(current: string, version: string, closings: KnownClosings): Generator<void, string> {
  if (!mayHaveCriticMarks(current) && !mayHaveCriticMarks(version) && closings.closed.length === 0) return version;
  const now = yield* threadedText(current);
  const then = yield* threadedText(version);
  const edit = headlessEditor(now.bare.text).update({
    changes: wordSplices(now.bare.text, then.bare.text),
    filter: false,
  });

  const splices: Splice[] = [];
  edit.changes.iterChanges((from, to, _from, _to, text) => splices.push({ from, to, insert: text.toString() }));

  const removed: CommentThread[] = [];
  const attached: AttachedThread[] = [];
  for (const thread of now.threads) {
    yield;
    const passages = passagesOf(thread, now);
    const isLost = passages.every((passage) => disappears(passage, edit.changes, splices));
    if (!isLost && passages.some(({ from, to }) => from < to)) continue;
    const loose = detached(thread, now);
    const passage =
      restoredPassage(loose, then, edit) ?? withinReplacement(loose.passage, passages[0]?.from ?? 0, edit);
    if (passage !== null) attached.push({ ...passage, comments: loose.comments });
    if (passage !== null || isLost) removed.push(thread);
  }
  for (const thread of deletedThreads(now, then, closings)) {
    const passage = restoredPassage(thread, then, edit);
    if (passage !== null) attached.push({ ...passage, comments: thread.comments });
    yield;
  }

  const removals = new Map(marksOf(removed).map((mark) => [mark, null]));
  const text = mapAroundComments(now.bare, edit, removals).apply(Text.of(current.split('\n')));
  return yield* withThreads(text, attached);
}

function* withThreads(text: Text, attached: readonly AttachedThread[]): Generator<void, string> {
  const { bare } = yield* threadedText(text.toString());
  const marks = attached.flatMap((thread) => {
    const from = bare.sourceOf(thread.from);
    const to = bare.sourceOf(thread.to - 1) + 1;
    const id = readComment(thread.comments[0] ?? '').signature?.thread ?? null;
    const overlaps = attached.some((other) => other !== thread && other.from < thread.to && thread.from < other.to);
    return overlaps
      ? [
          { from, insert: passageStart(id) },
          { from: to, insert: passageEnd + thread.comments.join('') },
        ]
      : threadSplices(from, text.sliceString(from, to), id, thread.comments.join(''));
  });
  // Where two passages meet, the first must end before the second starts.
  const isStart = ({ insert }: { readonly insert: string }): number => Number(!insert.startsWith(passageEnd));
  marks.sort((a, b) => a.from - b.from || isStart(a) - isStart(b));
  return ChangeSet.of(marks, text.length, '\n').apply(text).toString();
}

/** Separates a note's threads from its text. Highlights without a comment, and marks inside code, count as text. */
function* threadedText(source: string): Generator<void, ThreadedText> {
  const threads = mayHaveCriticMarks(source) ? (yield* commentedNote(source)).threads : [];
  const marks = marksOf(threads).sort((a, b) => a.from - b.from);
  const byIdentity = new Map(threads.map((thread) => [identityOf(thread.comments[0]?.source), thread]));
  return { bare: new CommentFreeText(source, marks), threads, byIdentity };
}

const marksOf = (threads: readonly CommentThread[]): CriticMark[] =>
  threads.flatMap(({ places }) => places.flatMap(marksOfPlace));

const passagesOf = ({ places }: CommentThread, { bare }: ThreadedText): TextRange[] =>
  places.map(({ from, to }) => ({ from: bare.positionOf(from), to: bare.positionOf(to) }));

/** Whether the restore removes a passage entirely. One that merely reverts to its earlier wording keeps its thread. */
function disappears({ from, to }: TextRange, changes: ChangeSet, splices: readonly Splice[]): boolean {
  if (from === to) return changes.touchesRange(from) === 'cover';
  const covering = splices.find((splice) => splice.from <= from && to <= splice.to);
  if (covering === undefined) return false;
  const isSwapped = covering.from === from && covering.to === to && covering.insert !== '';
  return !isSwapped;
}

function detached({ comments, places: [place] }: CommentThread, { bare }: ThreadedText): DetachedThread {
  const from = bare.positionOf(place.from);
  const to = bare.positionOf(place.to);
  return {
    comments: comments.map(({ source }) => source),
    passage: bare.text.slice(from, to),
    prefix: bare.text.slice(Math.max(0, from - contextLength), from),
    suffix: bare.text.slice(to, to + contextLength),
  };
}

/** Returns a key that matches a thread in the text to its closed-thread record, even if its first comment was edited. */
const identityOf = (firstComment = ''): string => readComment(firstComment).signature?.thread ?? firstComment;

/**
 * Returns the threads that were deleted along with their text. Prefers the closed-thread record to the version's own
 * copy, because it includes later replies.
 */
function deletedThreads(
  now: ThreadedText,
  then: ThreadedText,
  { closed, isComplete }: KnownClosings,
): DetachedThread[] {
  const recorded = new Set(closed.map(({ comments }) => identityOf(comments[0])));
  const unrecorded = (isComplete ? [] : then.threads)
    .map((thread) => detached(thread, then))
    .filter(({ comments }) => !recorded.has(identityOf(comments[0])));
  return [...closed.filter(({ outcome }) => outcome === 'removed'), ...unrecorded].filter(
    ({ comments }) => !now.byIdentity.has(identityOf(comments[0])),
  );
}

/** Returns the passage of a thread in the version, provided that the edit brings back at least part of it. */
function restoredPassage(
  thread: DetachedThread,
  then: ThreadedText,
  { changes, state }: CommentFreeEdit,
): TextRange | null {
  const inserted: TextRange[] = [];
  changes.iterChangedRanges((_from, _to, from, to) => void (from < to && inserted.push({ from, to })));
  const isRestored = ({ from, to }: TextRange): boolean =>
    from < to && inserted.some((range) => range.from < to && from < range.to);
  const earlier = then.byIdentity.get(identityOf(thread.comments[0]));
  if (earlier !== undefined) return passagesOf(earlier, then).find(isRestored) ?? null;
  const match = bestMatch(thread, then.bare.text);
  return match !== null && isRestored(match) ? passageIn(state, match) : null;
}

/**
 * Searches for a passage in the text that replaced `position`. A rewritten sentence is replaced as a whole, but may
 * still contain it.
 */
function withinReplacement(passage: string, position: number, { changes, state }: CommentFreeEdit): TextRange | null {
  let found: TextRange | null = null;
  changes.iterChanges((start, end, newStart, _newEnd, inserted) => {
    if (passage === '' || position < start || end <= position) return;
    const [before = '', ...rest] = inserted.toString().split(passage);
    const from = newStart + before.length;
    if (rest.length === 1) found = passageIn(state, { from, to: from + passage.length });
  });
  return found;
}

/** Finds the occurrence of a passage that shares the most context with the original. */
function bestMatch({ passage, prefix, suffix }: DetachedThread, text: string): TextRange | null {
  if (passage === '') return null;
  let best: TextRange | null = null;
  let needed = Math.min(minMatchLength - passage.length, prefix.length + suffix.length);
  for (let from = text.indexOf(passage); from !== -1; from = text.indexOf(passage, from + 1)) {
    const to = from + passage.length;
    let left = 0;
    let right = 0;
    while (left < prefix.length && text[from - left - 1] === prefix.at(-left - 1)) left += 1;
    while (right < suffix.length && text[to + right] === suffix[right]) right += 1;
    if (left + right >= needed) {
      best = { from, to };
      needed = left + right + 1;
    }
  }
  return best;
}
