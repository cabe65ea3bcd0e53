import { ChangeSet, type EditorState, type Text, type Transaction } from '@codemirror/state';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { combinedChanges, replaceUnconfirmed, syncProgressOf } from '../../editor/synchronization.ts';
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
    const [deleted, insert] = [synced.sliceString(from, to), inserted.toString()];
    if (deleted.endsWith(insert)) splices.push({ from, to: to - insert.length, insert: '' });
    else if (deleted.startsWith(insert)) splices.push({ from: from + insert.length, to, insert: '' });
    else splices.push({ from, to, insert });
  });
  const changes = ChangeSet.of(splices, synced.length);
  return replaceUnconfirmed(state, [{ changes, continues: unconfirmed[0]?.continues ?? false }]);
}
