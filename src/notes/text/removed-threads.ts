/** Works out which comments a change removes, and why. It only looks at the texts, so it covers every way of editing. */
import type { ChangeDesc, Text } from '@codemirror/state';
import type { ThreadOutcome } from '../types.ts';
import { threadsOf, type CommentThread } from './comment-threads.ts';
import { criticMarksIn, withoutCriticMarks, type NoteComment } from './critic-marks.ts';
import { readRewording } from './suggestions.ts';

export interface TextChange {
  readonly before: Text;
  readonly after: Text;
  readonly changes: ChangeDesc;
}

export interface ThreadRemoval {
  /** The whole thread before the change. */
  readonly thread: CommentThread;
  /** Never empty. */
  readonly removed: readonly NoteComment[];
  /** True if the text still has comments of this thread. */
  readonly isPartial: boolean;
  readonly outcome: ThreadOutcome;
}

/** Scans the whole note only if the change deletes a comment delimiter, so typing stays cheap. */
export function threadRemovals(change: TextChange): ThreadRemoval[] {
  if (!deletesComments(change.changes, change.before)) return [];
  const marks = criticMarksIn(change.after.toString());
  const sources = new Set(marks.map(({ source }) => source));
  const openKeys = new Set(threadsOf(marks).threads.map(({ key }) => key));
  return threadsOf(criticMarksIn(change.before.toString())).threads.flatMap((thread) => {
    const removed = thread.comments.filter(({ source }) => !sources.has(source));
    if (removed.length === 0) return [];
    const isPartial = openKeys.has(thread.key);
    return { thread, removed, isPartial, outcome: isPartial ? 'removed' : outcomeOf(thread, change) };
  });
}

export function deletesComments(changes: ChangeDesc, before: Text): boolean {
  let deletes = false;
  changes.iterChangedRanges((from, to) => {
    deletes ||= /\{>>|<<\}/.test(before.sliceString(from, to));
  });
  return deletes;
}

/** Returns the source of every comment in a text. */
export function commentSources(text: Text): Set<string> {
  const comments = criticMarksIn(text.toString()).filter(({ type }) => type === 'comment');
  return new Set(comments.map(({ source }) => source));
}

function outcomeOf({ comments, places }: CommentThread, { before, after, changes }: TextChange): ThreadOutcome {
  const passages = places.map(({ start, tail, from, to }) => {
    const [first, last] = [start?.from ?? from, tail.at(-1)?.to ?? to];
    return {
      was: withoutCriticMarks(before.sliceString(from, to)),
      is: withoutCriticMarks(after.sliceString(changes.mapPos(first, -1), changes.mapPos(last, 1))),
    };
  });
  const rewording = readRewording(comments[0]);
  if (passages.every(({ was, is }) => was === is)) return rewording === null ? 'resolved' : 'rejected';
  const isAccepted =
    rewording !== null && passages.some(({ is }) => wordingOf(is).includes(wordingOf(rewording.after)));
  return isAccepted ? 'accepted' : 'removed';
}

/** Accepting may adjust spaces and Markdown syntax to keep the note's structure intact. */
const wordingOf = (markdown: string): string => markdown.replace(/<br>|\]\([^()]*\)|[\s\\|*_~=`#>[\]-]/g, '');
