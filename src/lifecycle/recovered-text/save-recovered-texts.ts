import { attachmentsIn } from '../../api/attachments/attachments.ts';
import { linkAttachments } from '../../replica/disk/link-attachments.ts';
import type { RecoveredTextRecord } from '../../storage/recovered-text-store.ts';
import { findTexts } from './find-texts.ts';
import type { MemberParts } from '../current-cluster.ts';
import { archivedUnsent, asRecoveredTexts } from '../unsent-file.ts';

type RecoveredTextParts = Pick<MemberParts, 'directory' | 'recoveredTextStore' | 'events'>;

/**
 * Saves the unsent text in the archive `keptIn` as recovered text, for the user to review.
 *
 * @param appliedIndex the last entry that the archived notes contained, if known
 */
export async function saveRecoveredTexts(
  parts: RecoveredTextParts,
  keptIn: string,
  clusterName: string,
  appliedIndex?: number,
): Promise<void> {
  const options = { clusterName, nowMs: parts.directory.clock.dateMs(), appliedIndex };
  await storeRecoveredTexts(parts, keptIn, await findTexts(keptIn, parts.directory, options));
  await saveUnsentInput(parts, keptIn, clusterName);
}

/** Saves the unsent comments and titles in the archive `keptIn` as recovered text. */
export async function saveUnsentInput(parts: RecoveredTextParts, keptIn: string, clusterName: string): Promise<void> {
  const { directory } = parts;
  const origin = { clusterName, atMs: directory.clock.dateMs() };
  await storeRecoveredTexts(parts, keptIn, asRecoveredTexts(await archivedUnsent(keptIn, directory), origin));
}

/** Saves texts with their attachments from `keptIn`. Returns the number of saved texts. */
export async function storeRecoveredTexts(
  { directory, recoveredTextStore, events }: RecoveredTextParts,
  keptIn: string,
  texts: readonly RecoveredTextRecord[],
): Promise<number> {
  const images = new Set<string>();
  for (const text of texts) {
    for (const name of attachmentsIn(text.text)) images.add(name);
    await recoveredTextStore.put(text);
  }
  await linkAttachments(directory.files, keptIn, directory.recoveredTextsPath, images);
  events.updateStatus();
  return texts.length;
}
