/**
 * The computations whose cost grows with a note. Each is a pure function of plain data, so it gives the same result in a
 * worker thread, in the member's own thread and in virtual time.
 */
import type { CheckedMerge } from '../../merge/gate/gate.ts';
import { positionMerger } from '../../merge/merge-by-position.ts';
import { mergeNotes } from '../../merge/merge-notes.ts';
import type { Review } from '../../merge/warnings/review.ts';
import { reviewRebase, type RebasedEdits, type ReviewContext } from '../../merge/review-rebase.ts';
import type { EditRef } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { firstStamp, type Stamp } from '../../notes/stamps/version-vector.ts';
import { mergeCommands, type MergeOptions } from '../../notes/state/merge-commands.ts';
import type { MergeCommand } from '../../notes/state/staged-merges.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';

export interface MergeSides {
  readonly theirs: StampedNote;
  readonly own: StampedNote;
  /** See `commonText`. */
  readonly arrived: readonly EditRef[];
}

export type Job =
  | ({ readonly type: 'fit-by-position' } & MergeSides)
  | ({
      readonly type: 'merge';
      readonly stamp: Stamp;
      /** The authors' names, for conflicts. */
      readonly names: ReadonlyMap<EditorId, string | null>;
      /** Returns the lines that were recently deleted from the committed note. Most merges never need them. */
      readonly deletedLines: () => ReadonlySet<string>;
    } & MergeSides)
  | ({
      readonly type: 'merge-commands';
      readonly note: NoteId;
      readonly draft: StampedNote;
      readonly committed: StampedNote | null;
    } & MergeOptions)
  | ({ readonly type: 'review-rebase'; readonly edits: RebasedEdits } & ReviewContext);

interface JobResults {
  readonly 'fit-by-position': boolean;
  readonly merge: CheckedMerge;
  readonly 'merge-commands': readonly MergeCommand[];
  /** The caller stamps the warnings, because the note may have changed by then. */
  readonly 'review-rebase': Review | null;
}

export type JobResult<Given extends Job = Job> = JobResults[Given['type']];

/** @param localTime see `VersionAuthor.time` */
export function performJob<Given extends Job>(job: Given, localTime: (atMs: number) => string): JobResult<Given>;
export function performJob(job: Job, localTime: (atMs: number) => string): JobResult {
  switch (job.type) {
    case 'fit-by-position':
      return positionMerger(job.theirs, job.own, job.arrived) !== null;
    case 'merge': {
      let deleted: ReadonlySet<string> | undefined;
      return mergeNotes(job.theirs, job.own, {
        nextStamp: () => job.stamp,
        sign: ({ editor, atMs }) => ({ name: job.names.get(editor) ?? '?', time: localTime(atMs) }),
        wasDeleted: (line) => (deleted ??= job.deletedLines()).has(line),
        arrived: job.arrived,
      });
    }
    case 'merge-commands':
      return mergeCommands(job.note, job.draft, job.committed, job);
    case 'review-rebase':
      return reviewRebase(job.edits, job, () => firstStamp);
  }
}
