import type {
  AutomaticBackupOverview,
  AvailableUpdate,
  Settings,
  Shell,
  ShellInfo,
  ShellSettings,
} from '../../src/api/shell/shell.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import { loadTranslations } from '../i18n/needed-languages.ts';

/** The window's settings, and information about the shell. */
export class SettingsState {
  readonly #shell: Shell;
  #current = $state.raw<ShellSettings | null>(null);
  #info = $state.raw<ShellInfo | null>(null);
  #update = $state.raw<AvailableUpdate | null>(null);
  #backups = $state.raw<AutomaticBackupOverview>({
    folder: null,
    encryption: 'undecided',
    groups: {},
    hasKey: false,
    unprotectedSinceMs: null,
  });
  #hasBorrowedTerms = false;

  constructor(shell: Shell) {
    this.#shell = shell;
  }

  get current(): ShellSettings | null {
    return this.#current;
  }

  /** Whether the user is watching Raft at work. Only then is a lost majority or uncommitted text worth pointing out. */
  get showsRaft(): boolean {
    return i18n.isTechnical || this.#current?.showRaftPanel === true;
  }

  get info(): ShellInfo | null {
    return this.#info;
  }

  get update(): AvailableUpdate | null {
    return this.#update;
  }

  get backups(): AutomaticBackupOverview {
    return this.#backups;
  }

  /** Resolves once the translations for the chosen language have loaded. */
  async load(): Promise<void> {
    const shell = this.#shell;
    shell.onSettings((settings) => void this.#take(settings));
    shell.onUpdate((update) => (this.#update = update));
    shell.onAutomaticBackups((backups) => (this.#backups = backups));
    await Promise.all([
      shell.getSettings().then((settings) => this.#take(settings)),
      shell.info().then((info) => {
        this.#info = info;
        i18n.systemLocale = info.systemLocale;
      }),
      shell.update().then((update) => (this.#update = update)),
      shell.automaticBackups().then((backups) => (this.#backups = backups)),
    ]);
  }

  async change(changes: Partial<Settings>): Promise<void> {
    if (changes.words !== undefined) this.#hasBorrowedTerms = false;
    await this.#take(await this.#shell.setSettings(changes));
  }

  /** Uses Raft terms without changing the setting, until `returnRaftTerms` is called or the user chooses a vocabulary. */
  async borrowRaftTerms(): Promise<void> {
    await loadTranslations(i18n.language, 'raft');
    this.#hasBorrowedTerms = true;
    this.#translate();
  }

  returnRaftTerms(): void {
    if (!this.#hasBorrowedTerms) return;
    this.#hasBorrowedTerms = false;
    this.#translate();
  }

  get releasePage(): string | null {
    return this.#info?.releasePage ?? null;
  }

  async openReleasePage(): Promise<void> {
    if (this.releasePage !== null) await this.#shell.openLink(this.releasePage);
  }

  async #take(settings: ShellSettings): Promise<void> {
    this.#current = settings;
    await loadTranslations(settings.resolvedLanguage, settings.words);
    if (this.#current === settings) this.#translate();
  }

  #translate(): void {
    const settings = this.#current;
    if (settings !== null) i18n.use(settings.resolvedLanguage, this.#hasBorrowedTerms ? 'raft' : settings.words);
  }
}
