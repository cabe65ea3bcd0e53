import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { attachmentsIn } from '../../api/attachments/attachments.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { exists, listIfPresent, removeDurably } from '../../storage/archive.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import { isOutboxIntact, openOutbox } from '../../storage/edit-outbox.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import { openSnapshotStore, snapshotFileName } from '../../storage/snapshot/snapshot-store.ts';
import { noteOfKey } from '../../sync/session/outbox-records.ts';
import { collectReferences, referencesInHistory } from '../../notebook/attachments/references.ts';
import { lastPurgedNote, PurgeRecord } from '../../replica/disk/purge-record.ts';
import { encodeSnapshotMetadata, interruptible } from '../../consensus/snapshot-format.ts';
import { readCommand } from '../../replica/raft/command-codec.ts';
import { readArchiveFiles, readErasures, saveErasures } from './archive-contents.ts';
import type { ArchiveContents, ArchivePlace } from './archive-contents.ts';

/**
 * Removes erased notes from an archive, and keeps everything else. The notes are first recorded in `erased.json`, which
 * hides them. A snapshot without them then replaces the log and the other snapshots. That would destroy the unreadable
 * parts of a damaged archive, so its files stay as they are.
 *
 * Safe to repeat after a crash. Throws disk errors.
 *
 * @param purged all notes that the archive's group has erased
 */
export async function eraseInArchive(
  place: ArchivePlace,
  purged: readonly NoteId[],
  ports: StoragePorts,
): Promise<void> {
  const { keptIn, notesIn } = place;
  const { files } = ports;
  const applied = createHash('sha256').update(purged.join()).digest('hex');
  let erasures = await readErasures(keptIn, files);
  if (erasures.applied === applied) return;

  const contents = await readArchiveFiles(place, erasures, ports);
  const present = await notesInFiles(contents, notesIn, erasures.isCompacted, files);
  const erased = new Set([...erasures.notes, ...purged.filter((note) => present.has(note))]);
  erasures = { ...erasures, notes: [...erased] };
  const isIntact = notesIn === keptIn && contents.readable.missing.length === 0;
  // An earlier attempt may have stopped halfway, unless it has recorded its completion.
  const isDue = erasures.notes.some((note) => present.has(note)) || (erasures.applied === '' && erased.size > 0);
  if (isIntact && isDue) {
    await saveErasures(keptIn, { ...erasures, applied: '' }, files);
    await removeAttachments(keptIn, contents, erased, ports);
    await removeFromOutbox(join(keptIn, 'outbox'), erased, ports);
    const snapshot = await writeSnapshot(keptIn, contents, erased, ports);
    erasures = { ...erasures, isCompacted: true };
    await saveErasures(keptIn, { ...erasures, applied: '' }, files);
    await removeAllBut(snapshot, keptIn, files);
  }
  await saveErasures(keptIn, { ...erasures, applied }, files);
}

/** Returns the notes of which the files may contain some text. */
async function notesInFiles(
  { log, readable, outbox }: ArchiveContents,
  notesIn: string,
  isCompacted: boolean,
  files: FileLayer,
): Promise<Set<NoteId>> {
  const { notes } = readable;
  const logged = log.entries.flatMap((entry) => {
    const command = entry.kind === 'command' ? readCommand(entry.payload, notes.featureLevel) : null;
    return command !== null && 'note' in command ? command.note : [];
  });
  // The laptop may have left in the middle of a purge.
  const record = await PurgeRecord.open({ snapshotsPath: join(notesIn, 'snapshots'), files }, notes);
  const unpurged = isCompacted || record.note === lastPurgedNote(notes) ? [] : notes.purgedNotes();
  return new Set([...allNotesOf(notes), ...[...outbox.keys()].map(noteOfKey), ...logged, ...unpurged]);
}

const allNotesOf = (notes: NotesState): NoteId[] => [...notes.notes(), ...notes.deletedNotes()].map(({ note }) => note);

/** Removes the attachments that only erased notes refer to. */
async function removeAttachments(
  keptIn: string,
  { readable: { notes }, outbox }: ArchiveContents,
  erased: ReadonlySet<NoteId>,
  { clock, files }: StoragePorts,
): Promise<void> {
  const usedBy = async (isChosen: (note: NoteId) => boolean): Promise<Set<string>> => {
    const chosen = allNotesOf(notes).flatMap((note) => (isChosen(note) ? { note } : []));
    const unsent = [...outbox].flatMap(([key, value]) =>
      isChosen(noteOfKey(key)) ? attachmentsIn(Buffer.from(value).toString()) : [],
    );
    return new Set([...(await collectReferences(clock, referencesInHistory(notes, chosen))), ...unsent]);
  };
  const folder = join(keptIn, 'attachments');
  const ofErased = await usedBy((note) => erased.has(note));
  const candidates = (await listIfPresent(folder, files)).filter((name) => ofErased.has(name));
  if (candidates.length === 0) return;
  const needed = await usedBy((note) => !erased.has(note));
  await removeDurably(
    folder,
    candidates.filter((name) => !needed.has(name)),
    files,
  );
}

async function removeFromOutbox(path: string, erased: ReadonlySet<NoteId>, { clock, files }: StoragePorts) {
  if (!(await exists(join(path, 'journal'), files)) || !(await isOutboxIntact(path, files))) return;
  // Closing rejects the writes that would otherwise wait for disk space.
  await using outbox = await openOutbox(path, {
    clock,
    files,
    onSpace: () => void outbox.close().catch(() => undefined),
  });
  const keys = [...outbox.entries().keys()].filter((key) => erased.has(noteOfKey(key)));
  await Promise.all(keys.map((key) => outbox.delete(key)));
  await outbox.rewrite();
}

/** Returns the name of the new file, once it has been read back. */
async function writeSnapshot(
  keptIn: string,
  { readable: { notes, metadata } }: ArchiveContents,
  erased: ReadonlySet<NoteId>,
  ports: StoragePorts,
): Promise<string> {
  if (metadata === null) throw new Error('the archive has no entries');
  notes.discard(erased);
  const { files, compression, clock } = ports;
  const snapshotsPath = join(keptIn, 'snapshots');
  const { store } = await openSnapshotStore(snapshotsPath, { files, compression, keep: Infinity });
  const chunks = interruptible(clock, notes.capture().redacted(erased).chunks());
  await store.write(metadata, encodeSnapshotMetadata(metadata), chunks);
  const place = { keptIn, notesIn: keptIn, appliedIndex: metadata.index };
  const { readable } = await readArchiveFiles(place, { isCompacted: true }, ports);
  if (readable.index !== metadata.index || readable.missing.length > 0)
    throw new Error('the new snapshot is unreadable');
  return snapshotFileName(metadata);
}

/** Removes the log, the other snapshots and the merge bases. */
async function removeAllBut(snapshot: string, keptIn: string, files: FileLayer): Promise<void> {
  const snapshotsPath = join(keptIn, 'snapshots');
  const others = (await files.list(snapshotsPath)).filter((name) => name !== snapshot);
  await removeDurably(snapshotsPath, others, files);
  await removeDurably(keptIn, ['log'], files);
}
