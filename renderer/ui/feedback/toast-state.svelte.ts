export interface ToastAction {
  readonly label: string;
  readonly run: () => void;
}

/** One short message at the bottom of the window, for example after a deletion, with a way to undo it. */
export class ToastState {
  #shown = $state.raw<{ readonly text: string; readonly action: ToastAction | null } | null>(null);
  #isAboutLastStep = false;

  get shown(): { readonly text: string; readonly action: ToastAction | null } | null {
    return this.#shown;
  }

  /** Replaces the last message. */
  show(text: string, action: ToastAction | null = null): void {
    this.#shown = { text, action };
    this.#isAboutLastStep = false;
  }

  /** Shows a message that says how to undo the last step in a note. */
  showStep(text: string): void {
    this.show(text);
    this.#isAboutLastStep = true;
  }

  /** Undo would now take back something else. */
  stepIsOver(): void {
    if (this.#isAboutLastStep) this.close();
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
