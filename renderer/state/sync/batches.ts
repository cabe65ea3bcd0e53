/** Packs the edits of an editor for `notes.push`. */
import type { ChangeSet } from '@codemirror/state';
import type { Change } from '../../../src/api/contract.ts';
import type { EditorEdit } from '../../editor/synchronization.ts';

const batchUpdates = 500;
/** In characters of JSON. Each takes up to three bytes, and a visitor's call may have 1 MiB. */
export const batchSize = 300_000;
/** The object of an update, its three keys and their values. */
const valuesOfUpdate = 7;

/**
 * Returns the first edits that fit into a batch, and at least one. An edit of comments is sent alone, because the member only looks at the
 * result of a batch: a host would refuse valid comments along with an invalid one, and a reply just before Resolve would go unrecorded.
 */
export function nextBatch(edits: readonly EditorEdit[]): readonly EditorEdit[] {
  if (edits[0]?.comments !== undefined) return edits.slice(0, 1);
  let size = 0;
  const end = edits.findIndex(({ changes, comments }, position) => {
    size += sizeInBatch(changes);
    return position > 0 && (comments !== undefined || position >= batchUpdates || size > batchSize);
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
