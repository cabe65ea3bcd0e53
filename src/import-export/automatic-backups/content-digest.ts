import { createHash } from 'node:crypto';
import type { Clock } from '../../system/clock.ts';
import type { AttachmentStore } from '../../notebook/attachments/attachment-store.ts';
import { collectReferences, referencesInTexts } from '../../notebook/attachments/references.ts';
import { lastPurgedNote } from '../../replica/disk/purge-record.ts';
import { interruptible } from '../../replica/disk/restore-state.ts';
import type { BackupSource } from '../../lifecycle/save-backup.ts';

/**
 * Hashes what a backup of `source` would contain. The log index cannot stand in for this: it grows with every restart
 * and election, but not with unsent work or a file that arrives late.
 */
export async function contentDigest(
  source: BackupSource,
  attachmentStore: Pick<AttachmentStore, 'get' | 'load'>,
  clock: Clock,
): Promise<string> {
  // Backups have no bin, but an erasure must still start replacing the older ones that have the note.
  const hash = createHash('sha256').update(lastPurgedNote(source.notes));
  for await (const chunk of interruptible(clock, source.capture()?.state.forBackup().chunks() ?? []))
    hash.update(chunk);
  await attachmentStore.load();
  for (const name of await collectReferences(clock, referencesInTexts(source.notes)))
    if (attachmentStore.get(name) === undefined) hash.update(name);
  return hash.digest('hex');
}
