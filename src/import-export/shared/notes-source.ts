import type { ArchivedCopies } from '../../lifecycle/copies/archived-copies.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { BackupSource } from '../../lifecycle/save-backup.ts';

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
  };
}
