import type { AutomaticBackupStatus } from '../../api/contract.ts';
import type { UnusedBackups } from '../../api/import-export/backups.ts';
import { codecFor } from '../../storage/snapshot/backup-codec.ts';
import { seriesTag, storeName } from '../../lifecycle/backup-layout.ts';
import type { SiblingClusters } from '../../lifecycle/joining/sibling-clusters.ts';
import { ApiError } from '../../rpc/errors.ts';
import { BackupSchedule, type BackupScheduleParts } from './backup-schedule.ts';
import { BackupSubject } from './backup-subject.ts';
import { deleteUnusedBackups, listUnusedBackups, type FolderUser } from './unused-backups.ts';

type AutomaticBackupParts = BackupScheduleParts & { readonly siblings: Pick<SiblingClusters, 'isOnThisLaptop'> };

export interface FolderOptions {
  /** The ID in the marker that the app has left in the folder. */
  readonly marker?: string | undefined;
  /** An age identity, or null for readable backups. Only null turns encryption off: by default, the last key stays. */
  readonly key?: string | null | undefined;
}

/** Lets the window load its notes first. */
const startupDelayMs = 3_000;

/** Turns automatic backups on and off, and resumes them at startup. */
export class AutomaticBackups {
  readonly #parts: AutomaticBackupParts;
  #schedule: BackupSchedule | null = null;

  constructor(parts: AutomaticBackupParts) {
    this.#parts = parts;
  }

  get key(): string | undefined {
    return this.#schedule?.record.key;
  }

  /** @param folder replaces the remembered folder, unless it is undefined */
  start(folder: string | null | undefined, key?: FolderOptions['key']): void {
    const saved = this.#parts.record.file.automaticBackups;
    if (saved !== undefined) this.#schedule = new BackupSchedule(this.#parts, saved, startupDelayMs);
    if (folder !== undefined) this.setFolder(folder, { key });
  }

  /**
   * Starts with a backup into a new folder or with a new key, or stops if the folder is null. The key comes with the
   * folder, so that no readable file is written first. Earlier backups are left alone.
   */
  setFolder(folder: string | null, options: FolderOptions = {}): void {
    const previous = this.#schedule;
    const key = options.key === undefined ? this.key : (options.key ?? undefined);
    const kept = folder === previous?.record.folder ? previous.record : undefined;
    const isSameStore = kept !== undefined && key === kept.key;
    // A new key does not make the folder a new one, so another drive at its path must still get nothing.
    const marker = options.marker ?? kept?.marker ?? (kept?.latest && !isSameStore ? previous?.markerId : undefined);
    if (folder === null ? previous === null : isSameStore && marker === kept.marker) return;
    const { diskWait, record, events } = this.#parts;
    previous?.stop();
    this.#schedule =
      folder === null ? null : new BackupSchedule(this.#parts, { ...(isSameStore && kept), folder, marker, key }, 0);
    void diskWait.saveEventually('the backup folder', () => record.save({ automaticBackups: this.#schedule?.record }));
    events.updateStatus();
  }

  status(): AutomaticBackupStatus | null {
    return this.#schedule?.status() ?? null;
  }

  /** Throws `refused` if automatic backups are off, as do the next two methods. */
  async backUpNow(): Promise<AutomaticBackupStatus> {
    return await this.#requireSchedule().backUpNow();
  }

  async listUnused(): Promise<UnusedBackups[]> {
    return await listUnusedBackups(this.#folderUser(), this.#parts.directory);
  }

  async deleteUnused(id: string): Promise<void> {
    await deleteUnusedBackups(id, this.#folderUser(), this.#parts.directory);
  }

  /** Saves the latest changes if that is quick, and stops. */
  async finish(): Promise<void> {
    await this.#schedule?.finish();
  }

  /** Stops at once, without saving. */
  stop(): void {
    this.#schedule?.stop();
  }

  #requireSchedule(): BackupSchedule {
    if (this.#schedule !== null) return this.#schedule;
    throw new ApiError('refused', 'Automatic backups are off. Choose a folder in Settings, or pass --backup-dir.');
  }

  #folderUser(): FolderUser {
    const { record, markerId: laptop } = this.#requireSchedule();
    const { network, siblings } = this.#parts;
    const codec = codecFor(record.key);
    const cluster = BackupSubject.current(this.#parts)?.id;
    const ownStore = cluster === undefined ? null : storeName(seriesTag(network.self, cluster), codec);
    return { folder: record.folder, laptop, codec, ownStore, isSibling: (id) => siblings.isOnThisLaptop(id) };
  }
}
