/**
 * A hard-wrapped paragraph is one text. Merged line by line, a changed line would stay as a fragment of a paragraph that the other side
 * has rewritten or deleted:
 *
 *     base                  side 0           side 1                result
 *     We meet at the old    Stay at home.    We meet at the old    Stay at home.
 *     gate at nine.                          gate at ten.          > We meet at the old
 *                                                                  > gate at ten.
 */
import { wordsOf } from '../../text/tokens.ts';
import { newLine, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isReplaced } from '../words/likeness.ts';
import { isFence, isProse, parentsOf, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { continuesParagraph, isHardWrapped, isParagraphLine } from '../words/wrapping.ts';
import { maxLinesInPassage, type WordFlows } from './word-flows.ts';

type Paragraph = readonly LinePlace[];

/** Whole paragraphs of the base and of both sides, with the lines between them. */
export interface ParagraphSpan {
  readonly places: readonly LinePlace[];
  /** Null if a side replaced the old paragraph with a new one, however similar. */
  readonly base: string | null;
}

export class Paragraphs {
  readonly #old: ParagraphIndex;
  readonly #orders: AlignedLines['orders'];
  readonly #flows: WordFlows;
  readonly #quoted: ReadonlySet<LinePlace>;
  readonly #budget: DiffBudget;
  #indexesOfSides: PerSide<ParagraphIndex> | undefined;

  constructor(
    { oldOrder, orders }: AlignedLines,
    flows: WordFlows,
    quoted: ReadonlySet<LinePlace>,
    budget: DiffBudget,
  ) {
    this.#old = new ParagraphIndex(oldOrder, ({ base }) => base);
    this.#orders = orders;
    this.#flows = flows;
    this.#quoted = quoted;
    this.#budget = budget;
  }

  /** Returns the old hard-wrapped paragraphs that cannot be merged line by line. */
  contested(): Paragraph[] {
    return this.#old.paragraphs.filter(
      (old) =>
        old.length > 1 &&
        old.length <= maxLinesInPassage &&
        old.some((_, i) => this.#isContested(old, i)) &&
        isHardWrapped(old.map(({ base }) => base ?? '')),
    );
  }

  /** Returns an old paragraph together with whatever each side turned it into. */
  around(old: Paragraph): ParagraphSpan | null {
    const places = new Set([...old, ...sides.flatMap((side) => this.#replacementOf(old, side))]);
    for (let size = 0; size < places.size;) {
      size = places.size;
      for (const index of [this.#old, ...this.#ofSides]) {
        if (places.size > maxLinesInPassage || !this.#budget.spend(places.size)) return null;
        for (const place of index.span(places)) places.add(place);
      }
    }
    const oldLines = this.#old.span(places);
    const isAccountedFor = (place: LinePlace): boolean => place.base === null || oldLines.includes(place);
    if (![...places].every((place) => isAccountedFor(place) && !this.#quoted.has(place))) return null;
    const base = oldLines.map((place) => place.base).join('\n');
    const isWrittenAnew = (side: Side): boolean => {
      const words = this.#ofSides[side].span(places).flatMap((place) => wordsOf(textOn(place, side)));
      const keepsNoLine = oldLines.every((place) => isGone(place, side));
      return keepsNoLine && words.length > 0 && words.join(' ') !== wordsOf(base).join(' ');
    };
    return { places: [...places], base: sides.some(isWrittenAnew) ? null : base };
  }

  /**
   * Like `around`, for a one-line paragraph that one side edited. Returns null unless the other side replaced it with a
   * new paragraph.
   */
  withReplacement(place: LinePlace): ParagraphSpan | null {
    const old = this.#old.paragraphOf(place);
    const [deleter, ...more] = sides.filter((side) => isGone(place, side));
    if (deleter === undefined || more.length > 0 || old.length !== 1 || !isProse(place.base ?? '')) return null;
    return this.#replacementOf(old, deleter).length === 0 ? null : this.around(old);
  }

  /** Built lazily: most merges don't need these indexes, which account for a tenth of a long merge's time. */
  get #ofSides(): PerSide<ParagraphIndex> {
    this.#indexesOfSides ??= mapSides(
      (side) => new ParagraphIndex(this.#orders[side], ({ lines }) => lines[side]?.text ?? null),
    );
    return this.#indexesOfSides;
  }

  /** Small changes confined to their own lines don't need a paragraph-level merge. */
  #isContested(old: Paragraph, index: number): boolean {
    const place = old[index];
    const neighbours = [old[index - 1], old[index + 1]].filter((each) => each !== undefined);
    if (place === undefined) return false;
    return sides.some((side) => {
      const other = otherSide(side);
      if (!differs(place, side)) return false;
      const isLost = isGone(place, side) || isReplaced(place.base ?? '', textOn(place, side));
      const hasNewNeighbour = (each: Side): boolean =>
        this.#ofSides[each].neighboursOf(place).some((neighbour) => newLine(neighbour, each) !== null);
      if (differs(place, other))
        return isLost || hasNewNeighbour(side) || neighbours.some((neighbour) => differs(neighbour, side));
      const isChangedByOther = (neighbour: LinePlace): boolean =>
        neighbour.lines[other] !== null && differs(neighbour, other);
      return isLost && (hasNewNeighbour(other) || neighbours.some(isChangedByOther));
    });
  }

  /**
   * Returns the nearby new paragraphs that received words from the old one, or else the only one that took its place.
   */
  #replacementOf(old: Paragraph, side: Side): LinePlace[] {
    const touched = old.filter((place) => differs(place, side));
    if (touched.length === 0) return [];
    const near = [
      ...new Set([touched[0], touched.at(-1)].flatMap((place) => (place ? this.#flows.near(place, side) : []))),
    ];
    const paragraphs = new Set(near.map((place) => this.#ofSides[side].paragraphOf(place)));
    const fresh = [...paragraphs].filter((each) => each.length > 0 && each.every(({ base }) => base === null));
    if (!this.#budget.spend(near.length * old.length)) return [];
    const lost = phrasesIn(touched.map(({ base }) => base ?? ''));
    const similar = fresh.filter((paragraph) => {
      const phrases = phrasesIn(paragraph.map((place) => textOn(place, side)));
      const shared = [...phrases].filter((phrase) => lost.has(phrase)).length;
      return shared > 0 && 3 * shared >= Math.min(phrases.size, lost.size);
    });
    if (similar.length > 0) return similar.flat();
    const isDeleted = (place: LinePlace): boolean => isGone(place, side) && hasBodyText(place.base ?? '');
    const isOnlyDeletion = old.every(isDeleted) && near.filter(isDeleted).every((place) => old.includes(place));
    const additions = near.filter((place) => hasBodyText(newLine(place, side)?.text ?? ''));
    const [only = []] = fresh;
    const isProseOnly =
      additions.every((place) => only.includes(place)) && only.some((place) => isProse(textOn(place, side)));
    return isOnlyDeletion && isProseOnly ? [...only] : [];
  }
}

/** The paragraphs of one text: that of a side, or the base. */
class ParagraphIndex {
  readonly paragraphs: LinePlace[][] = [];
  readonly #order: readonly LinePlace[];
  readonly #positions: ReadonlyMap<LinePlace, number>;
  readonly #byPlace = new Map<LinePlace, Paragraph>();

  /** `textOf` returns null for a place that is not in this text. */
  constructor(order: readonly LinePlace[], textOf: (place: LinePlace) => string | null) {
    this.#order = order.filter((place) => textOf(place) !== null);
    this.#positions = new Map(this.#order.map((place, i) => [place, i]));
    const texts = this.#order.map((place) => textOf(place) ?? '');
    const parents = parentsOf(texts);
    for (const [i, place] of this.#order.entries()) {
      const text = texts[i] ?? '';
      if (!isParagraphLine(text) || isFence(texts[parents[i] ?? -1] ?? '')) continue;
      let paragraph = this.paragraphs.at(-1);
      if (paragraph === undefined || !continuesParagraph(texts[i - 1] ?? '', text))
        this.paragraphs.push((paragraph = []));
      paragraph.push(place);
      this.#byPlace.set(place, paragraph);
    }
  }

  paragraphOf(place: LinePlace): Paragraph {
    return this.#byPlace.get(place) ?? [];
  }

  /** Returns the lines directly above and below within the paragraph. */
  neighboursOf(place: LinePlace): LinePlace[] {
    const position = this.#positions.get(place) ?? 0;
    const paragraph = this.#byPlace.get(place);
    const around = [this.#order[position - 1], this.#order[position + 1]].filter((each) => each !== undefined);
    return paragraph === undefined ? [] : around.filter((each) => this.#byPlace.get(each) === paragraph);
  }

  /** Returns the lines from the first to the last paragraph that has one of the places. */
  span(places: ReadonlySet<LinePlace>): LinePlace[] {
    const ends = [...places].flatMap((place) => {
      const paragraph = this.#byPlace.get(place) ?? [place];
      return [paragraph[0], paragraph.at(-1)].flatMap((end) => (end && this.#positions.get(end)) ?? []);
    });
    return ends.length === 0 ? [] : this.#order.slice(Math.min(...ends), Math.max(...ends) + 1);
  }
}

/** Returns true if a side has deleted or emptied a line. */
function isGone(place: LinePlace, side: Side): boolean {
  return !hasBodyText(textOn(place, side));
}

function differs({ lines, base }: LinePlace, side: Side): boolean {
  return lines[side]?.text !== base;
}

/** Returns word bigrams. Unrelated paragraphs share some words, but few bigrams. */
function phrasesIn(lines: readonly string[]): Set<string> {
  const words = wordsOf(lines.join(' ').toLowerCase());
  return new Set(words.slice(1).map((word, i) => `${words[i]} ${word}`));
}
