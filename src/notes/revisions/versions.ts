import type { ChangeSet, Text } from '@codemirror/state';
import { SnapshotError } from '../encoding/snapshot-error.ts';
import { applyChanges } from '../text/apply-changes.ts';
import type { EditorId } from '../types.ts';
import { reverseChangesOf } from './deletions.ts';
import { readRevision } from './revision-record.ts';
import type { Revision } from './revision-record.ts';
import type { Revisions } from './revisions.ts';

/** A note with all its versions, at one moment. Later commands do not affect it. */
export interface VersionHistory {
  readonly text: Text;
  /** Keeps its identity until the text or a revision changes. The exception is the shared `Revisions.none`. */
  readonly revisions: Revisions;
  /** Ordered by editor index. */
  readonly editors: readonly EditorId[];
}

/** A revision, with the text before and after it. */
export interface RevisionStep {
  readonly revision: Revision;
  readonly after: Text;
  readonly before: Text;
  /** The change that turns `after` back into `before`. */
  readonly back: ChangeSet;
}

/** Yields the revisions of a note, newest first. The texts share their unchanged lines, so a step takes microseconds. */
export function* walkRevisions({ text, revisions }: VersionHistory): Generator<RevisionStep> {
  let after = text;
  for (const record of revisions.newestFirst(text)) {
    const revision = validRevision(record, after);
    if (revision === null) return;
    const back = reverseChangesOf(revision, after);
    const before = applyChanges(back, after);
    yield { revision, after, before, back };
    after = before;
  }
}

/** A part of a version's text. */
export interface VersionPassage {
  readonly text: string;
  /** True if the version continues after it, so that its last word may be incomplete. */
  readonly isCut: boolean;
}

/**
 * Yields the passages where earlier versions differ from later ones. Any substring of any version, up to `length` code
 * units long, occurs in one of them or in the current text, even if it was deleted over several revisions.
 */
export function* earlierPassages(past: VersionHistory, length: number): Generator<VersionPassage> {
  for (const { before, back } of walkRevisions(past)) {
    const passages: VersionPassage[] = [];
    back.iterChangedRanges((_fromA, _toA, from, to) => {
      const end = to + length;
      passages.push({ text: before.sliceString(Math.max(0, from - length), end), isCut: end < before.length });
    });
    yield* passages;
  }
}

/**
 * Decodes a record, or returns null if it is invalid, which cuts the history off there. Only a forged snapshot can
 * contain such a record.
 */
function validRevision(record: Uint8Array, after: Text): Revision | null {
  try {
    return readRevision(record, after.length);
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}
