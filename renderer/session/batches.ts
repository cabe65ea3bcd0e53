/** Batches an editor's edits for `notes.push`. */
import type { ChangeSet } from '@codemirror/state';
import type { Change } from '../../src/api/contract.ts';
import type { EditorEdit } from '../editor/synchronization.ts';

const batchUpdates = 500;
/** In JSON characters. Each takes up to three bytes, and a visitor's calls are limited to 1 MiB. */
export const batchSize = 300_000;
/** The JSON values in an update: the object, its three keys and their values. */
const valuesOfUpdate = 7;

/**
 * Returns as many edits as fit in a batch, and at least one. Comment edits are sent alone, because the member only
 * inspects a batch's end result: a host would reject valid comments along with an invalid one, and a reply just before
 * Resolve would go unrecorded.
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

/** Adds a cost per JSON value, because a visitor's calls are limited to 20,000 values, and each inserted line is one. */
export function sizeInBatch(changes: ChangeSet): number {
  const parts = toChange(changes);
  const values = valuesOfUpdate + parts.length + parts.flat().length;
  return JSON.stringify(parts).length + 16 * values;
}

/** CodeMirror declares no type for its JSON. */
export function toChange(changes: ChangeSet): Change {
  return changes.toJSON() as Change;
}
