import { countLeading } from '../../system/binary-search.ts';
import { commonTextEnds } from '../text/common-ends.ts';
/**
 * Pairs the lines of two texts. The state machine uses these rules, so they change only with a feature level. They are therefore
 * separate from text-diff.ts, and use no library.
 */

/** The indexes of one line before and after a change. */
export type IndexPair = readonly [before: number, after: number];
/** Returns pairs in ascending order. */
export type Pairing<Line> = (before: readonly Line[], after: readonly Line[]) => IndexPair[];

/**
 * Matches old lines to new ones. Identical lines are matched first, so that pasting over the whole text changes little.
 * Empty lines are matched later, because they are all identical.
 */
export function pairTexts(before: readonly string[], after: readonly string[]): IndexPair[] {
  return applyPairings(before, after, textPairings);
}

const textPairings: readonly Pairing<string>[] = [
  pairEqualEnds,
  (before, after) =>
    pairEqualKeys(
      before.map((line) => line || null),
      after.map((line) => line || null),
    ),
  pairEqualEnds,
  pairSuccessors,
];

/** Applies each pairing to the gaps that the previous ones left. */
export function applyPairings<Line>(
  before: readonly Line[],
  after: readonly Line[],
  pairings: readonly Pairing<Line>[],
): IndexPair[] {
  const pairs: IndexPair[] = [];
  const fill = ([i, j]: IndexPair, end: IndexPair, turn: number): void => {
    const pairing = pairings[turn];
    if (pairing === undefined || i === end[0] || j === end[1]) return;
    let start: IndexPair = [i, j];
    for (const [a, b] of pairing(before.slice(i, end[0]), after.slice(j, end[1]))) {
      fill(start, [i + a, j + b], turn + 1);
      pairs.push([i + a, j + b]);
      start = [i + a + 1, j + b + 1];
    }
    fill(start, end, turn + 1);
  };
  fill([0, 0], [before.length, after.length], 0);
  return pairs;
}

/** Pairs the equal lines at the start and at the end. */
export function pairEqualEnds(before: readonly string[], after: readonly string[]): IndexPair[] {
  const shorter = Math.min(before.length, after.length);
  const pairs: IndexPair[] = [];
  while (pairs.length < shorter && before[pairs.length] === after[pairs.length])
    pairs.push([pairs.length, pairs.length]);
  let end = 0;
  while (end < shorter - pairs.length && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  for (; end > 0; end -= 1) pairs.push([before.length - end, after.length - end]);
  return pairs;
}

/**
 * Finds the longest order-preserving matching of lines with equal keys. The nth occurrence of a key can only match the
 * nth on the other side, and null never matches.
 */
export function pairEqualKeys<Key>(before: readonly (Key | null)[], after: readonly (Key | null)[]): IndexPair[] {
  interface Chain {
    readonly pair: IndexPair;
    readonly previous: Chain | undefined;
  }
  const places = new Map<Key | null, number[]>();
  for (let j = after.length - 1; j >= 0; j -= 1) {
    const key = after[j] ?? null;
    if (key !== null && places.get(key)?.push(j) === undefined) places.set(key, [j]);
  }
  /** For each length, the chain that ends earliest in `after`. */
  const chains: Chain[] = [];
  for (const [i, key] of before.entries()) {
    const j = places.get(key)?.pop();
    if (j === undefined) continue;
    const length = countLeading(chains.length, (n) => (chains[n]?.pair[1] ?? j) < j);
    chains[length] = { pair: [i, j], previous: chains[length - 1] };
  }
  const pairs: IndexPair[] = [];
  for (let chain = chains.at(-1); chain !== undefined; chain = chain.previous) pairs.push(chain.pair);
  return pairs.reverse();
}

const maxComparisons = 400;

/**
 * Matches each changed line to its new version. After a split or join, the longest part keeps the line's identity. An
 * empty line is never matched, because two people who type into it are writing two different lines.
 */
export function pairSuccessors(before: readonly string[], after: readonly string[]): IndexPair[] {
  if (before.length === 1 && after.length === 1) return before[0] === '' ? [] : [[0, 0]];
  if (before.length * after.length > maxComparisons) {
    const inPlace = before.length === after.length ? before : [];
    return inPlace.flatMap((line, i) => (likeness(line, after[i] ?? '') > 0 ? [[i, i] as const] : []));
  }
  let best = { i: 0, j: 0, likeness: 0 };
  for (const [i, old] of before.entries())
    for (const [j, line] of after.entries()) {
      const each = likeness(old, line);
      if (each > best.likeness) best = { i, j, likeness: each };
    }
  const { i, j } = best;
  return best.likeness === 0 ? [] : applyPairings(before, after, [() => [[i, j]], pairSuccessors]);
}

/** Returns the combined length of the common prefix and suffix, or 0 if that is less than half of the shorter line. */
function likeness(a: string, b: string): number {
  const { start, end } = commonTextEnds(a, b);
  return 2 * (start + end) >= Math.min(a.length, b.length) ? start + end : 0;
}
