import type { Projection, Shell } from '../../src/api/shell/shell.ts';

/** Knows when a room may see this window. No title and no text of a note appears then, from any group. */
export class ProjectorState {
  /** True after "Hide the notes, for a projector". */
  isChosen = $state(false);
  /** True while a QR code fills the window. */
  showsCode = $state(false);
  readonly #shell: Pick<Shell, 'projector' | 'setProjector'>;
  readonly #window: { readonly isPractising: boolean };
  #isLoaded = $state(false);

  constructor(shell: Pick<Shell, 'projector' | 'setProjector'>, window: { readonly isPractising: boolean }) {
    this.#shell = shell;
    this.#window = window;
  }

  /** Call this before the window shows a note. */
  async load(): Promise<void> {
    this.isChosen = (await this.#shell.projector()) === 'chosen';
    this.#isLoaded = true;
  }

  /** True if the sidebar and the screens with notes are hidden. A code only covers them. */
  get hidesNotes(): boolean {
    return this.isChosen || this.#window.isPractising;
  }

  get isOn(): boolean {
    return this.hidesNotes || this.showsCode;
  }

  /** Tells the main process, which shows the notifications. Call this in an effect. */
  report(): void {
    const projection: Projection = this.isChosen ? 'chosen' : this.isOn ? 'screen' : 'off';
    if (this.#isLoaded) void this.#shell.setProjector(projection);
  }
}
