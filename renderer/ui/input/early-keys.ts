/**
 * Collects what a person types while the field for it does not exist yet. Otherwise, the keys would go to the control that had the focus.
 * An invisible field takes them, so that input methods, Backspace and pasting work.
 */
export class EarlyKeys {
  readonly #field = document.createElement('textarea');

  constructor(label: string, typed = '') {
    Object.assign(this.#field, { className: 'visually-hidden', ariaLabel: label, tabIndex: -1, value: typed });
    // If nothing else takes the focus, `keepFocus` returns it to where it came from.
    this.#field.dataset['popup'] = '';
    this.#field.onblur = () => void this.end();
    document.getElementById('app')?.prepend(this.#field);
    this.#field.focus({ preventScroll: true });
  }

  /** Returns the typed text. */
  end(): string {
    this.#field.onblur = null;
    this.#field.remove();
    return this.#field.value;
  }
}
