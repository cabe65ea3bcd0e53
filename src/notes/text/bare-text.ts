import { criticMarksIn, type CriticMark } from './critic-marks.ts';

/** A text without the marks of its comments. */
export class BareText {
  readonly text: string;
  /** The stretches between the marks, also the empty ones. `from` and `to` refer to the source, and `at` to `text`. */
  readonly parts: readonly BarePart[];

  constructor(source: string, marks: readonly CriticMark[] = criticMarksIn(source)) {
    const parts: BarePart[] = [];
    let text = '';
    for (const [i, { from: to }] of [...marks, { from: source.length }].entries()) {
      const from = marks[i - 1]?.to ?? 0;
      parts.push({ from, to, at: text.length });
      text += source.slice(from, to);
    }
    [this.text, this.parts] = [text, parts];
  }

  /** Returns the position in the source of a character of `text`. */
  sourceOf(position: number): number {
    const { from, at } = this.#lastPartUpTo('at', position);
    return from + position - at;
  }

  /** Returns the position in `text` of a position in the source. */
  positionOf(position: number): number {
    const { from, to, at } = this.#lastPartUpTo('from', position);
    return at + Math.min(position, to) - from;
  }

  #lastPartUpTo(start: 'from' | 'at', position: number): BarePart {
    let [low, high] = [0, this.parts.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.parts[middle]?.[start] ?? Infinity) <= position) low = middle;
      else high = middle - 1;
    }
    return this.parts[low] ?? { from: 0, to: 0, at: 0 };
  }
}

interface BarePart {
  readonly from: number;
  readonly to: number;
  readonly at: number;
}
