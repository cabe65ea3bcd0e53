/**
 * The HTML writer's stack of open elements, one per enclosing syntax node.
 *
 * `<details>` has no such node, because its two tags are in different paragraphs. Each element therefore counts the
 * `<details>` opened inside it, and closes any that the note leaves open.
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

  /** `levelsUp` is 0 if the `<details>` is in the innermost element, and 1 if it is in that element's parent. */
  beginDetails(levelsUp: number): void {
    const container = this.#elements.at(-1 - levelsUp);
    if (container !== undefined) container.details += 1;
  }

  /** Returns the HTML for an end tag. A tag in a deeper element, such as an item, takes effect after that element. */
  endDetails(levelsUp: number): string {
    const index = this.#elements.map(({ details }) => details > 0).lastIndexOf(true);
    const container = this.#elements[index];
    const inner = this.#elements[index + 1];
    if (container === undefined) return '';
    container.details -= 1;
    if (inner === undefined || index === this.#elements.length - 1 - levelsUp) return detailsEnd;
    inner.close += detailsEnd;
    return '';
  }
}
