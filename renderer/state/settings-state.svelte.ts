import type { AvailableUpdate, Settings, Shell, ShellInfo, ShellSettings } from '../../src/api/shell/shell.ts';
import { i18n } from '../i18n/i18n.svelte.ts';

/** The window's own settings and what the shell says about itself. */
export class SettingsState {
  readonly #shell: Shell;
  #current = $state.raw<ShellSettings | null>(null);
  #info = $state.raw<ShellInfo | null>(null);
  #update = $state.raw<AvailableUpdate | null>(null);

  constructor(shell: Shell) {
    this.#shell = shell;
  }

  get current(): ShellSettings | null {
    return this.#current;
  }

  get info(): ShellInfo | null {
    return this.#info;
  }

  get update(): AvailableUpdate | null {
    return this.#update;
  }

  async load(): Promise<void> {
    this.#shell.onSettings((settings) => this.#take(settings));
    this.#take(await this.#shell.getSettings());
    this.#info = await this.#shell.info();
    this.#shell.onUpdate((update) => (this.#update = update));
    this.#update = await this.#shell.update();
  }

  async change(changes: Partial<Settings>): Promise<void> {
    this.#take(await this.#shell.setSettings(changes));
  }

  get releasePage(): string | null {
    return this.#info?.releasePage ?? null;
  }

  async openReleasePage(): Promise<void> {
    if (this.releasePage !== null) await this.#shell.openLink(this.releasePage);
  }

  #take(settings: ShellSettings): void {
    this.#current = settings;
    i18n.use(settings.resolvedLanguage, settings.words);
  }
}
