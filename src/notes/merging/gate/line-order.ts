/** The gate's invariants about the order of lines. A line that a person has moved has a new ID, so they never undo a move. */
import { derivedId, type LineId, type StampedLine } from '../../stamps/lines.ts';
import { equalKeys, pairInTurn, type Pairing } from '../../stamps/pair-lines.ts';
import { textOf } from '../passages/merge-passage.ts';
import { quotesIn } from '../passages/quotes.ts';
import { groupBy } from '../places/group-by.ts';
import { lineCountOfProperties } from '../structure/property-pairs.ts';
import { saysSomething } from '../words/line-syntax.ts';
import type { PlainMerge } from './plain-merge.ts';

export class LineOrder {
  readonly #plain: PlainMerge;
  /** The lines that both sides have in the same order. */
  readonly #agreed: ReadonlySet<LineId>;
  /** Two earlier merges can have arranged the same new lines differently. The order of the first side wins then. */
  readonly #sidesDisagree: boolean;

  constructor(plain: PlainMerge) {
    const [first, second] = [idsOf(plain.lines[0]), idsOf(plain.lines[1])];
    this.#plain = plain;
    this.#agreed = new Set(equalKeys(first, second).flatMap(([i]) => first[i] ?? []));
    this.#sidesDisagree = this.#agreed.size < first.length + second.length - plain.aligned.size;
  }

  /** Moves back the lines that a proposal has taken out of the agreed order, whatever IDs it gave them. Null: there are none. */
  restore(lines: readonly StampedLine[]): StampedLine[] | null {
    const expected = this.#recognizedIn(lines);
    const inPlace = new Set(equalKeys(expected, lines).map(([i]) => expected[i]));
    if (inPlace.size === expected.length) return null;
    const [first] = inPlace;
    let anchor = first;
    const groups = groupBy(expected, (line) => (anchor = inPlace.has(line) ? line : anchor));
    const grouped = new Set(expected);
    return lines.flatMap((line) => groups.get(line) ?? (grouped.has(line) ? [] : line));
  }

  /**
   * Returns a new ID for each line that has left the order of a side. A later merge takes the order of common IDs from one version, so
   * it would move such a line back. Under a new ID, the line counts as cut and pasted.
   */
  newIds(lines: readonly StampedLine[]): ReadonlyMap<LineId, LineId> {
    const agreedFirst: Pairing<LineId> = (before, after) =>
      equalKeys(
        before.map((id) => (this.#agreed.has(id) ? id : null)),
        after,
      );
    const merged = idsOf(lines);
    const moved = this.#plain.lines.slice(0, this.#sidesDisagree ? 1 : 2).flatMap((side) => {
      const ids = idsOf(side);
      const unpaired = new Set(ids);
      for (const [i] of pairInTurn(ids, merged, [agreedFirst, equalKeys])) unpaired.delete(ids[i] ?? -1);
      return merged.filter((id) => unpaired.has(id));
    });
    return new Map(moved.map((id) => [id, derivedId('moved', id)]));
  }

  /** Finds the agreed lines in a proposal by their text, in the agreed order. Only a unique text identifies a line. */
  #recognizedIn(lines: readonly StampedLine[]): StampedLine[] {
    const written = groupBy(this.#plain.lines.flat(), ({ text }) => text);
    // The order of properties means nothing, and the versions of a conflict must stay together.
    const inConflicts = new Set(quotesIn(lines, ({ text }) => text).flatMap(({ first, all }) => [...first, ...all]));
    const movable = lines.slice(lineCountOfProperties(textOf(lines))).filter((line) => !inConflicts.has(line));
    const proposed = groupBy(movable, ({ text }) => text);
    return [...this.#agreed].flatMap((id) => {
      const text = this.#plain.keptLine(id)?.text ?? '';
      const found = proposed.get(text) ?? [];
      const isUnique = found.length === 1 && written.get(text)?.every((line) => line.id === id) === true;
      return isUnique && saysSomething(text) ? found : [];
    });
  }
}

function idsOf(lines: readonly StampedLine[]): LineId[] {
  return lines.map(({ id }) => id);
}
