/**
 * Diffs two versions of a text when the edits between them are unknown. Lines are matched first, and characters only
 * within matched lines, so that an edit mapped through the diff stays on its line.
 *
 * Work is bounded by counts rather than time, so the result is deterministic. Beyond a limit, text is treated as
 * replaced.
 */
import { ChangeSet, Text } from '@codemirror/state';
import { diffArrays, diffChars } from 'diff';
import { countLeading } from '../raft/binary-search.ts';
import { commonTextEnds, type CommonEnds } from '../notes/text/common-ends.ts';
import { criticMarksIn, mayHaveCriticMarks } from '../notes/text/critic-marks.ts';
import type { Splice } from '../notes/text/splices.ts';

/** The indexes of one line in the old and in the new text. */
type LinePair = readonly [before: number, after: number];
type LineMatcher = (before: readonly string[], after: readonly string[]) => LinePair[];

const maxMovedLines = 500;
const maxUnrelatedLines = 100;
const maxChangedCharacters = 200;
const maxRefinedPlaces = 100;
const maxRefinedLength = 20_000;
const maxComparisons = 10_000_000;
const longestShortDifference = 200_000;

export function diffText(before: Text, after: Text): ChangeSet {
  const places: Splice[] = [];
  const oldText = before.toString();
  const newText = after.toString();
  let from = 0;
  let fromAfter = 0;
  const compareUpTo = (to: number, toAfter: number): void => {
    const a = oldText.slice(from, to);
    const b = newText.slice(fromAfter, toAfter);
    if (a !== b) {
      const { start, end } = outsideOfComments(commonTextEnds(a, b), [a, b]);
      places.push({ from: from + start, to: to - end, insert: b.slice(start, b.length - end) });
    }
    from = to;
    fromAfter = toAfter;
  };
  const oldLines = before.toJSON();
  const newLines = after.toJSON();
  const pairs = matchLines(oldLines, newLines);
  for (const [n, [i, j]] of pairs.entries()) {
    // Skipping the inside of unchanged passages halves the time for a note of 1 MB.
    const adjoins = (step: number): boolean => pairs[n + step]?.[0] === i + step && pairs[n + step]?.[1] === j + step;
    if (oldLines[i] === newLines[j] && adjoins(-1) && adjoins(1)) continue;
    const a = before.line(i + 1);
    const b = after.line(j + 1);
    compareUpTo(a.from, b.from);
    compareUpTo(a.to, b.to);
  }
  compareUpTo(before.length, after.length);
  let refinableLength = places.length > maxRefinedPlaces ? 0 : maxRefinedLength;
  const changes = places.flatMap((place) => {
    const length = place.to - place.from + place.insert.length;
    if (place.from === place.to || place.insert === '' || length > refinableLength) return [place];
    if (mayHaveCriticMarks(place.insert + oldText.slice(place.from, place.to))) return [place];
    refinableLength -= length;
    return refine(place, before);
  });
  return ChangeSet.of(changes, before.length, '\n');
}

/** A range of the old text, and the range of the new text that replaces it. */
type ChangedPlace = Readonly<Record<'fromA' | 'toA' | 'fromB' | 'toB', number>>;

/**
 * Returns the changed ranges if two texts differ over a long stretch, and null otherwise. Only in the latter case may
 * callers use CodeMirror's more readable diff, which ignores its time limit on repetitive text and took 8 s for 1 MB.
 */
export function longDifferences(before: string, after: string): ChangedPlace[] | null {
  const { start, end } = commonTextEnds(before, after);
  if (Math.min(before.length, after.length) - start - end <= longestShortDifference) return null;
  return lineDifferences(before, after);
}

export function lineDifferences(before: string, after: string): ChangedPlace[] {
  const places: ChangedPlace[] = [];
  const changes = diffText(Text.of(before.split('\n')), Text.of(after.split('\n')));
  changes.iterChangedRanges((fromA, toA, fromB, toB) => places.push({ fromA, toA, fromB, toB }));
  return places;
}

/** Each matcher runs on the gaps left by the previous one. Empty lines are matched last, because they are all identical. */
const lineMatchers: readonly LineMatcher[] = [
  equalLines(hasText),
  uniqueLines,
  equalLines(hasText),
  similarLines(0.8),
  similarLines(0.5),
  equalLines(() => true),
];

/** Returns the lines that are equal or similar in both texts, in ascending order. */
export function matchLines(before: readonly string[], after: readonly string[]): LinePair[] {
  const pairs: LinePair[] = [];
  const matchBetween = ([i, j]: LinePair, [endI, endJ]: LinePair, step: number): void => {
    while (i < endI && j < endJ && before[i] === after[j]) pairs.push([i++, j++]);
    let common = 0;
    while (common < Math.min(endI - i, endJ - j) && before[endI - common - 1] === after[endJ - common - 1]) common += 1;
    // The first of several empty lines must match, so that the same new paragraph has the same place on both sides of a merge.
    while (common > 0 && !hasText(before[endI - common] ?? '')) common -= 1;
    const end = [endI - common, endJ - common] as const;
    const matcher = lineMatchers[step];
    if (matcher !== undefined && i < end[0] && j < end[1]) {
      let start: LinePair = [i, j];
      for (const [a, b] of matcher(before.slice(i, end[0]), after.slice(j, end[1]))) {
        matchBetween(start, [i + a, j + b], step + 1);
        pairs.push([i + a, j + b]);
        start = [i + a + 1, j + b + 1];
      }
      matchBetween(start, end, step + 1);
    }
    for (; common > 0; common -= 1) pairs.push([endI - common, endJ - common]);
  };
  matchBetween([0, 0], [before.length, after.length], 0);
  return pairs;
}

function hasText(line: string): boolean {
  return line.trim() !== '';
}

/**
 * Patience diff: matches the longest ordered sequence of lines that are unique in both texts. It has no limit, so the
 * rest of a text still matches after a large reordering.
 */
function uniqueLines(before: readonly string[], after: readonly string[]): LinePair[] {
  interface Chain {
    readonly pair: LinePair;
    readonly previous: Chain | undefined;
  }
  const inAfter = uniqueIndexes(after);
  /** For each length, the chain that ends earliest in `after`. */
  const chains: Chain[] = [];
  for (const [line, i] of uniqueIndexes(before)) {
    const j = inAfter.get(line) ?? null;
    if (i === null || j === null || !hasText(line)) continue;
    const length = countLeading(chains.length, (n) => (chains[n]?.pair[1] ?? j) < j);
    chains[length] = { pair: [i, j], previous: chains[length - 1] };
  }
  const pairs: LinePair[] = [];
  for (let chain = chains.at(-1); chain !== undefined; chain = chain.previous) pairs.push(chain.pair);
  return pairs.reverse();
}

/** Maps each line to its index, or to null if it occurs more than once. */
function uniqueIndexes(lines: readonly string[]): Map<string, number | null> {
  const indexes = new Map<string, number | null>();
  for (const [index, line] of lines.entries()) indexes.set(line, indexes.has(line) ? null : index);
  return indexes;
}

function equalLines(isWanted: (line: string) => boolean): LineMatcher {
  // Drop lines that occur in only one text, so that even thousands of changed lines stay within the diff's limit.
  const candidates = (lines: readonly string[], other: ReadonlySet<string>): NumberedLine[] =>
    [...lines.entries()].filter(([, line]) => other.has(line) && isWanted(line));
  return (before, after) =>
    commonLines(candidates(before, new Set(after)), candidates(after, new Set(before)), Object.is, maxMovedLines);
}

/**
 * Matches lines that differ by a single insertion or deletion, or whose common prefix and suffix make up `share` of
 * their length.
 */
function similarLines(share: number): LineMatcher {
  const isSimilar = (a: string, b: string): boolean => {
    const { start, end } = commonTextEnds(a, b);
    return start + end >= Math.min(a.length, b.length, share * Math.max(a.length, b.length));
  };
  const candidates = (lines: readonly string[]): NumberedLine[] =>
    [...lines.entries()].filter(([, line]) => line !== '');
  return (before, after) => commonLines(candidates(before), candidates(after), isSimilar, maxUnrelatedLines);
}

type NumberedLine = readonly [index: number, line: string];

/** Returns no pairs if more than `limit` lines have no match. */
function commonLines(
  before: NumberedLine[],
  after: NumberedLine[],
  matches: (a: string, b: string) => boolean,
  limit: number,
): LinePair[] {
  if (before.length === 0 || after.length === 0) return [];
  const parts = diffArrays(before, after, {
    comparator: (a, b) => matches(a[1], b[1]),
    maxEditLength: Math.min(limit, maxComparisons / before.length),
  });
  const removed = new Set(parts?.flatMap((part) => (part.removed ? part.value : [])));
  const keptBefore = before.filter((line) => !removed.has(line));
  const keptAfter = parts?.flatMap((part) => (part.added || part.removed ? [] : part.value)) ?? [];
  return keptAfter.map(([index], n) => [keptBefore[n]?.[0] ?? 0, index]);
}

/** Refines a replacement into a character-level diff. */
function refine(place: Splice, before: Text): Splice[] {
  const { from, to, insert } = place;
  const parts = diffChars(before.sliceString(from, to), insert, { maxEditLength: maxChangedCharacters });
  if (parts === undefined) return [place];
  const splices: Splice[] = [];
  let at = from;
  for (const { added, removed, value } of parts) {
    const end = added ? at : at + value.length;
    if (added || removed) {
      const previous = splices.at(-1)?.to === at ? splices.pop() : undefined;
      splices.push({ from: previous?.from ?? at, to: end, insert: (previous?.insert ?? '') + (added ? value : '') });
    }
    at = end;
  }
  return splices;
}

/** Shortens the common prefix and suffix, so that the diff never cuts through a comment mark. */
function outsideOfComments(ends: CommonEnds, texts: readonly string[]): CommonEnds {
  let { start, end } = ends;
  for (const text of texts)
    for (const { from, to } of criticMarksIn(text)) {
      if (from < start && start < to) start = from;
      if (from < text.length - end && text.length - end < to) end = text.length - to;
    }
  return { start, end };
}
