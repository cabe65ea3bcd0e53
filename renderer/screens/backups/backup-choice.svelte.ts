import type { BackupFolderChoice, Shell } from '../../../src/api/shell/shell.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { Action } from '../../ui/action.svelte.ts';

/** The user's decision about automatic backups, and why it did not take effect. */
export class BackupChoice {
  readonly #shell: Shell;
  readonly #saving = new Action();
  #isInDataFolder = $state(false);

  constructor(shell: Shell) {
    this.#shell = shell;
  }

  get problem(): string | null {
    const t = i18n.messages;
    if (this.#saving.failure !== null) return t.automaticBackups.notChosen;
    return this.#isInDataFolder ? t.automaticBackups.inDataFolder : null;
  }

  choose(): void {
    void this.#take(() => this.#shell.chooseBackupFolder());
  }

  /** Chooses the folder that the user is restoring from. Returns whether that worked. */
  async keep(ticket: string): Promise<boolean> {
    await this.#take(() => this.#shell.keepBackingUp({ ticket }));
    return this.problem === null;
  }

  decline(): void {
    this.#isInDataFolder = false;
    void this.#saving.run(() => this.#shell.declineAutomaticBackups());
  }

  async #take(choose: () => Promise<BackupFolderChoice>): Promise<void> {
    await this.#saving.run(async () => (this.#isInDataFolder = (await choose()) === 'in-data-folder'));
  }
}
