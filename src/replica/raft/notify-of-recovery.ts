import type { NotesState } from '../../notes/state/state-machine.ts';
import type { ConfigurationEntry } from '../../raft/types.ts';

/** Notifies the state machine if a committed entry starts a new epoch. */
export function notifyOfRecovery(notes: NotesState, { index, term, changes }: ConfigurationEntry): void {
  for (const { type, member } of changes) if (type === 'recover') notes.beginEpoch({ index, member }, term);
}
