import { invariant } from '../../raft/invariant.ts';
import { DiskFullError, errorCode, isDiskFull } from '../../storage/errors.ts';
import { copyPath, filesNeededBy, hasCopyOf, type DatedFile } from '../../lifecycle/backup-format/backup-layout.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import { surveyStore, type Indispensable } from './last-whole-backup.ts';
import { keptOf } from './retention.ts';

/** If a drive refuses a file although it reports this much to spare, deleting backups would not help. */
const ampleBytes = 100e6;

/** A backup that is durable and opens, and whose attachments were all in the store. */
export interface WholeBackup {
  readonly file: string;
  readonly attachments: ReadonlySet<string>;
}

/** Deletes a store's old backups, but never the last whole one. Nothing else deletes a backup unless a person asks. */
export class StorePruner {
  readonly #store: BackupStore;
  readonly #source: SubjectSource;
  /** The attachments whose copies have been read back. A pruner only lasts for one backup. */
  readonly #checked = new Set<string>();

  /** @param source tells which attachments this laptop has */
  constructor(store: BackupStore, source: SubjectSource) {
    this.#store = store;
    this.#source = source;
  }

  async removeExpired(whole: WholeBackup | null): Promise<void> {
    const all = await this.#store.datedFiles();
    const { kept, hasAllWeeks } = keptOf(all);
    const expired = without(all, kept);
    if (expired.length === 0 && (!hasAllWeeks || (await this.#attachmentsUnusedBy(all)).length === 0)) return;
    const indispensable = await this.#indispensable(all, whole);
    const gone = without(expired, indispensable.files);
    if (await this.#findsDamageBefore(gone, indispensable)) return await this.removeExpired(whole);
    await this.#removeBackups(gone, all, indispensable);
    if (hasAllWeeks) await this.#removeAttachmentsUnusedBy(without(all, gone), indispensable);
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

  async #indispensable(all: readonly DatedFile[], whole: WholeBackup | null): Promise<Indispensable> {
    const known = all.find(({ name }) => name === whole?.file);
    if (known !== undefined && whole?.attachments.isDisjointFrom(this.#store.damagedCopies) === true)
      return { files: filesNeededBy([known], all), attachments: whole.attachments };
    return (await surveyStore(this.#store, all, this.#source)).indispensable;
  }

  /** Deletes the most expendable backups, but nothing if `bytes` would not fit anyway. Returns whether to try again. */
  async #makeRoom(bytes: number, freeBytes: number): Promise<boolean> {
    if (freeBytes >= bytes + ampleBytes) return false;
    const store = this.#store;
    const all = await store.datedFiles();
    const { indispensable, damaged } = await surveyStore(store, all, this.#source);
    const spare = without(all, indispensable.files);
    const unused = await this.#attachmentsUnusedBy(indispensable.files, indispensable.attachments);
    let possibleBytes = freeBytes;
    for (const path of [...spare.map(({ name }) => name), ...unused]) possibleBytes += (await store.sizeOf(path)) ?? 0;
    if (possibleBytes < bytes) return false;

    const expired = without(spare, keptOf(all).kept);
    const worst = spare.findLast((file) => damaged.includes(file)) ?? spare.at(-1);
    const gone = expired.length > 0 ? expired : spare.filter(({ day }) => day === worst?.day);
    if (await this.#findsDamageBefore(gone, indispensable)) return true;
    await this.#removeBackups(gone, all, indispensable);
    return (await this.#removeAttachmentsUnusedBy(without(all, gone), indispensable)) || gone.length > 0;
  }

  /**
   * A file from release 0.9 or 0.10 takes its attachments with it, so the store's copies are read back before one goes.
   * Returns whether that has changed `damagedCopies`, and so perhaps which backup is the last whole one.
   */
  async #findsDamageBefore(gone: readonly DatedFile[], { attachments }: Indispensable): Promise<boolean> {
    if (!gone.some(({ kind }) => kind === 'chained')) return false;
    const store = this.#store;
    const knownDamage = store.damagedCopies.size;
    const shelved = await store.shelvedFiles();
    for (const name of attachments.difference(this.#checked)) {
      if (!hasCopyOf(name, shelved.get(store.codec.idOf(name)))) continue;
      if (!(await store.isIntact(name).catch(() => false))) store.damagedCopies.add(name);
      this.#checked.add(name);
    }
    return store.damagedCopies.size > knownDamage;
  }

  async #removeBackups(
    gone: readonly DatedFile[],
    all: readonly DatedFile[],
    indispensable: Indispensable,
  ): Promise<void> {
    invariant(filesNeededBy(without(all, gone), gone).length === 0, 'a kept backup keeps the files that it needs');
    await this.#remove(
      gone.map(({ name }) => name),
      indispensable,
    );
  }

  /** Returns whether there were any. */
  async #removeAttachmentsUnusedBy(remaining: readonly DatedFile[], indispensable: Indispensable): Promise<boolean> {
    const paths = await this.#attachmentsUnusedBy(remaining, indispensable.attachments);
    await this.#remove(paths, indispensable);
    return paths.length > 0;
  }

  /** Every deletion ends here, and is checked against the paths that a restore would open. */
  async #remove(paths: readonly string[], { files, attachments }: Indispensable): Promise<void> {
    if (paths.length === 0) return;
    const store = this.#store;
    const needed = new Set([
      ...files.map(({ name }) => name),
      ...Array.from(attachments, (name) => copyPath(name, store.codec)),
    ]);
    invariant(needed.isDisjointFrom(new Set(paths)), 'the last whole backup keeps its files and its attachments');
    for (const path of paths) await store.remove(path);
  }

  /**
   * Returns the copies, followed by the marks, of each attachment that was already unused in the oldest of these backups.
   *
   * @param named stay whatever their marks say, because a cloud drive may bring back a mark that was deleted
   */
  async #attachmentsUnusedBy(
    remaining: readonly DatedFile[],
    named: ReadonlySet<string> = new Set(),
  ): Promise<string[]> {
    const store = this.#store;
    const oldest = remaining.findLast((file) => file.kind === 'stored');
    if (oldest === undefined) return [];
    const marked = new Map(
      [...(await store.shelvedFiles())].filter(
        ([, { marks }]) => marks.length > 0 && marks.every(({ counter }) => counter <= oldest.counter),
      ),
    );
    for (const name of marked.size === 0 ? [] : named) marked.delete(store.codec.idOf(name));
    return [...marked.values()].flatMap(({ copies, marks }) => [...copies, ...marks.map(({ path }) => path)]);
  }
}

function without(files: readonly DatedFile[], others: readonly DatedFile[]): DatedFile[] {
  return files.filter((file) => !others.includes(file));
}
