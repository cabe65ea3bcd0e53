import { ChangeSet, type EditorState, type Text, type Transaction } from '@codemirror/state';
import type { Splice } from '../../src/notes/text/splices.ts';
import { combinedChanges, replaceUnconfirmed, syncProgressOf } from '../editor/synchronization.ts';
import { nextBatch } from './batches.ts';

/**
 * Combines the unconfirmed edits so that text which a repair has put back is no longer deleted. Otherwise the editor
 * would hold a copy, which misses later changes to the original. The member, whose text is `synced`, must have none of
 * these edits. Returns null if they must be sent separately.
 */
export function withdrawDeletions(state: EditorState, synced: Text): Transaction | null {
  const { unconfirmed } = syncProgressOf(state);
  if (nextBatch(unconfirmed).length < unconfirmed.length) return null;
  const local = combinedChanges(unconfirmed);
  const splices: Splice[] = [];
  local.iterChanges((from, to, _fromB, _toB, inserted) => {
    splices.push(withoutReinsertion({ from, to, insert: inserted.toString() }, synced));
  });
  const changes = ChangeSet.of(splices, synced.length);
  return replaceUnconfirmed(state, [{ changes, continues: unconfirmed[0]?.continues ?? false }]);
}

/** Narrows a replacement if the longer of its two texts ends or starts with the shorter one. */
function withoutReinsertion({ from, to, insert }: Splice, text: Text): Splice {
  const deleted = text.sliceString(from, to);
  const [shorter, longer] = insert.length < deleted.length ? [insert, deleted] : [deleted, insert];
  const { length } = shorter;
  if (longer.endsWith(shorter)) return { from, to: to - length, insert: insert.slice(0, insert.length - length) };
  if (longer.startsWith(shorter)) return { from: from + length, to, insert: insert.slice(length) };
  return { from, to, insert };
}
