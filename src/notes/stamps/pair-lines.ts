import { countLeading } from '../../raft/binary-search.ts';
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
  // The same result, several times as fast, for an edit within each of thousands of lines.
  if (before.length === 1 && after.length === 1)
    return before[0] === after[0] ? [[0, 0]] : pairSuccessors(before, after);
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
  const fill = (i: number, j: number, endBefore: number, endAfter: number, turn: number): void => {
    const pairing = pairings[turn];
    if (pairing === undefined || i === endBefore || j === endAfter) return;
    let nextBefore = i;
    let nextAfter = j;
    for (const pair of pairing(before.slice(i, endBefore), after.slice(j, endAfter))) {
      const a = i + pair[0];
      const b = j + pair[1];
      fill(nextBefore, nextAfter, a, b, turn + 1);
      pairs.push([a, b]);
      nextBefore = a + 1;
      nextAfter = b + 1;
    }
    fill(nextBefore, nextAfter, endBefore, endAfter, turn + 1);
  };
  fill(0, 0, before.length, after.length, 0);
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
  // A linked list of each key's unused indexes in `after`, ending in -1. An array for each key takes twice as long.
  const firsts = new Map<Key | null, number>();
  const nexts = new Array<number>(after.length);
  for (let j = after.length - 1; j >= 0; j -= 1) {
    const key = after[j] ?? null;
    if (key === null) continue;
    nexts[j] = firsts.get(key) ?? -1;
    firsts.set(key, j);
  }
  /** For each length, the chain that ends earliest in `after`. */
  const chains: Chain[] = [];
  for (let i = 0; i < before.length; i += 1) {
    const key = before[i] ?? null;
    const j = firsts.get(key) ?? -1;
    if (j < 0) continue;
    firsts.set(key, nexts[j] ?? -1);
    const isInOrder = (chains.at(-1)?.pair[1] ?? -1) < j;
    const length = isInOrder ? chains.length : countLeading(chains.length, (n) => (chains[n]?.pair[1] ?? j) < j);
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
