import { logger } from '../../system/logger.ts';
import { localDay } from '../../lifecycle/backup-format/backup-layout.ts';
import type { AutomaticOrigin } from '../../lifecycle/backup-format/backup-metadata.ts';
import { attachmentsUsedBy, captureBackup } from '../../lifecycle/save-backup.ts';
import { describeFailure, rethrowIfBug } from './backup-failure.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import { StorePruner, type WholeBackup } from './store-pruner.ts';
import { StoredAttachments } from './stored-attachments.ts';
import { StoredText } from './stored-text.ts';

/** Saves backups into one store, in an order that leaves a restorable one behind wherever it is interrupted. */
export class StoreKeeper {
  readonly store: BackupStore;
  readonly #text: StoredText;
  /** The last day on which the attachments were checked for damage. */
  #checkedDay: number | null = null;

  constructor(store: BackupStore) {
    this.store = store;
    this.#text = new StoredText(store);
  }

  get textBytes(): number {
    return this.#text.bytes;
  }

  /** Creates the store if it is new. */
  async prepare(source: SubjectSource): Promise<void> {
    await new StorePruner(this.store, source).withRoom(0, 0, async () => {
      await this.store.prepare();
      await this.store.updateLabel();
    });
  }

  /**
   * Writes the text. It comes before the attachments, so that neither a full drive nor quitting keeps it from being saved.
   *
   * @returns the file's name, and a function that writes the attachments and deletes what has expired
   */
  async saveText(
    source: SubjectSource,
    savedBy: string,
    origin: AutomaticOrigin,
  ): Promise<{ readonly file: string; readonly complete: () => Promise<void> }> {
    const backup = await captureBackup(source, savedBy, this.store.directory);
    const pruner = new StorePruner(this.store, source);
    const attachments = await StoredAttachments.of(this.store, source, pruner, backup.attachments);
    await attachments.unmarkWanted();
    const file = await this.#text.save(backup, origin, pruner);
    await attachments.markOthers(file.counter).catch(warnOfLeftovers);
    return { file: file.name, complete: () => this.#complete(file.name, attachments, pruner) };
  }

  /** Whether a dated file is still there. Once a day, it must also open. */
  hasText(file: string): Promise<boolean> {
    return this.#text.has(file, this.#checkedDay === this.#today ? 'name' : 'content');
  }

  /** Writes what the store lacks for a text that it already has, and deletes what has expired. */
  async complete(file: string, source: SubjectSource): Promise<void> {
    const pruner = new StorePruner(this.store, source);
    const names = await attachmentsUsedBy(source, this.store.directory);
    await this.store.updateLabel();
    await this.#complete(file, await StoredAttachments.of(this.store, source, pruner, names), pruner);
  }

  async #complete(file: string, attachments: StoredAttachments, pruner: StorePruner): Promise<void> {
    const today = this.#today;
    if (this.#checkedDay !== today) await attachments.check(today);
    this.#checkedDay = today;
    // Tomorrow's text must fit beside today's.
    const spareBytes = 2 * this.textBytes;
    let whole: WholeBackup | null = null;
    try {
      await attachments.save(spareBytes);
      whole = { file, attachments: attachments.names };
    } finally {
      await pruner.removeExpired(whole).catch(warnOfLeftovers);
    }
    // The pruner may have found more damage.
    if (this.store.damagedCopies.size > 0) await attachments.save(spareBytes);
  }

  get #today(): number {
    return localDay(this.store.directory.clock.dateMs());
  }
}

function warnOfLeftovers(error: unknown): void {
  rethrowIfBug(error);
  logger.warn(`old backups are kept until after the next one: ${describeFailure(error)}`);
}
