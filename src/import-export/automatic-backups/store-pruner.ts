import { invariant } from '../../raft/invariant.ts';
import { DiskFullError, errorCode, isDiskFull } from '../../storage/errors.ts';
import { filesNeededBy, type DatedFile } from '../../lifecycle/backup-format/backup-layout.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import { surveyStore } from './last-whole-backup.ts';
import { keptOf } from './retention.ts';

/** If a drive refuses a file although it reports this much to spare, deleting backups would not help. */
const ampleBytes = 100e6;

/** Deletes a store's old backups, but never the last whole one. Nothing else deletes a backup unless a person asks. */
export class StorePruner {
  readonly #store: BackupStore;
  readonly #source: SubjectSource;

  /** @param source tells which attachments this laptop has */
  constructor(store: BackupStore, source: SubjectSource) {
    this.#store = store;
    this.#source = source;
  }

  /** @param whole the name of a backup that is known to be durable, to open, and to have all its attachments */
  async removeExpired(whole: string | null): Promise<void> {
    const all = await this.#store.datedFiles();
    const { kept, hasAllWeeks } = keptOf(all);
    const expired = without(all, kept);
    const indispensable = expired.length === 0 ? [] : await this.#indispensable(all, whole);
    const gone = without(expired, indispensable);
    await this.#removeBackups(gone, all, indispensable);
    if (hasAllWeeks) await this.#removeAttachmentsUnusedBy(without(all, gone));
  }

  /**
   * Runs `write`, and deletes old backups for as long as the drive is too full for it and that can help.
   *
   * @param spareBytes how much room must be left afterwards
   */
  async withRoom(bytes: number, spareBytes: number, write: () => Promise<void>): Promise<void> {
    const store = this.#store;
    for (;;) {
      try {
        if (spareBytes > 0 && ((await store.freeBytes()) ?? Infinity) < bytes + spareBytes)
          throw new DiskFullError(store.path, undefined);
        return await write();
      } catch (error) {
        if (!isDiskFull(error)) throw error;
        // A drive's free space says nothing about a quota.
        const freeBytes = errorCode(error) === 'EDQUOT' ? 0 : ((await store.freeBytes()) ?? 0);
        if (!(await this.#makeRoom(bytes + spareBytes, freeBytes))) throw error;
      }
    }
  }

  async #indispensable(all: readonly DatedFile[], whole: string | null): Promise<readonly DatedFile[]> {
    const known = all.find(({ name }) => name === whole);
    if (known !== undefined) return filesNeededBy([known], all);
    return (await surveyStore(this.#store, all, this.#source)).indispensable;
  }

  /** Deletes the most expendable backups, but nothing if `bytes` would not fit anyway. Returns whether it has. */
  async #makeRoom(bytes: number, freeBytes: number): Promise<boolean> {
    if (freeBytes >= bytes + ampleBytes) return false;
    const store = this.#store;
    const all = await store.datedFiles();
    const { indispensable, damaged } = await surveyStore(store, all, this.#source);
    const spare = without(all, indispensable);
    let possibleBytes = freeBytes;
    for (const path of [...spare.map(({ name }) => name), ...(await this.#attachmentsUnusedBy(indispensable))])
      possibleBytes += (await store.sizeOf(path)) ?? 0;
    if (possibleBytes < bytes) return false;

    const expired = without(spare, keptOf(all).kept);
    const worst = spare.findLast((file) => damaged.includes(file)) ?? spare.at(-1);
    const gone = expired.length > 0 ? expired : spare.filter(({ day }) => day === worst?.day);
    await this.#removeBackups(gone, all, indispensable);
    return (await this.#removeAttachmentsUnusedBy(without(all, gone))) || gone.length > 0;
  }

  async #removeBackups(
    gone: readonly DatedFile[],
    all: readonly DatedFile[],
    indispensable: readonly DatedFile[],
  ): Promise<void> {
    const remaining = without(all, gone);
    invariant(without(indispensable, remaining).length === 0, 'the last whole backup stays');
    invariant(filesNeededBy(remaining, gone).length === 0, 'a kept backup keeps the files that it needs');
    for (const { name } of gone) await this.#store.remove(name);
  }

  /** Returns whether there were any. */
  async #removeAttachmentsUnusedBy(remaining: readonly DatedFile[]): Promise<boolean> {
    const paths = await this.#attachmentsUnusedBy(remaining);
    for (const path of paths) await this.#store.remove(path);
    return paths.length > 0;
  }

  /** Returns the copies, followed by the marks, of each attachment that was already unused in the oldest of these backups. */
  async #attachmentsUnusedBy(remaining: readonly DatedFile[]): Promise<string[]> {
    const oldest = remaining.findLast((file) => file.kind === 'stored');
    if (oldest === undefined) return [];
    return [...(await this.#store.shelvedFiles()).values()]
      .filter(({ marks }) => marks.length > 0 && marks.every(({ counter }) => counter <= oldest.counter))
      .flatMap(({ copies, marks }) => [...copies, ...marks.map(({ path }) => path)]);
  }
}

function without(files: readonly DatedFile[], others: readonly DatedFile[]): DatedFile[] {
  return files.filter((file) => !others.includes(file));
}
