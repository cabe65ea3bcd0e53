import { dirname } from 'node:path';
import { runInSlices } from '../../system/time-slices.ts';
import { copyPath, hasCopyOf, markPath } from '../../lifecycle/backup-format/backup-layout.ts';
import { readHeld } from '../../lifecycle/save-backup.ts';
import { UnreadableAttachmentsError } from './backup-failure.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import type { StorePruner } from './store-pruner.ts';

/** About this much is read back each day. A cloud drive may have to download it. */
const dailyCheckBytes = 32e6;
const sliceMs = 4;

interface WantedAttachment {
  readonly name: string;
  /** Names with the same content may share it. */
  readonly id: string;
  /** 0 if unknown. */
  readonly bytes: number;
}

/** Brings a store's attachments into line with those that one backup names. */
export class StoredAttachments {
  readonly #store: BackupStore;
  readonly #source: SubjectSource;
  readonly #pruner: StorePruner;
  readonly #wanted: WantedAttachment[] = [];
  readonly #wantedIds = new Set<string>();

  static async of(
    store: BackupStore,
    source: SubjectSource,
    pruner: StorePruner,
    names: ReadonlySet<string>,
  ): Promise<StoredAttachments> {
    const attachments = new StoredAttachments(store, source, pruner);
    await runInSlices(store.directory.clock, names.values(), sliceMs, {
      each: (name) => {
        const id = store.codec.idOf(name);
        attachments.#wanted.push({ name, id, bytes: source.sizeOf(name) });
        attachments.#wantedIds.add(id);
      },
    });
    return attachments;
  }

  private constructor(store: BackupStore, source: SubjectSource, pruner: StorePruner) {
    this.#store = store;
    this.#source = source;
    this.#pruner = pruner;
  }

  get names(): Set<string> {
    return new Set(this.#wanted.map(({ name }) => name));
  }

  /** Call this before writing the text, so that no backup ever names an attachment that is marked as unused. */
  async unmarkWanted(): Promise<void> {
    const shelved = [...(await this.#store.shelvedFiles())];
    const paths = shelved.flatMap(([id, { marks }]) => (this.#wantedIds.has(id) ? marks.map(({ path }) => path) : []));
    for (const path of paths) await this.#store.remove(path);
    await this.#store.syncFolders(paths.map(dirname));
  }

  /** Records that the backup with this counter was the first to do without the others. */
  async markOthers(counter: number): Promise<void> {
    const store = this.#store;
    const paths = [...(await store.shelvedFiles())].flatMap(([id, { marks }]) =>
      this.#wantedIds.has(id) || marks.length > 0 ? [] : markPath(id, counter),
    );
    for (const path of paths) await this.#pruner.withRoom(0, 0, () => store.touch(path));
    await store.syncFolders(paths.map(dirname));
  }

  /** Looks for damaged copies, which `save` replaces. It compares all sizes, and reads those whose turn is on this day. */
  async check(day: number): Promise<void> {
    const store = this.#store;
    const shelved = await store.shelvedFiles();
    const totalBytes = this.#wanted.reduce((sum, { bytes }) => sum + bytes, 0);
    // A power of two, so that no attachment's turn always falls on a weekend.
    const cycleDays = 2 ** Math.max(0, Math.ceil(Math.log2(totalBytes / dailyCheckBytes)));
    for (const { name, id, bytes } of this.#wanted) {
      if (!hasCopyOf(name, shelved.get(id))) continue;
      const hasTurn = (parseInt(id.slice(0, 6), 16) + day) % cycleDays === 0;
      const isGood = await (hasTurn ? store.isIntact(name) : store.isLongEnough(name, bytes)).catch(() => false);
      if (!isGood) store.damagedCopies.add(name);
      else if (hasTurn) store.damagedCopies.delete(name);
    }
  }

  /**
   * Writes those that the store lacks, smallest first.
   *
   * @param spareBytes how much room to leave on the drive
   * @throws UnreadableAttachmentsError once it has written all the others
   */
  async save(spareBytes: number): Promise<void> {
    const store = this.#store;
    const shelved = await store.shelvedFiles();
    const lacking = this.#wanted.filter(
      ({ name, id }) => !hasCopyOf(name, shelved.get(id)) || store.damagedCopies.has(name),
    );
    const changedShelves = new Set<string>();
    let unreadable = 0;
    for (const { name } of lacking.sort((a, b) => a.bytes - b.bytes)) {
      const content = await readHeld(this.#source.attachments, name).catch(() => 'damaged' as const);
      if (content === 'damaged') unreadable += 1;
      if (typeof content === 'string') continue;
      const path = copyPath(name, store.codec);
      await this.#pruner.withRoom(store.codec.storedBytes(content.length), spareBytes, () => store.put(path, content));
      store.damagedCopies.delete(name);
      changedShelves.add(dirname(path));
    }
    await store.syncFolders(changedShelves);
    // A cluster that has closed meanwhile no longer gave out its attachments.
    store.requireCurrent();
    if (unreadable > 0) throw new UnreadableAttachmentsError(unreadable);
  }
}
