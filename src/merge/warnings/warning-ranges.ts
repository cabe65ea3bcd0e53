/** Chooses the range that a merge warning covers, so that a single choice resolves it. */
import type { Text } from '@codemirror/state';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { MergeWarningReason } from '../../text/warning-reasons.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import { resultLines, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import { isBlank, isHeading, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import type { MergeWarningLocation } from './warning-locations.ts';
import { findSuspectSentences } from './suspect-sentences.ts';
import { overlap } from './repetitions.ts';

export interface MergeWarningRange extends TextRange {
  readonly reason: MergeWarningReason;
  /** The places from which each side's author is taken. */
  readonly places: PerSide<LinePlace>;
  /** The text that replaces the range if the user picks that side. */
  readonly texts: PerSide<string | null>;
}

/** Two copies are covered by a single warning if they are at most this many characters apart. */
const maxBetweenCopies = 200;

export class MergeWarningRanges {
  readonly #text: Text;
  /** The place of each merged line. */
  readonly #places: readonly (LinePlace | undefined)[];
  readonly #indexes: ReadonlyMap<number, number>;
  /** The places already covered by a block's warning. */
  readonly #covered = new Set<LinePlace | undefined>();

  constructor({ places }: AlignedLines, merged: StampedNote) {
    const byId = new Map(resultLines(places).map(({ line, place }) => [line.id, place]));
    const lines = stampedLinesOf(merged);
    this.#text = merged.text;
    this.#places = lines.map(({ id }) => byId.get(id));
    this.#indexes = new Map(lines.map(({ id }, i) => [id, i]));
  }

  /** Returns null if an earlier range already covers the place, or the note doesn't contain it. */
  ofPlace({ place, texts }: MergeWarningLocation): MergeWarningRange | null {
    const index = this.#indexes.get(place.result[0]?.id ?? -1);
    if (index === undefined || this.#covered.has(place)) return null;
    const author = sides.find((side) => texts[otherSide(side)] === null);
    const reason = place.breaksStructure;
    const isOfBlock = reason === undefined || (reason === 'code' && place.base !== null);
    if (author !== undefined && isOfBlock) return this.#ofBlock(place, index, author);
    const { start, text, versions } = findSuspectSentences(textOfLines(place.result), texts);
    const from = this.#text.line(index + 1).from + start;
    // The gate may have replaced the line.
    if (this.#text.sliceString(from, from + text.length) !== text) return null;
    return { reason: reason ?? 'merged', from, to: from + text.length, places: [place, place], texts: versions };
  }

  ofRepetition(copies: PerSide<TextRange>, flagged: readonly TextRange[]): MergeWarningRange | null {
    const [first, second] = copies.map(({ from }) => this.#places[this.#text.lineAt(from).number - 1]);
    if (first === undefined || second === undefined) return null;
    return { ...repeatedRange(this.#text, copies, flagged), places: [first, second] };
  }

  /**
   * Covers everything that `author` changed or added in a block that the other side deleted. Any lines that the other
   * side wrote in between become that side's text.
   */
  #ofBlock(place: LinePlace, index: number, author: Side): MergeWarningRange {
    const first = this.#endOfBlock(index, -1, author);
    const last = this.#endOfBlock(index, 1, author);
    const places = this.#places.slice(first, last + 1);
    const lines = [...this.#text.iterLines(first + 1, last + 2)];
    for (const each of places) this.#covered.add(each);
    const texts = mapSides((side) => {
      const own = lines.filter((_, i) => places[i]?.lines[side] !== null);
      return own.every(isBlank) ? null : own.join('\n');
    });
    const survivor = places.find((each) => each?.lines[otherSide(author)] === null && each.base !== null);
    return {
      reason: survivor === undefined ? 'displaced' : 'deleted',
      from: this.#text.line(first + 1).from,
      to: this.#text.line(last + 1).to,
      places: [survivor ?? place, survivor ?? place],
      texts,
    };
  }

  /** A block ends at text that both sides have, at a conflict, or where its author starts a new section. */
  #endOfBlock(start: number, step: 1 | -1, author: Side): number {
    let end = start;
    for (let i = start + step; ; i += step) {
      const place = this.#places[i];
      if (place === undefined || place.finding === 'two-versions' || this.#covered.has(place)) return end;
      const text = textOn(place, author);
      if (place.lines[otherSide(author)] !== null) {
        if (hasBodyText(text)) return end;
      } else if (place.base === null && isHeading(text)) return end;
      else if (!isBlank(text)) end = i;
    }
  }
}

/**
 * Covers both copies, giving each side the text without the other's copy. If they are far apart, or `flagged` text
 * lies between them, covers only the later one.
 */
export function repeatedRange(
  merged: Text,
  copies: PerSide<TextRange>,
  flagged: readonly TextRange[],
): Omit<MergeWarningRange, 'places'> {
  const upperSide = copies[0].from < copies[1].from ? 0 : 1;
  const upper = copies[upperSide];
  const lower = copies[otherSide(upperSide)];
  const slice = (from: number, to: number): string => merged.sliceString(from, to);
  const common = { reason: 'repeated', to: lower.to } as const;
  const between = slice(upper.to, lower.from);
  // Picking a side must not join two lines, or remove the marker from the rest of an item.
  const areSeparable = !between.includes('\n') || copies.every((copy) => fillsLines(merged, copy));
  const enclosesWarning = flagged.some((each) => overlap(each, { from: upper.to, to: lower.from }));
  if (between.length > maxBetweenCopies || !areSeparable || enclosesWarning) {
    const texts = mapSides((side) => (side === upperSide ? null : slice(lower.from, lower.to)));
    return { ...common, from: lower.from, texts };
  }
  const withUpper = slice(upper.from, lower.from).trimEnd();
  const withLower = slice(upper.to, lower.to).replace(/^ *\n*/, '');
  return { ...common, from: upper.from, texts: mapSides((side) => (side === upperSide ? withUpper : withLower)) };
}

function fillsLines(merged: Text, { from, to }: TextRange): boolean {
  return merged.lineAt(from).from === from && merged.lineAt(to).to === to;
}
