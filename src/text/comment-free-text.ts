import { countLeading } from '../raft/binary-search.ts';
import { criticMarksIn, type CriticMark } from '../notes/text/critic-marks.ts';
import type { Splice } from '../notes/text/splices.ts';

/** A text with its comment markup stripped, and the mapping back to the source. */
export class CommentFreeText {
  readonly text: string;
  readonly marks: readonly CriticMark[];
  readonly sourceLength: number;
  /**
   * The spans between the marks, including empty ones. `from` and `to` are source positions, and `at` is a position in
   * `text`.
   */
  readonly parts: readonly BarePart[];

  constructor(source: string, marks: readonly CriticMark[] = criticMarksIn(source)) {
    const parts: BarePart[] = [];
    let text = '';
    for (const [i, { from: to }] of [...marks, { from: source.length }].entries()) {
      const from = marks[i - 1]?.to ?? 0;
      parts.push({ from, to, at: text.length });
      text += source.slice(from, to);
    }
    this.text = text;
    this.parts = parts;
    this.marks = marks;
    this.sourceLength = source.length;
  }

  /** Maps a character's position in `text` to the source. */
  sourceOf(position: number): number {
    const { from, at } = this.#lastPartUpTo('at', position);
    return from + position - at;
  }

  /** Maps a source position to `text`. */
  positionOf(position: number): number {
    const { from, to, at } = this.#lastPartUpTo('from', position);
    return at + Math.min(position, to) - from;
  }

  /**
   * Converts a splice of `text` into splices of the source that leave all marks intact. A replacement replaces the
   * first character and deletes the rest. Two people who accept a suggestion concurrently therefore make the same
   * replacement, which is applied once (rebase.ts), even if only one of them has seen a comment inside the passage.
   */
  splicesFor({ from, to, insert }: Splice): Splice[] {
    const start = from === to ? this.#betweenPassages(from) : this.sourceOf(from);
    const [first = ''] = this.text.slice(from, to);
    const rest = start + first.length;
    const end = from === to ? start : this.sourceOf(to - 1) + 1;
    const deletions = this.parts
      .slice(this.#lastIndexUpTo('from', start), this.#lastIndexUpTo('from', end) + 1)
      .map((part) => ({ from: Math.max(rest, part.from), to: Math.min(end, part.to), insert: '' }));
    return [{ from: start, to: rest, insert }, ...deletions.filter((part) => part.from < part.to)];
  }

  /** Returns the position in the source after the passages that end at a position of `text`, and before those that start there. */
  #betweenPassages(position: number): number {
    let at = this.sourceOf(position);
    for (let i = this.#lastIndexUpTo('at', position) - 1; ; i -= 1) {
      const mark = this.marks[i];
      if (mark?.type !== 'start' || mark.to !== at) return at;
      at = mark.from;
    }
  }

  #lastPartUpTo(start: 'from' | 'at', position: number): BarePart {
    return this.parts[this.#lastIndexUpTo(start, position)] ?? { from: 0, to: 0, at: 0 };
  }

  #lastIndexUpTo(start: 'from' | 'at', position: number): number {
    return Math.max(
      0,
      countLeading(this.parts.length, (index) => (this.parts[index]?.[start] ?? Infinity) <= position) - 1,
    );
  }
}

interface BarePart {
  readonly from: number;
  readonly to: number;
  readonly at: number;
}
