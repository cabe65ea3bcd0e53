/** Gives a cluster the attachments that only a backup's folder has, and names those that are nowhere. */
import type { UnsuppliedAttachments } from '../../api/import-export/backups.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { isHiddenInBin } from '../../notebook/catalog/bin-list.ts';
import { supplyAttachments } from '../../lifecycle/cluster-bootstrap.ts';
import { nameMissing } from '../../lifecycle/describe-backup.ts';
import type { BackupContents } from '../../lifecycle/open-backup.ts';
import { attachmentsUsedBy } from '../../lifecycle/save-backup.ts';
import type { KeptTexts } from './unsent-work.ts';

/**
 * Supplies what the cluster's notes name. A link can reach the others before its file does, so this covers committed
 * text too. An attachment that the backup never knew is not missing: a colleague has added it since.
 *
 * @param saved the notes of the backup
 * @throws ApiError
 */
export async function supplyGroup(
  cluster: Cluster,
  file: BackupContents,
  saved: NotesState,
  texts: KeptTexts,
): Promise<UnsuppliedAttachments> {
  const { parts } = cluster;
  const lacking = await supplyAttachments(file, await usedBy(parts.notes, cluster), parts.attachmentStore);
  const known = lacking.size === 0 ? lacking : await usedBy(saved, cluster);
  return await name(
    [...lacking].filter((each) => known.has(each)),
    cluster,
    texts,
  );
}

/** Names what a cluster lacks that has just been created from a backup. */
export async function missingIn(cluster: Cluster, texts: KeptTexts): Promise<UnsuppliedAttachments> {
  const { notes, attachmentStore } = cluster.parts;
  await attachmentStore.load();
  const lacking = [...(await usedBy(notes, cluster))].filter((each) => attachmentStore.get(each) === undefined);
  return await name(lacking, cluster, texts);
}

function usedBy(notes: NotesState, { parts }: Cluster): Promise<Set<string>> {
  return attachmentsUsedBy({ notes, keepsInBin: () => true }, parts);
}

function name(
  lacking: readonly string[],
  { parts }: Cluster,
  { texts, absent }: KeptTexts,
): Promise<UnsuppliedAttachments> {
  const { notes, attachmentStore, clock } = parts;
  const only = [...notes.texts(), ...notes.deletedNotes().filter(({ note }) => !isHiddenInBin(parts, note))];
  const nowhere = new Set([...lacking, ...absent].filter((each) => attachmentStore.get(each) === undefined));
  return nameMissing(nowhere, { notes, only, recoveredTexts: texts }, clock);
}
