import { membersOf } from '../../raft/configuration.ts';
import type { Configuration } from '../../raft/types.ts';
import type { LocalNote } from './documents.ts';

/** Whether all of a note's uncommitted changes came from other laptops. A former member's copy does not count. */
export function isReceived({ waitingCount, changedBy }: LocalNote, configuration: Configuration): boolean {
  const hasAuthorLeft = changedBy !== null && !membersOf(configuration).some((member) => member === changedBy.editor);
  return waitingCount === 0 && !hasAuthorLeft;
}
