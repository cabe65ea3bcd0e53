import type { NotesState } from '../../notes/state/state-machine.ts';
import type { ConfigurationEntry } from '../../raft/types.ts';

/** Tells the notes if a committed entry begins an epoch. */
export function noteRecovery(notes: NotesState, { index, term, changes }: ConfigurationEntry): void {
  for (const { type, member } of changes) if (type === 'recover') notes.beginEpoch({ index, member }, term);
}
