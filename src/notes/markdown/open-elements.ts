/**
 * The elements that the HTML writer has begun and must still close, one for each node around its position.
 *
 * `<details>` is no such node: its two tags stand in different paragraphs. So each element counts the details that have begun in
 * it, and closes those that the note leaves open.
 */
import type { Direction } from './direction.ts';

interface OpenElement {
  close: string;
  readonly direction: Direction;
  details: number;
}

const detailsEnd = '</details>\n';

export class OpenElements {
  readonly #elements: OpenElement[] = [];

  /** The direction that the next element inherits. */
  get direction(): Direction {
    return this.#elements.at(-1)?.direction ?? 'ltr';
  }

  push(close: string, direction = this.direction): void {
    this.#elements.push({ close, direction, details: 0 });
  }

  /** Returns the HTML that closes the innermost element. */
  pop(): string {
    const { close = '', details = 0 } = this.#elements.pop() ?? {};
    return detailsEnd.repeat(details) + close;
  }

  /** `levelsUp`: 0 if the details stand in the innermost element, 1 if they stand in the element around it. */
  beginDetails(levelsUp: number): void {
    const container = this.#elements.at(-1 - levelsUp);
    if (container !== undefined) container.details += 1;
  }

  /** Returns the HTML for an end tag. A tag in a deeper element, such as an item, takes effect after that element. */
  endDetails(levelsUp: number): string {
    const index = this.#elements.map(({ details }) => details > 0).lastIndexOf(true);
    const [container, inner] = [this.#elements[index], this.#elements[index + 1]];
    if (container === undefined) return '';
    container.details -= 1;
    if (inner === undefined || index === this.#elements.length - 1 - levelsUp) return detailsEnd;
    inner.close += detailsEnd;
    return '';
  }
}
