import { attachmentsIn } from '../../../api/attachments/attachments.ts';
import { shareAttachments } from '../../disk/share-attachments.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { findTexts } from './find-texts.ts';
import type { MemberParts } from '../current-cluster.ts';

/**
 * Saves the texts that exist only in the archived files in `keptIn`, so that the person can decide about them. Returns their
 * number.
 *
 * @param present the cluster that may contain the same texts. Null: this laptop is in no cluster
 * @param appliedIndex the last entry that the kept notes contained, if known
 */
export async function saveFoundTexts(
  { directory, foundTextStore, events }: Pick<MemberParts, 'directory' | 'foundTextStore' | 'events'>,
  keptIn: string,
  clusterName: string,
  present: Cluster | null,
  appliedIndex?: number,
): Promise<number> {
  const notes = present === null ? null : { notes: present.parts.notes, facts: present.parts.recovery.facts() };
  let count = 0;
  const images = new Set<string>();
  const options = { clusterName, nowMs: Date.now(), files: directory.files, appliedIndex };
  for (const text of await findTexts(keptIn, notes, options)) {
    for (const name of attachmentsIn(text.text)) images.add(name);
    if (await foundTextStore.put(text)) count += 1;
    else console.error(`raftpad: too many texts exist only on this laptop. The others are in ${keptIn}.`);
  }
  await shareAttachments(keptIn, directory.foundPath, images);
  events.updateStatus();
  return count;
}
