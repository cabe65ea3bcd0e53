/** Works out which comments a change removes, and why. */
import type { ChangeDesc, Text } from '@codemirror/state';
import type { ThreadOutcome } from '../notes/types.ts';
import { threadsOf, type CommentThread, type ThreadOccurrence } from './comment-threads.ts';
import { criticMarksIn, withoutCriticMarks, type NoteComment } from '../notes/text/critic-marks.ts';
import { IndexedChanges } from './indexed-changes.ts';
import { readRewording, suggestionOf } from './suggestions.ts';

/** See the updates of `notes.push`. */
export type EditIntent = 'decide' | 'edit' | 'retract' | 'undo';

export interface TextChange {
  readonly before: Text;
  readonly after: Text;
  readonly changes: ChangeDesc;
}

export interface ThreadRemoval {
  /** The whole thread before the change. */
  readonly thread: CommentThread;
  /** The comments that were removed. Never empty. */
  readonly removed: readonly NoteComment[];
  /** True if the thread is still open. A reply that outlives its highlight does not count, because it crossed the closing edit. */
  readonly isPartial: boolean;
  readonly outcome: ThreadOutcome;
}

/**
 * Scans the whole note only if the change deletes a comment delimiter, so typing stays cheap. Without an `intent`, as in a script's edit,
 * removing a thread counts as a decision unless the words around it are deleted too.
 */
export function threadRemovals(change: TextChange, intent?: EditIntent): ThreadRemoval[] {
  if (!deletesComments(change.changes, change.before)) return [];
  const marks = criticMarksIn(change.after.toString());
  const sources = new Set(marks.map(({ source }) => source));
  const remaining = new Map(threadsOf(marks).threads.map((thread) => [thread.key, thread]));
  const joined = IndexedChanges.of(change.changes, false);
  const separate = IndexedChanges.of(change.changes);
  return threadsOf(criticMarksIn(change.before.toString())).threads.flatMap((thread) => {
    const removed = thread.comments.filter(({ source }) => !sources.has(source));
    if (removed.length === 0) return [];
    const rest = remaining.get(thread.key);
    const isPartial = rest !== undefined && (hasHighlight(rest) || !hasHighlight(thread));
    const isDecision =
      !isPartial && (intent === undefined ? !deletesAround(thread, change.before, joined) : intent === 'decide');
    return { thread, removed, isPartial, outcome: isDecision ? outcomeOf(thread, change, separate) : 'removed' };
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

const hasHighlight = ({ places }: CommentThread): boolean => places.some(({ tail }) => tail[0]?.type === 'end');

function deletesAround({ places }: CommentThread, before: Text, changes: IndexedChanges): boolean {
  return places.map(extentOf).some(([first, last]) =>
    changes.touching(first, last).some(({ from, to }) => {
      if (to <= first || last <= from) return false;
      const around = before.sliceString(Math.min(from, first), first) + before.sliceString(last, Math.max(to, last));
      return wordingOf(withoutCriticMarks(around)) !== '';
    }),
  );
}

type Extent = readonly [first: number, last: number];

/** Returns the range of a passage including its marks. */
const extentOf = ({ start, tail, from, to }: ThreadOccurrence): Extent => [start?.from ?? from, tail.at(-1)?.to ?? to];

function outcomeOf(thread: CommentThread, { before, after }: TextChange, changes: IndexedChanges): ThreadOutcome {
  const changedAmong = (extents: readonly Extent[]): string[] =>
    extents.flatMap(([first, last]) => {
      const was = withoutCriticMarks(before.sliceString(first, last));
      const is = withoutCriticMarks(after.sliceString(changes.mapPos(first, -1), changes.mapPos(last, 1)));
      return was === is ? [] : is;
    });
  const highlights = changedAmong(thread.places.map(extentOf));
  const rewording = readRewording(thread.comments[0]);
  if (rewording === null) return highlights.length === 0 ? 'resolved' : 'removed';
  if (haveWords(highlights, [rewording.after])) return 'accepted';

  // A suggestion can apply outside its highlight. Finding out where is slow, so the usual case is settled above.
  const places = suggestionOf(thread, { slice: (from, to) => before.sliceString(from, to) })?.changes ?? [];
  const passages = [...highlights, ...changedAmong(places.map(({ passage }) => [passage.from, passage.to]))];
  if (passages.length === 0) return 'rejected';
  // An insertion's neighbours may have changed, or have been accepted in the same edit.
  const newWords = places[0]?.insertion?.parts.map(({ text }) => text) ?? [rewording.after];
  return haveWords(passages, newWords) ? 'accepted' : 'removed';
}

/** Whether one of the passages contains all of `newWords`. */
const haveWords = (passages: readonly string[], newWords: readonly string[]): boolean =>
  passages.some((passage) => newWords.every((words) => wordingOf(passage).includes(wordingOf(words))));

/**
 * Strips whitespace and Markdown syntax for comparison, because accepting a suggestion may adjust them to preserve the
 * note's structure.
 */
const wordingOf = (markdown: string): string => markdown.replace(/<br>|\]\([^()]*\)|[\s\\|*_~=`#>[\]-]/g, '');
