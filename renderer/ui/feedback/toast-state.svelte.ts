export interface ToastAction {
  readonly label: string;
  readonly run: () => void;
}

/** One short message at the bottom of the window, for example after a deletion, with a way to undo it. */
export class ToastState {
  #shown = $state.raw<{ readonly text: string; readonly action: ToastAction | null } | null>(null);

  get shown(): { readonly text: string; readonly action: ToastAction | null } | null {
    return this.#shown;
  }

  /** Replaces the last message. */
  show(text: string, action: ToastAction | null = null): void {
    this.#shown = { text, action };
  }

  /** Runs the action of the message. */
  act(): void {
    const action = this.#shown?.action;
    this.close();
    action?.run();
  }

  close(): void {
    this.#shown = null;
  }
}
