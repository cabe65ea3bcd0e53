/** The gate's line-order invariants. A line that a user moved has a new ID, so enforcing them never undoes a move. */
import { derivedId, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { pairEqualKeys, applyPairings, type Pairing } from '../../notes/stamps/pair-lines.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import { quotesIn } from '../passages/quotes.ts';
import { frontMatterLineCount } from '../structure/property-pairs.ts';
import { hasBodyText } from '../words/line-syntax.ts';
import type { PlainMerge } from './plain-merge.ts';

export class LineOrder {
  readonly #plain: PlainMerge;
  /** The lines that both sides have in the same order. */
  readonly #agreed: ReadonlySet<LineId>;
  /** Two earlier merges may have ordered the same new lines differently, in which case the first side's order wins. */
  readonly #sidesDisagree: boolean;

  constructor(plain: PlainMerge) {
    const first = idsOf(plain.lines[0]);
    const second = idsOf(plain.lines[1]);
    this.#plain = plain;
    this.#agreed = new Set(pairEqualKeys(first, second).flatMap(([i]) => first[i] ?? []));
    this.#sidesDisagree = this.#agreed.size < first.length + second.length - plain.aligned.size;
  }

  /**
   * Moves lines back into the agreed order, whatever IDs the proposal gave them. Returns null if none were out of
   * order.
   */
  restore(lines: readonly StampedLine[]): StampedLine[] | null {
    const expected = this.#recognizedIn(lines);
    const inPlace = new Set(pairEqualKeys(expected, lines).map(([i]) => expected[i]));
    if (inPlace.size === expected.length) return null;
    const [first] = inPlace;
    let anchor = first;
    const groups = Map.groupBy(expected, (line) => (anchor = inPlace.has(line) ? line : anchor));
    const grouped = new Set(expected);
    return lines.flatMap((line) => groups.get(line) ?? (grouped.has(line) ? [] : line));
  }

  /**
   * Returns a new ID for each line that is out of order relative to either side. A later merge takes the order of
   * shared IDs from one version and would move the line back, whereas a new ID makes it count as cut and pasted.
   */
  newIds(lines: readonly StampedLine[]): ReadonlyMap<LineId, LineId> {
    const agreedFirst: Pairing<LineId> = (before, after) =>
      pairEqualKeys(
        before.map((id) => (this.#agreed.has(id) ? id : null)),
        after,
      );
    const merged = idsOf(lines);
    const moved = this.#plain.lines.slice(0, this.#sidesDisagree ? 1 : 2).flatMap((side) => {
      const ids = idsOf(side);
      const unpaired = new Set(ids);
      for (const [i] of applyPairings(ids, merged, [agreedFirst, pairEqualKeys])) unpaired.delete(ids[i] ?? -1);
      return merged.filter((id) => unpaired.has(id));
    });
    return new Map(moved.map((id) => [id, derivedId('moved', id)]));
  }

  /** Finds the agreed lines in a proposal by their text, in the agreed order. Only a unique text identifies a line. */
  #recognizedIn(lines: readonly StampedLine[]): StampedLine[] {
    const written = Map.groupBy(this.#plain.lines.flat(), ({ text }) => text);
    // Property order doesn't matter, and the versions in a conflict must stay together.
    const inConflicts = new Set(quotesIn(lines, ({ text }) => text).flatMap(({ first, all }) => [...first, ...all]));
    const movable = lines.slice(frontMatterLineCount(textOfLines(lines))).filter((line) => !inConflicts.has(line));
    const proposed = Map.groupBy(movable, ({ text }) => text);
    return [...this.#agreed].flatMap((id) => {
      const text = this.#plain.keptLine(id)?.text ?? '';
      const found = proposed.get(text) ?? [];
      const isUnique = found.length === 1 && written.get(text)?.every((line) => line.id === id) === true;
      return isUnique && hasBodyText(text) ? found : [];
    });
  }
}

function idsOf(lines: readonly StampedLine[]): LineId[] {
  return lines.map(({ id }) => id);
}
