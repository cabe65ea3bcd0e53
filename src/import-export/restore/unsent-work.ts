/** Returns the text in a backup that exists nowhere else to its owner, as recovered text. */
import { join } from 'node:path';
import { attachmentsIn } from '../../api/attachments/attachments.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { covers } from '../../notes/stamps/version-vector.ts';
import type { NoteId } from '../../notes/types.ts';
import type { RecoveredTextRecord } from '../../storage/recovered-text-store.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { eraserOf } from '../../notebook/catalog/bin-list.ts';
import { recoveredTextIdOf } from '../../notebook/editing/rejected-texts.ts';
import { restoreAttachments } from '../../lifecycle/cluster-bootstrap.ts';
import type { MemberParts } from '../../lifecycle/current-cluster.ts';
import type { OpenedBackup } from '../../lifecycle/open-backup.ts';
import { fileError } from '../../rpc/file-errors.ts';

/**
 * Returns the notes with unsent work whose text or title the cluster does not have. Any other difference is no loss: the
 * cluster has edited, deleted or erased that note since.
 */
export function unsentWorkIn(
  { unsent, committedAlone, description }: OpenedBackup,
  saved: NotesState,
  { id, parts }: Cluster,
): RecoveredTextRecord[] {
  const { clusterName, savedAtMs: atMs } = description;
  const stranded = id === description.clusterId ? strandedNotes(saved, parts.notes) : committedAlone;
  return [...new Set([...unsent, ...stranded])].flatMap((note): RecoveredTextRecord[] => {
    const own = saved.document(note);
    const present = parts.documents.local(note) ?? parts.notes.find(note);
    if (own === null) return [];
    const { title } = own;
    const presentTitle = present?.title ?? parts.notes.document(note)?.title;
    if (present?.text.eq(own.text) === true && presentTitle === title) return [];
    const text = own.text.toString();
    if ((title + text).trim() === '') return [];
    const erasedBy = eraserOf(parts, note) ?? undefined;
    return [{ id: recoveredTextIdOf(note, text), note, title, text, isWhole: true, clusterName, atMs, erasedBy }];
  });
}

/**
 * Returns the notes with committed changes that a recovery has left behind. In a group of two, one laptop commits alone
 * after the other has quit, so its work can count as sent without being anywhere else.
 */
function strandedNotes(saved: NotesState, present: NotesState): NoteId[] {
  if (saved.logWriter === present.logWriter) return [];
  return saved.texts().flatMap(({ note }) => {
    const seen = present.isPurged(note) ? present.tombstone(note).vector : (present.find(note)?.vector ?? null);
    return seen !== null && covers(seen, saved.find(note)?.vector ?? new Map()) ? [] : note;
  });
}

/** Recovered texts from a backup, and the attachments of theirs that it could not supply. */
export interface KeptTexts {
  readonly texts: readonly RecoveredTextRecord[];
  readonly absent: ReadonlySet<string>;
}

/** Stores texts from a backup with their attachments. Repeating it adds nothing. Throws ApiError. */
export async function keepAsRecoveredText(
  texts: readonly RecoveredTextRecord[],
  { file }: OpenedBackup,
  { directory, recoveredTextStore, events }: Pick<MemberParts, 'directory' | 'recoveredTextStore' | 'events'>,
): Promise<KeptTexts> {
  const attachments = new Set(texts.flatMap(({ text }) => attachmentsIn(text)));
  const absent = await restoreAttachments(
    file,
    attachments,
    join(directory.recoveredTextsPath, 'attachments'),
    directory,
  );
  try {
    for (const text of texts) await recoveredTextStore.put(text);
    return { texts, absent };
  } catch (error) {
    throw fileError(error, 'file-unwritable');
  } finally {
    events.updateStatus();
  }
}
