/** Tracks who typed each part of a text, so that a version can be saved before someone deletes another person's words. */
import type { ChangeDesc } from '@codemirror/state';

export interface TypedRange<Typist = number> {
  readonly from: number;
  readonly to: number;
  /** The typist, or null if it could be any of several people. */
  readonly by: Typist | null;
}

/** A change that replaces the range with `length` characters. */
export interface TypedChange<Typist = number> extends TypedRange<Typist> {
  readonly length: number;
}

/** Bounded because every keystroke remaps all ranges. Two people produce about 80 in an hour. */
export const maxTypedRanges = 1_000;

export function typedChanges(
  changes: ChangeDesc,
  typistAt: (from: number, to: number) => number | null,
): TypedChange[] {
  const list: TypedChange[] = [];
  changes.iterChangedRanges((from, to, fromB, toB) =>
    list.push({ from, to, length: toB - fromB, by: typistAt(from, to) }),
  );
  return list;
}

/** Whether a change deletes someone else's text. All lists in this file are sorted by position. */
export function deletesWordsOfOthers<Typist>(
  typed: readonly TypedRange<Typist>[],
  changes: readonly TypedChange<Typist>[],
): boolean {
  let first = 0;
  for (const { from, to, by } of changes) {
    while ((typed[first]?.to ?? Infinity) <= from) first += 1;
    for (let i = first, range = typed[i]; range !== undefined && range.from < to; range = typed[++i])
      if (range.by !== by && Math.max(from, range.from) < Math.min(to, range.to)) return true;
  }
  return false;
}

/**
 * Maps the ranges through the changes. If there are too many, they collapse into one, in which any deletion counts as
 * deleting someone else's text.
 */
export function mapTypedRanges<Typist>(
  typed: readonly TypedRange<Typist>[],
  changes: readonly TypedChange<Typist>[],
): TypedRange<Typist>[] {
  const ranges: TypedRange<Typist>[] = [];
  let next = 0;
  let done = 0;
  let shift = 0;
  const add = (from: number, to: number, by: Typist | null): void => {
    if (from >= to) return;
    const last = ranges.at(-1);
    const joined = last?.to === from + shift && last.by === by ? ranges.pop() : undefined;
    ranges.push({ from: joined?.from ?? from + shift, to: to + shift, by });
  };
  const keepUpTo = (end: number): void => {
    for (let range = typed[next]; range !== undefined; range = typed[++next]) {
      add(Math.max(range.from, done), Math.min(range.to, end), range.by);
      if (range.to > end) break;
    }
  };
  for (const { from, to, length, by } of changes) {
    keepUpTo(from);
    add(from, from + length, by);
    shift += length - (to - from);
    done = to;
  }
  keepUpTo(Infinity);
  return ranges.length > maxTypedRanges ? [{ from: 0, to: ranges.at(-1)?.to ?? 0, by: null }] : ranges;
}
