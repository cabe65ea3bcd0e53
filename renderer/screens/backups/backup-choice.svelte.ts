import type { BackupFolderChoice } from '../../../src/api/shell/shell.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { Action } from '../../ui/action.svelte.ts';

/** The user's decision about automatic backups, and why it did not take effect. The methods return whether it did. */
export class BackupChoice {
  readonly #app: Pick<AppState, 'shell' | 'backupKeys'>;
  readonly #saving = new Action();
  #isInDataFolder = $state(false);

  constructor(app: Pick<AppState, 'shell' | 'backupKeys'>) {
    this.#app = app;
  }

  get problem(): string | null {
    const t = i18n.messages;
    if (this.#saving.failure !== null) return t.automaticBackups.notChosen;
    return this.#isInDataFolder ? t.automaticBackups.inDataFolder : null;
  }

  choose(): Promise<boolean> {
    return this.#offer(() => this.#app.shell.chooseBackupFolder());
  }

  /** Chooses the folder that the user is restoring from. */
  keep(ticket: string): Promise<boolean> {
    return this.#offer(() => this.#app.shell.keepBackingUp({ ticket }), true);
  }

  /** Offers a new key for the current folder. */
  encrypt(): Promise<boolean> {
    return this.#offer(() => this.#app.shell.proposeBackupKey());
  }

  keepReadable(): Promise<boolean> {
    const { shell } = this.#app;
    return this.#saving.run(() => shell.proposeBackupKey().then(() => shell.confirmBackups({ ending: null })));
  }

  decline(): Promise<boolean> {
    this.#isInDataFolder = false;
    return this.#saving.run(() => this.#app.shell.declineAutomaticBackups());
  }

  async #offer(propose: () => Promise<BackupFolderChoice>, isAfterRestore = false): Promise<boolean> {
    let isConfirmed = false;
    await this.#saving.run(async () => {
      const choice = await propose();
      this.#isInDataFolder = choice === 'in-data-folder';
      if (typeof choice !== 'string') isConfirmed = await this.#app.backupKeys.offer(choice, isAfterRestore);
    });
    return isConfirmed;
  }
}
