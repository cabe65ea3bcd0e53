import { join } from 'node:path';
import type { NotesState } from '../notes/state/state-machine.ts';
import type { DataDirectory } from '../storage/data-directory.ts';
import { bootstrapFromNotes } from '../lifecycle/cluster-bootstrap.ts';
import type { RecoveredTexts } from '../lifecycle/recovered-text/recovered-texts.ts';
import { notesIn, openBackup } from '../lifecycle/open-backup.ts';
import { saveBackup } from '../lifecycle/save-backup.ts';
import type { MemberRecord } from '../replica/disk/member-record.ts';
import { requireName } from '../rpc/names.ts';
import { withLocalChanges } from './local-backup.ts';
import { notesSource, type NotesSources } from './shared/notes-source.ts';

interface OwnClusterOptions extends NotesSources {
  readonly directory: DataDirectory;
  readonly record: MemberRecord;
  readonly recoveredTexts: RecoveredTexts;
}

const leaveTimeoutMs = 3_000;

/**
 * Replaces the cluster with a new one that contains everything the user sees. It gets a new ID, so it is not an epoch
 * of the old one. Returns the archived copy's folder.
 *
 * @throws ApiError
 */
export async function startFromLocalCopy(options: OwnClusterOptions, clusterName: string | undefined): Promise<string> {
  const { lifecycle, directory, record, recoveredTexts } = options;
  const cluster = lifecycle.requireNotes();
  const name = clusterName ?? cluster.name;
  requireName(name);
  const path = join(directory.path, 'own-copy.raftpad');
  try {
    const source = await withLocalChanges(await notesSource(options), cluster.parts);
    await saveBackup(source, path, record.file.name, directory);
    const { file } = await openBackup(path, directory);
    const notes = await notesIn(file, directory.clock);
    const foundBefore = new Set(recoveredTexts.list().map(({ id }) => id));
    const own = { clusterName: name, name: undefined, bootstrap: bootstrapFromNotes(notes, file, name) };
    const keptIn = await lifecycle.replace(own, { force: true, timeoutMs: leaveTimeoutMs });
    // Leaving has turned each draft into recovered text, but the new notes already contain it.
    for (const { id } of recoveredTexts.list()) {
      if (!foundBefore.has(id) && hasText(notes, await recoveredTexts.read(id))) await recoveredTexts.discard(id);
    }
    return keptIn;
  } finally {
    await directory.files.removeTree(path);
  }
}

function hasText(notes: NotesState, wanted: string): boolean {
  return notes.texts().some(({ text }) => text.length === wanted.length && text.toString() === wanted);
}
