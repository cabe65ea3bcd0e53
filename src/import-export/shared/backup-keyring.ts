import { findBackupKey } from '../../api/import-export/backup-key.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';

/** The key with which a member encrypts all its backups, and those with which it can read others. */
export class BackupKeyring {
  readonly #readingKeys: Set<string>;
  #current: string | undefined;
  #briefing: Promise<void> | undefined;

  constructor({ backupKeys }: Pick<DataDirectory, 'backupKeys'>) {
    this.#readingKeys = backupKeys;
  }

  /** Undefined while backups are readable. */
  get current(): string | undefined {
    return this.#current;
  }

  /** The app gives its members the key only once they run, and by then a script may have asked for a backup. */
  waitFor(briefing: Promise<void>): void {
    this.#briefing = briefing;
  }

  /** Returns `current`, as soon as that is known. */
  async keyForSaving(): Promise<string | undefined> {
    await this.#briefing;
    return this.#current;
  }

  use(key: string | undefined): void {
    this.#current = key;
    if (key !== undefined) this.#readingKeys.add(key);
  }

  /** Adds the key in a text, for reading only. Throws ApiError `invalid-request`. */
  unlock(text: string): void {
    const key = findBackupKey(text);
    if (key === null) throw new ApiError('invalid-request', 'This is not a backup key. Check it for typing mistakes.');
    this.#readingKeys.add(key);
  }
}
