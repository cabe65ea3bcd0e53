import { realpathSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import type { GroupFolder } from '../../src/api/shell/groups.ts';
import type { MemberSummary } from '../../src/api/shell/member-summary.ts';
import type { AutomaticBackupOverview } from '../../src/api/shell/shell.ts';
import { logger } from '../../src/system/logger.ts';
import { readJsonFile, writeJsonFile } from '../json-file.ts';

const fileSchema = z.union([
  /** The user's decision. Null turns backups off. */
  z.object({ folder: z.string().min(1).nullable() }),
  /** The user has not decided yet, and notes were first seen on this laptop alone at this time. */
  z.object({ unprotectedSinceMs: z.number() }),
]);

type BackupSummary = Pick<MemberSummary, 'isOnlyCopy' | 'automaticBackups'>;

/**
 * The app's one folder for automatic backups, stored in `backups.json`. The members make the backups. The folder is not
 * among the other settings, because the page may change those without a dialog.
 */
export class BackupSettings {
  readonly #profileFolder: string;
  readonly #onChange: (overview: AutomaticBackupOverview) => void;
  readonly #summaries = new Map<GroupFolder, BackupSummary>();
  /** The file may be intact, so only a new decision overwrites it. */
  readonly #isUnreadable: boolean;
  #stored: z.output<typeof fileSchema> | null;
  #reported = '';

  constructor(profileFolder: string, onChange: (overview: AutomaticBackupOverview) => void) {
    this.#profileFolder = profileFolder;
    this.#onChange = onChange;
    const found = readJsonFile(this.#file, fileSchema);
    this.#stored = found.type === 'read' ? found.value : null;
    this.#isUnreadable = found.type === 'unreadable';
  }

  /** Null if backups are off. Undefined if no decision is known, so that losing the file does not stop the members' backups. */
  get folder(): string | null | undefined {
    return this.#stored !== null && 'folder' in this.#stored ? this.#stored.folder : undefined;
  }

  get overview(): AutomaticBackupOverview {
    const { folder = null } = this;
    const summaries = [...this.#summaries];
    const sinceMs =
      this.#stored !== null && 'unprotectedSinceMs' in this.#stored ? this.#stored.unprotectedSinceMs : null;
    return {
      folder,
      groups: Object.fromEntries(
        summaries.flatMap(([group, { automaticBackups }]) =>
          automaticBackups?.folder === folder ? [[group, automaticBackups]] : [],
        ),
      ),
      unprotectedSinceMs: summaries.some(([, { isOnlyCopy }]) => isOnlyCopy === true) ? sinceMs : null,
    };
  }

  /** Changes nothing if the choice cannot be saved, and throws the error. */
  choose(folder: string): 'chosen' | 'in-data-folder' {
    if (resolved(folder).startsWith(resolved(this.#profileFolder))) return 'in-data-folder';
    this.#decide(folder);
    return 'chosen';
  }

  /** Throws like `choose`. */
  decline(): void {
    this.#decide(null);
  }

  summaryChanged(group: GroupFolder, summary: BackupSummary): void {
    this.#summaries.set(group, summary);
    // Members remember their folder, which makes up for a lost file.
    if (this.folder === undefined && summary.automaticBackups !== undefined)
      this.#remember({ folder: summary.automaticBackups.folder });
    else if (this.#stored === null && summary.isOnlyCopy === true) this.#remember({ unprotectedSinceMs: Date.now() });
    this.#report();
  }

  get #file(): string {
    return path.join(this.#profileFolder, 'backups.json');
  }

  #decide(folder: string | null): void {
    writeJsonFile(this.#file, { folder });
    this.#stored = { folder };
    this.#report();
  }

  #remember(stored: z.output<typeof fileSchema>): void {
    this.#stored = stored;
    try {
      if (!this.#isUnreadable) writeJsonFile(this.#file, stored);
    } catch (error) {
      logger.warn(`The backup settings could not be saved: ${String(error)}`);
    }
  }

  #report(): void {
    const { overview } = this;
    const text = JSON.stringify(overview);
    if (text !== this.#reported) this.#onChange(overview);
    this.#reported = text;
  }
}

/** Follows symbolic links, and ends with a separator. */
function resolved(folder: string): string {
  return path.join(realpathSync.native(folder), path.sep);
}
