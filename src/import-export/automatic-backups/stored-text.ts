import { encodeAutomaticBackup } from '../../lifecycle/backup-format/backup-file.ts';
import { changesSince } from '../../storage/snapshot/snapshot-changes.ts';
import { interruptible } from '../../consensus/snapshot-format.ts';
import { storedFile, localDay, type StoredFile } from '../../lifecycle/backup-format/backup-layout.ts';
import { encodeMetadata, type AutomaticOrigin } from '../../lifecycle/backup-format/backup-metadata.ts';
import { readPart } from '../../lifecycle/backup-format/backup-part.ts';
import { joinData } from '../../lifecycle/backup-format/backup-records.ts';
import { baseData, openBackup } from '../../lifecycle/open-backup.ts';
import type { CapturedBackup } from '../../lifecycle/save-backup.ts';
import type { BackupStore } from './backup-store.ts';
import type { StorePruner } from './store-pruner.ts';

/** The latest file with all the text. */
interface Base {
  readonly file: StoredFile;
  readonly bytes: number;
  /** Once the changes add up to the size of the text, writing all of it again is cheaper. */
  bytesSince: number;
}

/** Writes a store's dated files. Days share no text, and a backup needs at most two files, so damage never spreads far. */
export class StoredText {
  readonly #store: BackupStore;
  #base: Base | null = null;

  constructor(store: BackupStore) {
    this.#store = store;
  }

  /** The size of the last file with all the text, or 0 if none has been written since startup. */
  get bytes(): number {
    return this.#base?.bytes ?? 0;
  }

  /** Resolves once the file is durable and has been read back. */
  async save(backup: CapturedBackup, origin: AutomaticOrigin, pruner: StorePruner): Promise<StoredFile> {
    const store = this.#store;
    const { clock, compression } = store.directory;
    const day = localDay(backup.metadata.savedAtMs);
    const earlier = await this.#baseDataOn(day);
    const base = earlier && this.#base;
    const file = storedFile(day, origin.counter, base?.file.counter);
    const data = joinData(backup.records(), backup.state());
    const content = await encodeAutomaticBackup(
      backup.index,
      encodeMetadata({ ...backup.metadata, automatic: { ...origin, base: file.base } }),
      interruptible(clock, earlier === null ? data : changesSince(earlier, data)),
      compression,
    );
    const bytes = store.codec.storedBytes(content.length);
    const readBack = async (written: string): Promise<void> =>
      void (await readPart(store.at(written), store.directory));
    await pruner.withRoom(bytes, 0, () => store.put(file.name, content, readBack));
    await store.syncFolders(['.']);
    if (base === null) this.#base = { file, bytes, bytesSince: 0 };
    else base.bytesSince += bytes;
    return file;
  }

  /** @param depth `name` reads nothing, so that a cloud drive downloads nothing */
  async has(name: string, depth: 'name' | 'content'): Promise<boolean> {
    const store = this.#store;
    if (depth === 'name') return (await store.datedFiles()).some((file) => file.name === name);
    return await openBackup(store.at(name), store.directory).then(
      () => true,
      () => false,
    );
  }

  /** Returns null if all the text must be written. The base is read as a restore would, so changes never build on a bad one. */
  async #baseDataOn(day: number): Promise<Buffer | null> {
    const base = this.#base;
    const store = this.#store;
    if (base?.file.day !== day || base.bytesSince >= base.bytes) return null;
    return await baseData(store.at(base.file.name), base.file.counter, store.directory).catch(() => null);
  }
}
