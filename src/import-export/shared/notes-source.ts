import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { ArchivedCopies } from '../../lifecycle/copies/archived-copies.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { BackupSource } from '../../lifecycle/save-backup.ts';
import type { NoteId } from '../../notes/types.ts';
import { fullMembersOf, votersOf } from '../../raft/configuration.ts';

export interface NotesSources {
  readonly lifecycle: Lifecycle;
  readonly archivedCopies: ArchivedCopies;
}

/** Returns the notes of this laptop, or of an archived copy. Throws ApiError. */
export async function notesSource({ lifecycle, archivedCopies }: NotesSources, copy?: string): Promise<BackupSource> {
  if (copy !== undefined) return (await archivedCopies.notes(copy)).source();
  if (lifecycle.readOnly !== null) return lifecycle.readOnly.source();
  const cluster = lifecycle.requireCluster();
  const { documents, noteList } = cluster.parts;
  return {
    notes: cluster.parts.notes,
    attachments: cluster.parts.attachmentStore,
    capture: () => {
      const captured = cluster.capture();
      return captured === null ? null : { index: captured.metadata.index, state: captured.state };
    },
    cluster: { id: cluster.id, name: cluster.name, members: cluster.status().members.map(({ name }) => name) },
    // Other people's drafts are not in `waitingCount`, but are missing from the backup too.
    waiting: Math.max(documents.waitingCount(), noteList.lines(({ note }) => documents.isWaiting(note)).length),
    missing: null,
    committedAlone: committedAlone(cluster.parts),
  };
}

/** In a group of two, one laptop keeps the only vote after the other has quit, and its changes reach nobody. */
function committedAlone({ self, consensus, notes }: Pick<ClusterParts, 'self' | 'consensus' | 'notes'>): NoteId[] {
  const { configuration, configurationIndex } = consensus.status();
  const hasOnlyVote = votersOf(configuration).every((voter) => voter === self);
  if (!hasOnlyVote || fullMembersOf(configuration).length < 2) return [];
  return notes.texts().flatMap(({ note }) => ((notes.find(note)?.changedIndex ?? 0) > configurationIndex ? note : []));
}
