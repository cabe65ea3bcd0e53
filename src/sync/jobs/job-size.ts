/** Decides from sizes alone which work is too large for the member's own thread, so that the choice is deterministic. */
import type { ChangeDesc, Text } from '@codemirror/state';
import type { Job } from './jobs.ts';

/** In characters. The slowest merge of this size, that of a sorted list, takes about 100 ms. */
const maxSize = 30_000;
/** A line costs the merge rules as much as this many characters. */
const lineSize = 20;
/** Text that is only read, rather than merged, is about this much cheaper. */
const readingSpeedup = 10;

export function isLargeJob(job: Job): boolean {
  switch (job.type) {
    case 'fit-by-position':
    case 'merge':
      return Math.max(sizeOf(job.theirs.text), sizeOf(job.own.text)) > maxSize;
    case 'merge-commands':
      return (
        Math.max(sizeOf(job.draft.text), job.committed ? sizeOf(job.committed.text) : 0) > readingSpeedup * maxSize
      );
    case 'review-rebase':
      return isLargeRebase(job.edits.base, job.edits.theirs, job.edits.own.changes);
  }
}

/** Whether it would take too long to ask the merge rules about two concurrent changes of `base`. */
export function isLargeRebase(base: Text, theirs: ChangeDesc, own: ChangeDesc): boolean {
  let size = sizeOf(base) / readingSpeedup;
  for (const changes of [theirs, own])
    changes.iterChangedRanges((from, to, newFrom, newTo) => {
      size += base.lineAt(to).to - base.lineAt(from).from + newTo - newFrom;
    });
  return size > maxSize;
}

function sizeOf({ length, lines }: Text): number {
  return length + lineSize * lines;
}
