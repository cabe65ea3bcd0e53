import { logger } from '../../system/logger.ts';
import { localDay } from '../../lifecycle/backup-layout.ts';
import type { AutomaticOrigin } from '../../lifecycle/backup-metadata.ts';
import { attachmentsUsedBy, captureBackup } from '../../lifecycle/save-backup.ts';
import { describeFailure } from './backup-failure.ts';
import type { BackupStore } from './backup-store.ts';
import type { SubjectSource } from './backup-subject.ts';
import { removeExpired } from './retention.ts';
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

  /**
   * Writes the text, and deletes what has expired. It comes before the attachments, so that neither a full drive nor
   * quitting keeps it from being saved.
   *
   * @returns the file's name, and a function that writes the attachments
   */
  async saveText(
    source: SubjectSource,
    savedBy: string,
    origin: AutomaticOrigin,
  ): Promise<{ readonly file: string; readonly saveAttachments: () => Promise<void> }> {
    const backup = await captureBackup(source, savedBy, this.store.directory);
    const attachments = await StoredAttachments.of(this.store, source, backup.attachments);
    await attachments.unmarkWanted();
    const file = await this.#text.save(backup, origin);
    try {
      await attachments.markOthers(file.counter);
      await removeExpired(this.store);
    } catch (error) {
      logger.warn(`old backups are kept until after the next one: ${describeFailure(error)}`);
    }
    return { file: file.name, saveAttachments: () => this.#save(attachments) };
  }

  /** Whether a dated file is still there. Once a day, it must also open. */
  hasText(file: string): Promise<boolean> {
    return this.#text.has(file, this.#checkedDay === this.#today ? 'name' : 'content');
  }

  /** Writes the attachments that the store lacks for a text that it already has. */
  async completeAttachments(source: SubjectSource): Promise<void> {
    const names = await attachmentsUsedBy(source, this.store.directory);
    await this.#save(await StoredAttachments.of(this.store, source, names));
  }

  async #save(attachments: StoredAttachments): Promise<void> {
    const checkDay = this.#checkedDay === this.#today ? null : this.#today;
    // Tomorrow's text must fit beside today's.
    await attachments.save(2 * this.textBytes, checkDay);
    this.#checkedDay = checkDay ?? this.#checkedDay;
  }

  get #today(): number {
    return localDay(this.store.directory.clock.dateMs());
  }
}
