import { dirname } from 'node:path';
import { runInSlices } from '../../system/time-slices.ts';
import { hashOf } from '../../notebook/attachments/identify-image.ts';
import { copyPath, markPath } from '../../lifecycle/backup-layout.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import { withRoom } from './retention.ts';

/** About this much is read back each day. A cloud drive may have to download it. */
const dailyCheckBytes = 32e6;
const sliceMs = 4;

interface WantedAttachment {
  readonly name: string;
  /** 0 if unknown. */
  readonly bytes: number;
}

/** Brings a store's attachments into line with those that one backup names. */
export class StoredAttachments {
  readonly #store: BackupStore;
  readonly #source: SubjectSource;
  /** By ID. */
  readonly #wanted = new Map<string, WantedAttachment>();

  static async of(store: BackupStore, source: SubjectSource, names: ReadonlySet<string>): Promise<StoredAttachments> {
    const attachments = new StoredAttachments(store, source);
    await runInSlices(store.directory.clock, names.values(), sliceMs, {
      each: (name) => attachments.#wanted.set(store.codec.idOf(name), { name, bytes: source.sizeOf(name) }),
    });
    return attachments;
  }

  private constructor(store: BackupStore, source: SubjectSource) {
    this.#store = store;
    this.#source = source;
  }

  /** Call this before writing the text, so that no backup ever names an attachment that is marked as unused. */
  async unmarkWanted(): Promise<void> {
    const shelved = [...(await this.#store.shelvedFiles())];
    const paths = shelved.flatMap(([id, { marks }]) => (this.#wanted.has(id) ? marks.map(({ path }) => path) : []));
    for (const path of paths) await this.#store.remove(path);
    await this.#store.syncFolders(paths.map(dirname));
  }

  /** Records that the backup with this counter was the first to do without the others. */
  async markOthers(counter: number): Promise<void> {
    const store = this.#store;
    const paths = [...(await store.shelvedFiles())].flatMap(([id, { marks }]) =>
      this.#wanted.has(id) || marks.length > 0 ? [] : markPath(id, counter),
    );
    for (const path of paths) await withRoom(store, 0, 0, () => store.touch(path));
    await store.syncFolders(paths.map(dirname));
  }

  /**
   * Writes those that the store lacks, smallest first.
   *
   * @param spareBytes how much room to leave on the drive
   * @param checkDay also replaces the damaged ones, of which it reads those whose turn is on that day
   */
  async save(spareBytes: number, checkDay: number | null): Promise<void> {
    const store = this.#store;
    const shelved = await store.shelvedFiles();
    const totalBytes = [...this.#wanted.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    // A power of two, so that no attachment's turn always falls on a weekend.
    const cycleDays = 2 ** Math.max(0, Math.ceil(Math.log2(totalBytes / dailyCheckBytes)));
    const changedShelves = new Set<string>();
    for (const [id, attachment] of [...this.#wanted].sort(([, a], [, b]) => a.bytes - b.bytes)) {
      if ((shelved.get(id)?.copies.length ?? 0) > 0) {
        if (checkDay === null) continue;
        const hasTurn = (parseInt(id.slice(0, 6), 16) + checkDay) % cycleDays === 0;
        if (await (hasTurn ? this.#isIntact(attachment) : this.#isLongEnough(attachment)).catch(() => false)) continue;
      }
      const content = await this.#source.attachments.read(attachment.name);
      if (content === null) continue;
      const path = copyPath(attachment.name, store.codec);
      await withRoom(store, store.codec.storedBytes(content.length), spareBytes, () => store.put(path, content));
      changedShelves.add(dirname(path));
    }
    await store.syncFolders(changedShelves);
    // A cluster that has closed meanwhile no longer gave out its attachments.
    store.requireCurrent();
  }

  async #isIntact({ name }: WantedAttachment): Promise<boolean> {
    return name.startsWith(await hashOf(await this.#store.read(copyPath(name, this.#store.codec))));
  }

  /** True if the file is only there under another name, as a placeholder is. */
  async #isLongEnough({ name, bytes }: WantedAttachment): Promise<boolean> {
    const { codec } = this.#store;
    return ((await this.#store.sizeOf(copyPath(name, codec))) ?? Infinity) >= codec.storedBytes(bytes);
  }
}
