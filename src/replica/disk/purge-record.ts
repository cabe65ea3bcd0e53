import { join } from 'node:path';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { writeFileDurably } from '../../storage/files/durable-file.ts';
import { readWholeFile, type FileLayer } from '../../storage/files/file-layer.ts';

/** Returns the ID of the last note that was deleted permanently, or '' if there is none. */
export function lastPurgedNote(notes: Pick<NotesState, 'purgedNotes'>): string {
  return notes.purgedNotes().at(-1) ?? '';
}

/** Remembers the `lastPurgedNote` of the last completed purge. The file is in `snapshots/`, so it is archived with its cluster. */
export class PurgeRecord {
  readonly #path: string;
  readonly #files: FileLayer;
  #note: string;

  /** @param restored the state of the newest snapshot */
  static async open(
    { snapshotsPath, files }: Pick<DataDirectory, 'snapshotsPath' | 'files'>,
    restored: NotesState,
  ): Promise<PurgeRecord> {
    const path = join(snapshotsPath, 'purged');
    // A completed purge leaves a snapshot that names the note. An unreadable record only causes one more purge.
    const bytes = lastPurgedNote(restored) === '' ? null : await readWholeFile(path, files).catch(() => null);
    return new PurgeRecord(path, files, bytes === null ? '' : Buffer.from(bytes).toString());
  }

  private constructor(path: string, files: FileLayer, note: string) {
    this.#path = path;
    this.#files = files;
    this.#note = note;
  }

  get note(): string {
    return this.#note;
  }

  async save(note: string): Promise<void> {
    await writeFileDurably(this.#path, Buffer.from(note), this.#files);
    this.#note = note;
  }
}
