import type { AutomaticBackupStatus } from '../../api/contract.ts';
import type { UnusedBackups } from '../../api/import-export/backups.ts';
import { codecFor } from '../../lifecycle/backup-format/backup-codec.ts';
import { seriesTag } from '../../lifecycle/backup-format/backup-layout.ts';
import type { SiblingClusters } from '../../lifecycle/joining/sibling-clusters.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { AutomaticBackupRecord } from '../../storage/types.ts';
import type { BackupKeyring } from '../shared/backup-keyring.ts';
import { otherLaptopsOf } from './abandoned-backups.ts';
import { BackupSchedule, type BackupScheduleParts } from './backup-schedule.ts';
import { BackupSubject } from './backup-subject.ts';
import { deleteUnusedBackups, listUnusedBackups, type FolderUser } from './unused-backups.ts';

interface AutomaticBackupParts extends BackupScheduleParts {
  readonly siblings: Pick<SiblingClusters, 'isOnThisLaptop'>;
  readonly keyring: BackupKeyring;
}

export interface FolderOptions {
  /** The ID in the marker that the app has left in the folder. */
  readonly marker?: string | undefined;
  /**
   * An age identity, or null for readable backups. It applies to those that are saved by hand too, even without a folder. By
   * default, the last key stays for as long as there is a folder.
   */
  readonly key?: string | null | undefined;
}

export class BackupKeyNeededError extends Error {
  override readonly name = 'BackupKeyNeededError';
}

/** Throws BackupKeyNeededError if a new folder would get readable backups although nobody has chosen that. */
export function requireKeyChoice(
  saved: AutomaticBackupRecord | undefined,
  folder: string | null | undefined,
  key: FolderOptions['key'],
): void {
  const isNewFolder = typeof folder === 'string' && folder !== saved?.folder;
  if (!isNewFolder || key !== undefined || saved?.key !== undefined) return;
  throw new BackupKeyNeededError(
    'A new --backup-dir needs --backup-key FILE, with a key from “age-keygen -o FILE”, or --backup-key none for backups that anyone with the folder can read.',
  );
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

  /** @param folder replaces the remembered folder, unless it is undefined */
  start(folder: string | null | undefined, key?: FolderOptions['key']): void {
    const saved = this.#parts.record.file.automaticBackups;
    this.#parts.keyring.use(saved?.key);
    if (saved !== undefined) this.#schedule = new BackupSchedule(this.#parts, saved, startupDelayMs);
    if (folder !== undefined) this.setFolder(folder, { key });
  }

  /**
   * Starts with a backup into a new folder or with a new key, or stops if the folder is null. The key comes with the
   * folder, so that no readable file is written first. Earlier backups are left alone.
   */
  setFolder(folder: string | null, options: FolderOptions = {}): void {
    const previous = this.#schedule;
    const { keyring, diskWait, record, events } = this.#parts;
    const lastKey = folder === null ? undefined : keyring.current;
    const key = options.key === undefined ? lastKey : (options.key ?? undefined);
    keyring.use(key);
    const kept = folder === previous?.record.folder ? previous.record : undefined;
    const isSameStore = kept !== undefined && key === kept.key;
    // A new key does not make the folder a new one, so another drive at its path must still get nothing.
    const marker = options.marker ?? kept?.marker ?? (kept?.latest && !isSameStore ? previous?.markerId : undefined);
    if (folder === null ? previous === null : isSameStore && marker === kept.marker) return;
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
    return await listUnusedBackups(await this.#folderUser(), this.#parts.directory);
  }

  async deleteUnused(id: string): Promise<void> {
    await deleteUnusedBackups(id, await this.#folderUser(), this.#parts.directory);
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

  async #folderUser(): Promise<FolderUser> {
    const { network, siblings, lifecycle, predecessor } = this.#parts;
    const replaced = await predecessor.read();
    const { record, markerId } = this.#requireSchedule();
    const cluster = BackupSubject.current(this.#parts)?.id;
    return {
      folder: record.folder,
      laptop: markerId,
      codec: codecFor(record.key),
      ownSeries: cluster === undefined ? null : seriesTag(network.self, cluster),
      others: otherLaptopsOf(lifecycle.readyCluster, replaced),
      isSibling: (id) => siblings.isOnThisLaptop(id),
    };
  }
}
