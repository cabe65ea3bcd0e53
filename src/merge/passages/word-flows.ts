/**
 * Finds splits and joins. Two lines are *linked* if, on one side, one lost words that the other gained, with no
 * unchanged line of text between them. In a split, a new line gains the words; in a join, a deleted line loses them.
 */
import { isTouchedBy, textOn, type AlignedLines, type DeletedLine, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isReplaced } from '../words/likeness.ts';
import { isBlank, isRow, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { sentencesOf, WordBag } from '../words/word-bag.ts';

export const maxLinesInPassage = 100;
/** How many shared words it takes to link two lines. Fewer often match by chance, unless they make up most of a line. */
const tellingWords = 3;

/** The words that a side removed from a line and added to it. */
interface Flow {
  readonly lost: WordBag;
  readonly gained: WordBag;
}

export class WordFlows {
  /** All places in merge order, including the lines that both sides deleted. */
  readonly places: readonly LinePlace[];
  readonly #orders: PerSide<readonly LinePlace[]>;
  readonly #oldOrder: readonly LinePlace[];
  readonly #quoted: ReadonlySet<LinePlace>;
  readonly #budget: DiffBudget;
  readonly #indexes = new Map<readonly LinePlace[], Map<LinePlace, number>>();
  readonly #flows = mapSides(() => new Map<LinePlace, Flow>());

  constructor(
    { places, orders, oldOrder, deletedByBoth }: AlignedLines,
    quoted: ReadonlySet<LinePlace>,
    budget: DiffBudget,
  ) {
    this.places = withDeletedLines(places, deletedByBoth);
    this.#orders = orders;
    this.#oldOrder = oldOrder;
    this.#quoted = quoted;
    this.#budget = budget;
  }

  /** Returns a place and all places transitively linked to it. */
  linkedWith(start: LinePlace): LinePlace[] {
    const linked = new Set([start]);
    for (const place of linked) {
      if (linked.size > maxLinesInPassage) return [start];
      for (const side of sides) for (const partner of this.#partnersOf(place, side)) linked.add(partner);
    }
    return [...linked];
  }

  /** Filters the places down to those that a side has, in that side's order. */
  sorted(places: readonly LinePlace[], side: Side): LinePlace[] {
    const indexOf = (place: LinePlace): number => this.#indexIn(this.#orders[side], place) ?? 0;
    return places.filter(({ lines }) => lines[side] !== null).sort((a, b) => indexOf(a) - indexOf(b));
  }

  oldIndexOf(place: LinePlace): number {
    return this.#indexIn(this.#oldOrder, place) ?? 0;
  }

  /** Returns the places of a side from the first to the last of the given ones. */
  span(places: readonly LinePlace[], side: Side): LinePlace[] {
    const order = this.#orders[side];
    const indexes = this.sorted(places, side).flatMap((place) => this.#indexIn(order, place) ?? []);
    const span = order.slice(indexes[0] ?? 0, (indexes.at(-1) ?? -1) + 1);
    return span.filter(({ lines }) => lines[side] !== null);
  }

  /** Returns the places around one that a side touched, up to the nearest lines of text that it left unchanged. */
  near(place: LinePlace, side: Side): LinePlace[] {
    return [...new Set([this.places, ...this.#orders].flatMap((order) => this.#neighboursIn(order, place, side)))];
  }

  #partnersOf(place: LinePlace, side: Side): LinePlace[] {
    if (!this.#canFlow(place, side)) return [];
    return this.near(place, side).filter(
      (other) =>
        this.#canFlow(other, side) && (this.#gaveWords(place, other, side) || this.#gaveWords(other, place, side)),
    );
  }

  #neighboursIn(order: readonly LinePlace[], place: LinePlace, side: Side): LinePlace[] {
    const start = this.#indexIn(order, place);
    if (start === undefined) return [];
    const neighbours: LinePlace[] = [];
    for (const direction of [-1, 1]) {
      for (let distance = 1; distance <= maxLinesInPassage; distance += 1) {
        const next = order[start + direction * distance];
        if (next === undefined || (!next.isChanged[side] && !isBlank(textOn(next, side)))) break;
        neighbours.push(next);
      }
    }
    return neighbours;
  }

  /** Rows are merged by cell, and never split or joined. */
  #canFlow(place: LinePlace, side: Side): boolean {
    const text = place.lines[side]?.text ?? place.base ?? '';
    return isTouchedBy(place, side) && !isRow(text) && !this.#quoted.has(place) && this.#budget.remaining > 0;
  }

  #gaveWords(from: LinePlace, to: LinePlace, side: Side): boolean {
    const { lost } = this.#flowOf(from, side);
    const { gained } = this.#flowOf(to, side);
    const smaller = Math.min(lost.size, gained.size);
    const isDeleted = from.lines[side] === null;
    const isNew = to.base === null;
    if (smaller === 0 || !this.#budget.spend(smaller)) return false;
    const shared = lost.shared(gained);
    if (isDeleted && from.lines[otherSide(side)] === null) return this.#wasJoined(from, to, side);
    const isMostOf = (size: number): boolean => 3 * shared >= 2 * size;
    const isWholeLine = (isDeleted && isMostOf(lost.size)) || (isNew && isMostOf(gained.size));
    const isTelling = isWholeLine
      ? shared >= (isDeleted && isNew ? 2 : 1)
      : shared >= tellingWords && isMostOf(smaller);
    if (!isTelling) return false;
    return this.#isGivenUp(from, side) && isWrittenOver(to, side) ? this.#isLiteral(from, to, side) : true;
  }

  /** Returns true if a side deleted or emptied a line, or replaced nearly all its words. */
  #isGivenUp(place: LinePlace, side: Side): boolean {
    const { lost, gained } = this.#flowOf(place, side);
    const losesNearlyAll = 4 * lost.size > 3 * WordBag.of(place.base ?? '').size;
    return !hasBodyText(textOn(place, side)) || (losesNearlyAll && gained.size > 0);
  }

  /**
   * Whether text moved verbatim between two lines. A line that replaces a deleted one may be unrelated, however similar
   * it looks. But a verbatim part of the deleted line indicates a split, and an existing line that gained all its
   * sentences indicates a join.
   */
  #isLiteral(from: LinePlace, to: LinePlace, side: Side): boolean {
    const old = sentencesOf(from.base ?? '');
    const text = sentencesOf(textOn(to, side));
    const whole = old.join('');
    const part = text.join('');
    if (part.length < whole.length && whole.includes(part)) return true;
    return to.base !== null && old.every((sentence) => text.includes(sentence));
  }

  /**
   * A line that both sides deleted only belongs to a passage if both joined it, or one joined it verbatim. Otherwise
   * the deletion would remove newly written words, such as “milk” in `- tea and milk` after both sides deleted `-
   * milk`.
   */
  #wasJoined(deleted: LinePlace, to: LinePlace, side: Side): boolean {
    const { lost } = this.#flowOf(deleted, side);
    const hasGained = (each: Side): boolean => 3 * lost.shared(this.#flowOf(to, each).gained) >= 2 * lost.size;
    const isLiteral = lost.size > tellingWords && textOn(to, side).includes(deleted.base ?? '');
    return to.base !== null && hasGained(side) && (hasGained(otherSide(side)) || isLiteral);
  }

  #flowOf(place: LinePlace, side: Side): Flow {
    return this.#flows[side].getOrInsertComputed(place, () => {
      const before = WordBag.of(place.base ?? '');
      const after = WordBag.of(textOn(place, side));
      return { lost: before.without(after), gained: after.without(before) };
    });
  }

  #indexIn(order: readonly LinePlace[], place: LinePlace): number | undefined {
    if (!this.#indexes.has(order)) this.#indexes.set(order, new Map(order.map((each, i) => [each, i])));
    return this.#indexes.get(order)?.get(place);
  }
}

/** Whether a line is new, was empty, or has had its words replaced. */
function isWrittenOver(place: LinePlace, side: Side): boolean {
  const base = place.base ?? '';
  return !hasBodyText(base) || isReplaced(base, textOn(place, side));
}

/** Puts each line that both sides deleted below the line that was above it. */
function withDeletedLines(places: readonly LinePlace[], deleted: readonly DeletedLine[]): LinePlace[] {
  const below = Map.groupBy(deleted, ({ above }) => above);
  const deletedBelow = (id: LinePlace['id'] | null): LinePlace[] => {
    const lines = [...(below.get(id) ?? [])];
    for (const line of lines) for (const next of below.get(line.id) ?? []) lines.push(next);
    return lines.map(({ place }) => place);
  };
  return [...deletedBelow(null), ...places.flatMap((place) => [place, ...deletedBelow(place.id)])];
}
