import type { InviteLine } from '../../src/api/contract.ts';
import type { ClosingScope, Shell } from '../../src/api/shell/shell.ts';
import type { OpenNotes } from './sync/open-notes.ts';

export type ClosingStep =
  | { readonly type: 'open' }
  /** Some text exists only in this window, and the person decides about it. */
  | { readonly type: 'unkept'; readonly texts: ReturnType<OpenNotes['unsettled']> }
  /** The person decides about the guests of these invites, who may be gone by the next start. */
  | { readonly type: 'guests'; readonly invites: readonly InviteLine[] }
  /** The person decides, once, if the member continues without a window. */
  | { readonly type: 'background' }
  /** The member stops. `isSlow`: it takes longer than anyone would wait without a word. */
  | { readonly type: 'closing'; readonly isSlow: boolean };

/** The window that closes. */
export interface ClosingWindow {
  /** True if the person must still decide about running in the background. */
  readonly isUndecided: boolean;
  /** The invites of this laptop whose guests can be removed now. */
  readonly hostedInvites: readonly InviteLine[];
  /** The last work before the window closes. */
  tidyUp(): Promise<void>;
}

/** Typed a moment ago, it is kept within this time on any disk that has room. */
const settleLimitMs = 1_000;
const slowMs = 1_000;

/** The window is to be closed: whether that costs anything, and how long it takes. */
export class ClosingState {
  readonly #shell: Pick<Shell, 'onClosing' | 'closing'>;
  readonly #openNotes: Pick<OpenNotes, 'settled' | 'unsettled'>;
  readonly #window: ClosingWindow;
  #scope: ClosingScope = 'app';
  #step = $state.raw<ClosingStep>({ type: 'open' });

  constructor(
    shell: Pick<Shell, 'onClosing' | 'closing'>,
    openNotes: Pick<OpenNotes, 'settled' | 'unsettled'>,
    window: ClosingWindow,
  ) {
    this.#shell = shell;
    this.#openNotes = openNotes;
    this.#window = window;
    shell.onClosing((scope) => void this.#begin(scope));
  }

  get step(): ClosingStep {
    return this.#step;
  }

  /** Continues closing, even if some text exists only in this window. */
  async proceed(): Promise<void> {
    const invites = this.#window.hostedInvites;
    if (invites.length > 0) this.#step = { type: 'guests', invites };
    else await this.#askAboutBackground();
  }

  /** Continues closing, even if guests are still members. */
  async afterGuests(): Promise<void> {
    // The person may have cancelled while the guests were being removed.
    if (this.#step.type === 'guests') await this.#askAboutBackground();
  }

  async #askAboutBackground(): Promise<void> {
    if (this.#scope === 'window' && this.#window.isUndecided) this.#step = { type: 'background' };
    else await this.go();
  }

  /** Closes without further questions. */
  async go(): Promise<void> {
    this.#step = { type: 'closing', isSlow: false };
    setTimeout(() => (this.#step = { type: 'closing', isSlow: true }), slowMs);
    await Promise.race([this.#window.tidyUp(), new Promise((resolve) => setTimeout(resolve, settleLimitMs))]);
    await this.#shell.closing('go');
  }

  async stay(): Promise<void> {
    if (this.#step.type === 'open' || this.#step.type === 'closing') return;
    this.#step = { type: 'open' };
    await this.#shell.closing('stay');
  }

  /** Does not wait for the member any longer. */
  async now(): Promise<void> {
    await this.#shell.closing('now');
  }

  async #begin(scope: ClosingScope): Promise<void> {
    this.#scope = scope;
    // A typed title is sent when its field loses the focus.
    if (document.activeElement instanceof HTMLTextAreaElement) document.activeElement.blur();
    await this.#shell.closing('heard');
    await this.#openNotes.settled(settleLimitMs);
    const texts = this.#openNotes.unsettled();
    if (texts.length === 0) return await this.proceed();
    this.#step = { type: 'unkept', texts };
    return undefined;
  }
}
