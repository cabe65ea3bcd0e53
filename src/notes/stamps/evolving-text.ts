import type { Splice } from '../text/splices.ts';
import { lineDiffSplices } from './difference.ts';
import type { LineId } from './lines.ts';
import { pairEqualKeys } from './pair-lines.ts';

/** A line's text, or null if the line is absent. */
interface LineText {
  readonly id: LineId;
  readonly text: string | null;
}

/** Steps through the versions of a text, and yields the reverse delta of each step. */
export class EvolvingText {
  readonly #order: readonly LineId[];
  readonly #positions: ReadonlyMap<LineId, number>;
  readonly #texts: (string | null)[];

  /** @param order the lines of all versions, from top to bottom */
  constructor(order: readonly LineId[], first: readonly LineText[]) {
    const texts = new Map(first.map(({ id, text }) => [id, text]));
    this.#order = order;
    this.#positions = new Map(order.map((id, position) => [id, position]));
    this.#texts = order.map((id) => texts.get(id) ?? null);
  }

  /**
   * Writes or deletes lines, and returns the splices that undo that. A draft can have thousands of versions, so each stretch of
   * unchanged lines is compared as a single blank line of the same length.
   */
  apply(changes: readonly LineText[]): Splice[] {
    const changed = new Map(changes.map(({ id, text }) => [this.#positions.get(id) ?? -1, text]));
    changed.delete(-1);
    const before: LineText[] = [];
    const after: LineText[] = [];
    let next = 0;
    const skipTo = (end: number): void => {
      const stretch = { id: next, text: this.#blankFor(next, end) };
      before.push(stretch);
      after.push(stretch);
    };
    for (const [position, text] of [...changed].sort(([a], [b]) => a - b)) {
      skipTo(position);
      before.push({ id: position, text: this.#texts[position] ?? null });
      after.push({ id: position, text });
      this.#texts[position] = text;
      next = position + 1;
    }
    skipTo(this.#texts.length);
    return splicesBetween(after, before);
  }

  /** Returns the splices that turn `lines` into the current text. */
  changesFrom(lines: readonly LineText[]): Splice[] {
    return splicesBetween(
      lines,
      this.#order.map((id, position) => ({ id, text: this.#texts[position] ?? null })),
    );
  }

  /** Returns null if none of the lines is present. */
  #blankFor(from: number, to: number): string | null {
    let length = -1;
    for (let position = from; position < to; position += 1) length += (this.#texts[position]?.length ?? -1) + 1;
    return length < 0 ? null : ' '.repeat(length);
  }
}

function splicesBetween(from: readonly LineText[], to: readonly LineText[]): Splice[] {
  const idsOf = (lines: readonly LineText[]): LineId[] => lines.flatMap(({ id, text }) => (text === null ? [] : id));
  const textsOf = (lines: readonly LineText[]): string[] => lines.flatMap(({ text }) => text ?? []);
  return lineDiffSplices(textsOf(from), textsOf(to), pairEqualKeys(idsOf(from), idsOf(to)));
}
