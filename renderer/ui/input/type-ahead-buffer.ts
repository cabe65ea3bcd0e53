/**
 * Buffers typing until the intended field exists, so that it does not go to the previously focused control. Uses a
 * hidden textarea, so that IMEs, Backspace and pasting work.
 */
export class TypeAheadBuffer {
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
