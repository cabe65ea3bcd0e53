import type { AutomaticBackupStatus } from '../../api/contract.ts';
import { BackupFolder, type BackupFolderOptions } from './backup-folder.ts';

/** Lets the window load its notes first. */
const startupDelayMs = 3_000;

/** Turns automatic backups on and off, and resumes them at startup. */
export class AutomaticBackups {
  readonly #options: BackupFolderOptions;
  #folder: BackupFolder | null = null;

  constructor(options: BackupFolderOptions) {
    this.#options = options;
  }

  /** @param folder replaces the remembered folder, unless it is undefined */
  start(folder: string | null | undefined): void {
    const saved = this.#options.record.file.automaticBackups;
    if (saved !== undefined) this.#folder = new BackupFolder(this.#options, saved, startupDelayMs);
    if (folder !== undefined) this.setFolder(folder);
  }

  /** Starts with a backup into a new folder, or stops if it is null. The files in the previous folder are left alone. */
  setFolder(folder: string | null): void {
    if (folder === (this.#folder?.record.folder ?? null)) return;
    const { diskWait, record, events } = this.#options;
    this.#folder?.stop();
    this.#folder = folder === null ? null : new BackupFolder(this.#options, { folder }, 0);
    void diskWait.saveEventually('the backup folder', () => record.save({ automaticBackups: this.#folder?.record }));
    events.updateStatus();
  }

  status(): AutomaticBackupStatus | null {
    return this.#folder?.status() ?? null;
  }

  stop(): void {
    this.#folder?.stop();
  }
}
