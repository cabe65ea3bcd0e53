import { on } from 'svelte/events';

/** Notices when the user is neither typing, nor composing with an input method, nor holding a mouse button. */
export class InputPauses {
  readonly #pauseMs: number;
  readonly #stops: readonly (() => void)[];
  #lastKeyAtMs = -Infinity;
  #isComposing = false;
  #isPressing = false;

  constructor(pauseMs: number) {
    this.#pauseMs = pauseMs;
    const listen = (types: readonly string[], notice: (type: string) => unknown): (() => void)[] =>
      types.map((type) => on(window, type, () => void notice(type), { capture: true }));
    this.#stops = [
      ...listen(['keydown', 'beforeinput'], () => (this.#lastKeyAtMs = performance.now())),
      ...listen(['compositionstart', 'compositionend'], (type) => (this.#isComposing = type === 'compositionstart')),
      ...listen(['pointerdown', 'pointerup', 'pointercancel'], (type) => (this.#isPressing = type === 'pointerdown')),
    ];
  }

  /** Calls `run` once, at once if the user is pausing now. Returns a function that cancels the call. */
  atNext(run: () => void): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const attempt = (): void => {
      const isHeld = this.#isComposing || this.#isPressing;
      const waitMs = isHeld ? this.#pauseMs : this.#lastKeyAtMs + this.#pauseMs - performance.now();
      if (waitMs > 0) timer = setTimeout(attempt, waitMs);
      else run();
    };
    attempt();
    return () => clearTimeout(timer);
  }

  stop(): void {
    for (const stop of this.#stops) stop();
  }
}
