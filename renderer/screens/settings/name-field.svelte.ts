import { Action } from '../../ui/action.svelte.ts';

/** A field that edits a stored name, which changes only when the form is submitted. */
export class NameField {
  readonly saving = new Action();
  readonly #stored: () => string;
  readonly #store: (name: string) => Promise<unknown>;
  #draft = $state<string | null>(null);
  #isSaved = $state(false);

  constructor(stored: () => string, store: (name: string) => Promise<unknown>) {
    this.#stored = stored;
    this.#store = store;
  }

  get text(): string {
    return this.#draft ?? this.#stored();
  }

  set text(text: string) {
    this.#draft = text;
    this.#isSaved = false;
  }

  /** The name that saving would leave. A blank field keeps the stored one. */
  get name(): string {
    return this.text.trim() || this.#stored();
  }

  get isChanged(): boolean {
    return this.name !== this.#stored();
  }

  get isSaved(): boolean {
    return this.#isSaved;
  }

  async submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!this.isChanged) return;
    this.#isSaved = await this.saving.run(() => this.#store(this.name));
    if (this.#isSaved) this.#draft = null;
  }
}
