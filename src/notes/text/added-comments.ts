// The state machine depends on this file from feature level 7 on, so changing its results requires a new level.
import type { ChangeSet } from '@codemirror/state';
import { mayHaveCriticMarks, passageEnd, signaturePattern } from './critic-marks.ts';
import type { TextRange } from './text-range.ts';

const anySignature = new RegExp(signaturePattern, 'g');
const passageMark = /\{==|==\}/g;

/** Returns true if `changes` inserts a comment mark in or directly beside one of the ordered ranges. */
export function addsCommentIn(changes: ChangeSet, ranges: readonly Readonly<Record<'from' | 'to', number>>[]): boolean {
  if (ranges.length === 0) return false;
  let next = 0;
  let adds = false;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    while ((ranges[next]?.to ?? Infinity) < from) next += 1;
    adds ||= (ranges[next]?.from ?? Infinity) <= to && mayHaveCriticMarks(inserted.toString());
  });
  return adds;
}

/** Returns the signatures of the comments that `changes` inserts. Unsigned comments can be identical by chance. */
export function addedComments(changes: ChangeSet): ReadonlySet<string> {
  const comments = new Set<string>();
  changes.iterChanges((_fromA, _toA, _fromB, _toB, inserted) => {
    for (const [signature] of inserted.toString().matchAll(anySignature)) comments.add(signature);
  });
  return comments;
}

/** Whether `changes` inserts one of these comments too, as when two people reopen the same thread. */
export function repeatsComment(changes: ChangeSet, comments: ReadonlySet<string>): boolean {
  return comments.size > 0 && [...addedComments(changes)].some((comment) => comments.has(comment));
}

/**
 * Whether `other` adds a comment mark within a passage that `changes` starts a thread on. After a rebase, each passage's
 * end could pair with the other's start.
 */
export function overlapsNewThread(changes: ChangeSet, other: ChangeSet): boolean {
  const passages: TextRange[] = [];
  const starts: number[] = [];
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    for (const [mark] of inserted.toString().matchAll(passageMark)) {
      if (mark === passageEnd) passages.push({ from: starts.pop() ?? from, to });
      else starts.push(from);
    }
  });
  return addsCommentIn(
    other,
    passages.filter(({ from, to }) => from < to).sort((a, b) => a.from - b.from),
  );
}
