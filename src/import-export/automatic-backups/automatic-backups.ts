import type { AutomaticBackupStatus } from '../../api/contract.ts';
import { ApiError } from '../../rpc/errors.ts';
import { BackupSchedule, type BackupScheduleParts } from './backup-schedule.ts';

/** Lets the window load its notes first. */
const startupDelayMs = 3_000;

/** Turns automatic backups on and off, and resumes them at startup. */
export class AutomaticBackups {
  readonly #parts: BackupScheduleParts;
  #schedule: BackupSchedule | null = null;

  constructor(parts: BackupScheduleParts) {
    this.#parts = parts;
  }

  /** @param folder replaces the remembered folder, unless it is undefined */
  start(folder: string | null | undefined): void {
    const saved = this.#parts.record.file.automaticBackups;
    if (saved !== undefined) this.#schedule = new BackupSchedule(this.#parts, saved, startupDelayMs);
    if (folder !== undefined) this.setFolder(folder);
  }

  /**
   * Starts with a backup into a new folder, or stops if it is null. The files in the previous folder are left alone.
   *
   * @param marker the ID in the marker that the app has left there
   */
  setFolder(folder: string | null, marker?: string): void {
    const before = this.#schedule?.record;
    const isSameFolder = folder === (before?.folder ?? null);
    if (isSameFolder && (folder === null || marker === undefined || marker === before?.marker)) return;
    const { diskWait, record, events } = this.#parts;
    this.#schedule?.stop();
    this.#schedule =
      folder === null ? null : new BackupSchedule(this.#parts, { ...(isSameFolder && before), folder, marker }, 0);
    void diskWait.saveEventually('the backup folder', () => record.save({ automaticBackups: this.#schedule?.record }));
    events.updateStatus();
  }

  status(): AutomaticBackupStatus | null {
    return this.#schedule?.status() ?? null;
  }

  /** Throws `refused` if automatic backups are off. */
  async backUpNow(): Promise<AutomaticBackupStatus> {
    if (this.#schedule !== null) return await this.#schedule.backUpNow();
    throw new ApiError('refused', 'Automatic backups are off. Choose a folder in Settings, or pass --backup-dir.');
  }

  /** Saves the latest changes if that is quick, and stops. */
  async finish(): Promise<void> {
    await this.#schedule?.finish();
  }

  /** Stops at once, without saving. */
  stop(): void {
    this.#schedule?.stop();
  }
}
