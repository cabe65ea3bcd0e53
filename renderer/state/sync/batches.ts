/** Packs the edits of an editor for `notes.push`. */
import type { ChangeSet } from '@codemirror/state';
import type { Change } from '../../../src/api/contract.ts';
import type { Edit } from '../../../src/notes/text/rebase.ts';

/** A batch stays far below the limits of `notes.push`. */
const batchUpdates = 500;
const batchSize = 500_000;

/** Returns the first edits that fit into a batch, and at least one. */
export function nextBatch(edits: readonly Edit[]): readonly Edit[] {
  let size = 0;
  const end = edits.findIndex(({ changes }, position) => {
    size += Math.max(0, changes.newLength - changes.length) + 16;
    return position > 0 && (position >= batchUpdates || size > batchSize);
  });
  return end === -1 ? edits : edits.slice(0, end);
}

/** CodeMirror declares no type for its JSON. */
export function toChange(changes: ChangeSet): Change {
  return changes.toJSON() as Change;
}
