import { Decoration, WidgetType } from '@codemirror/view';

/** Shows other text in place of a mark: a bullet, a number, the character of an entity, or a line break. */
export const replacementText = (text: string, className = ''): Decoration =>
  Decoration.replace({ widget: new TextInPlace(text, className) });

class TextInPlace extends WidgetType {
  readonly text: string;
  readonly #className: string;

  constructor(text: string, className: string) {
    super();
    this.text = text;
    this.#className = className;
  }

  override eq(other: TextInPlace): boolean {
    return other.text === this.text && other.#className === this.#className;
  }

  override get lineBreaks(): number {
    return this.text === '\n' ? 1 : 0;
  }

  toDOM(): HTMLElement {
    const element = document.createElement('span');
    element.className = this.#className;
    element.textContent = this.text;
    return element;
  }

  override ignoreEvent(): boolean {
    return false;
  }
}
