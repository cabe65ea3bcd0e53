/** Packs the edits of an editor for `notes.push`. */
import type { ChangeSet } from '@codemirror/state';
import type { Change } from '../../../src/api/contract.ts';
import type { Edit } from '../../../src/notes/text/rebase.ts';

const batchUpdates = 500;
/** In characters of JSON. Each takes up to three bytes, and a visitor's call may have 1 MiB. */
export const batchSize = 300_000;
/** The object of an update, its three keys and their values. */
const valuesOfUpdate = 7;

/** Returns the first edits that fit into a batch, and at least one. */
export function nextBatch(edits: readonly Edit[]): readonly Edit[] {
  let size = 0;
  const end = edits.findIndex(({ changes }, position) => {
    size += sizeInBatch(changes);
    return position > 0 && (position >= batchUpdates || size > batchSize);
  });
  return end === -1 ? edits : edits.slice(0, end);
}

/** Each JSON value counts extra, because a visitor's call may have only 20,000. Each inserted line is one. */
export function sizeInBatch(changes: ChangeSet): number {
  const parts = toChange(changes);
  const values = valuesOfUpdate + parts.length + parts.flat().length;
  return JSON.stringify(parts).length + 16 * values;
}

/** CodeMirror declares no type for its JSON. */
export function toChange(changes: ChangeSet): Change {
  return changes.toJSON() as Change;
}
