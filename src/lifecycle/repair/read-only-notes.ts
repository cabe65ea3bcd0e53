import { join } from 'node:path';
import type { Damage, Phase } from '../../api/contract.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { makeDirectoryDurably } from '../../storage/files/durable-file.ts';
import type { MemberFile } from '../../storage/types.ts';
import { AttachmentStore, type HeldAttachments } from '../../notebook/attachments/attachment-store.ts';
import { notesIn, openBackup } from '../open-backup.ts';
import { type BackupSource, saveBackup } from '../save-backup.ts';
import type { DamageDiagnosis } from '../../replica/disk/diagnose-damage.ts';
import { bootstrapFromNotes, type ClusterBootstrap } from '../cluster-bootstrap.ts';
import { readNotes, type ReadableNotes } from '../../replica/disk/salvage-notes.ts';

/**
 * The readable notes of a damaged cluster without other members. They are the only copy, so this laptop neither changes the
 * files nor repairs them.
 */
export class ReadOnlyNotes {
  readonly #cluster: NonNullable<MemberFile['cluster']>;
  readonly #ownName: string;
  readonly #damage: Damage;
  readonly #readable: ReadableNotes;
  readonly #attachments: HeldAttachments;

  static async read(
    { damage, salvaged }: Extract<DamageDiagnosis, { type: 'alone' }>,
    directory: DataDirectory,
    { cluster, name }: MemberFile,
  ): Promise<ReadOnlyNotes> {
    if (cluster === null) throw new Error('no cluster to read');
    const attachmentStore = new AttachmentStore(directory.attachmentsPath, directory.files, directory.clock);
    const readable = await readNotes(directory.snapshotsPath, salvaged, Infinity, directory);
    return new ReadOnlyNotes(cluster, name, damage, readable, attachmentStore);
  }

  private constructor(
    cluster: NonNullable<MemberFile['cluster']>,
    ownName: string,
    damage: Damage,
    readable: ReadableNotes,
    attachments: HeldAttachments,
  ) {
    this.#cluster = cluster;
    this.#ownName = ownName;
    this.#damage = damage;
    this.#readable = readable;
    this.#attachments = attachments;
  }

  phase(): Extract<Phase, { type: 'read-only' }> {
    const { completeUpTo, reached } = this.#readable;
    return { type: 'read-only', clusterName: this.#clusterName, damage: this.#damage, completeUpTo, reached };
  }

  source(): BackupSource {
    const { notes, index, missing } = this.#readable;
    return {
      notes,
      attachments: this.#attachments,
      capture: () => ({ index, state: notes.capture() }),
      cluster: { id: this.#cluster.id, name: this.#clusterName, members: [this.#ownName] },
      waiting: 0,
      missing,
    };
  }

  /** Writes a backup of the notes into a new folder, which will also contain the damaged files. */
  async backUp(directory: DataDirectory, keptIn: string): Promise<void> {
    await makeDirectoryDurably(directory.damagedPath, directory.files);
    await makeDirectoryDurably(keptIn, directory.files);
    await saveBackup(this.source(), backupIn(keptIn), this.#ownName, directory);
  }

  get #clusterName(): string {
    return this.#readable.notes.clusterName() || this.#cluster.name;
  }
}

/** Starts a new cluster with the backup that `ReadOnlyNotes.backUp` has written. Throws ApiError. */
export async function bootstrapFromBackup(
  { keptIn, clusterName }: NonNullable<MemberFile['anew']>,
  directory: DataDirectory,
): Promise<ClusterBootstrap> {
  const { file } = await openBackup(backupIn(keptIn), directory);
  return bootstrapFromNotes(await notesIn(file, directory.clock), file, clusterName);
}

function backupIn(keptIn: string): string {
  return join(keptIn, 'readable.raftpad');
}
