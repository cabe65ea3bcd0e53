import { failureCode } from '../../client/failure.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';

export interface ToastAction {
  readonly label: string;
  readonly run: () => void;
}

/** The current toast, which can have an action such as Undo. */
export class ToastState {
  #shown = $state.raw<{ readonly text: string; readonly action: ToastAction | null } | null>(null);
  #isAboutLastStep = false;

  get shown(): { readonly text: string; readonly action: ToastAction | null } | null {
    return this.#shown;
  }

  /** Replaces the current toast. */
  show(text: string, action: ToastAction | null = null): void {
    this.#shown = { text, action };
    this.#isAboutLastStep = false;
  }

  /** Runs `work`, and shows any failure as a toast. */
  async catching(work: () => unknown): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.show(i18n.messages.failures[failureCode(error)]);
    }
  }

  /** Shows a message that only holds until the next step in a note, such as how to undo the last one. */
  showStep(text: string): void {
    this.show(text);
    this.#isAboutLastStep = true;
  }

  /** Call this once undo no longer applies to the announced step. */
  stepIsOver(): void {
    if (this.#isAboutLastStep) this.close();
  }

  /** Closes the toast and runs its action. */
  act(): void {
    const action = this.#shown?.action;
    this.close();
    action?.run();
  }

  close(): void {
    this.#shown = null;
  }
}
