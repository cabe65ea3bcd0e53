import type { Shell } from '../../../../src/api/shell/shell.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { Action } from '../../../ui/action.svelte.ts';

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
    if (this.#saving.failure !== null) return t.background.failed;
    return this.#isInDataFolder ? t.automaticBackups.inDataFolder : null;
  }

  choose(): void {
    void this.#saving.run(async () => {
      this.#isInDataFolder = (await this.#shell.chooseBackupFolder()) === 'in-data-folder';
    });
  }

  decline(): void {
    this.#isInDataFolder = false;
    void this.#saving.run(() => this.#shell.declineAutomaticBackups());
  }
}
