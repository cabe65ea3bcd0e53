/**
 * Closes the window in three steps. First the page saves its text, or prompts the user if it cannot. Then the member
 * shuts down while the window shows progress, unless it keeps running in the tray. Finally, the window closes.
 */
import type { ClosingAnswer, ClosingScope } from '../../src/api/shell/shell.ts';

export interface WindowClosingOptions {
  readonly member: { stop(): Promise<void>; killNow(): void };
  /** Whether the member keeps running after the window closes. */
  readonly keepsRunning: () => boolean;
  /** Tells the page that the window is about to close. */
  readonly askPage: (scope: ClosingScope) => void;
  readonly close: (scope: ClosingScope) => void;
}

/** A page that does not respond within this time is considered hung. */
export const pageResponseTimeoutMs = 2_000;

export class WindowClosing {
  readonly #options: WindowClosingOptions;
  #state: 'open' | 'asked' | 'deciding' | 'stopping' = 'open';
  #scope: ClosingScope = 'window';
  #pageListens = false;
  #answerTimer: NodeJS.Timeout | null = null;

  constructor(options: WindowClosingOptions) {
    this.#options = options;
  }

  /** Starts closing. A second call has no effect, except that quitting the app replaces closing the window. */
  begin(scope: ClosingScope): void {
    const isWider = scope === 'app' && this.#scope === 'window';
    if (this.#state === 'stopping' || (this.#state !== 'open' && !isWider)) return;
    this.#scope = scope;
    this.#cancelAnswerTimer();
    if (!this.#pageListens) return this.#stop();
    this.#state = 'asked';
    this.#answerTimer = setTimeout(() => this.#stop(), pageResponseTimeoutMs);
    this.#options.askPage(scope);
  }

  answer(answer: ClosingAnswer): void {
    if (this.#state === 'open') return;
    switch (answer) {
      case 'heard':
        this.#cancelAnswerTimer();
        if (this.#state === 'asked') this.#state = 'deciding';
        return;
      case 'stay':
        this.#cancelAnswerTimer();
        if (this.#state !== 'stopping') this.#state = 'open';
        return;
      case 'go':
        return this.#stop();
      case 'now':
        this.#stop();
        return this.#options.member.killNow();
      default:
        return answer satisfies never;
    }
  }

  /** True if the page can save its text when it is asked to. */
  get isPageListening(): boolean {
    return this.#pageListens;
  }

  pageListens(): void {
    this.#pageListens = true;
  }

  /** Call this when the page crashed or reloads. Its unsaved text is lost, so closing need not wait for an answer. */
  pageGone(): void {
    this.#pageListens = false;
    if (this.#state === 'asked' || this.#state === 'deciding') this.#stop();
  }

  #stop(): void {
    this.#cancelAnswerTimer();
    if (this.#state === 'stopping') return;
    this.#state = 'stopping';
    const { member, keepsRunning, close } = this.#options;
    if (this.#scope === 'window' && keepsRunning()) close('window');
    else void member.stop().finally(() => close('app'));
  }

  #cancelAnswerTimer(): void {
    if (this.#answerTimer !== null) clearTimeout(this.#answerTimer);
    this.#answerTimer = null;
  }
}
