/**
 * A *quote* holds a second version (`text/second-version.ts`). Versions never nest: a third one is another quote below.
 *
 *     We meet at ten.
 *     > **Bo · 2026-03-14 09:30**
 *     > We meet at eight.
 *
 *     > **Chen · 2026-03-14 09:41**
 *     > We meet at noon.
 */
import { Text } from '@codemirror/state';
import { sameStamp, type Stamp } from '../../notes/stamps/version-vector.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { isConflictHeading, conflictAt } from '../../text/second-version.ts';
import type { LineHistories } from '../places/line-histories.ts';

export interface Quote<Line> {
  /** The lines of the first version. */
  readonly first: readonly Line[];
  /** The lines of the second version. */
  readonly second: readonly Line[];
  /** The heading, the second version, and the empty line that ends the quote. */
  readonly all: readonly Line[];
}

export function quotesIn<Line>(lines: readonly Line[], textOf: (line: Line) => string): Quote<Line>[] {
  const texts = lines.map(textOf);
  if (!texts.some(isConflictHeading)) return [];
  const text = Text.of(texts);
  const between = (from: number, to: number): Line[] =>
    lines.slice(text.lineAt(from).number - 1, text.lineAt(to).number);
  return texts.flatMap((line, i) => {
    const versions = isConflictHeading(line) ? conflictAt(text, text.line(i + 1)) : null;
    if (versions === null) return [];
    const all = between(versions.heading.from, versions.to);
    return { first: between(versions.from, versions.firstTo), second: all.slice(1, 1 + versions.second.length), all };
  });
}

/** Groups the quotes that have the same first version. */
export function siblingQuotes(lines: readonly StampedLine[]): Quote<StampedLine>[][] {
  const quotes = quotesIn(lines, ({ text }) => text);
  return [...Map.groupBy(quotes, ({ first }) => first.at(-1)).values()];
}

export function unquote(line: string): string {
  return line.replace(/^> ?/, '');
}

/**
 * Removes duplicate versions from a conflict: if Bo and Chen both wrote “eight”, one quote is enough. Only compares
 * versions that this merge has touched.
 */
export function withoutRepeatedQuotes(
  lines: readonly StampedLine[],
  stamp: Stamp,
  histories: LineHistories,
): readonly StampedLine[] {
  const dropped = new Set<StampedLine>();
  const chosen = new Set<StampedLine>();
  for (const siblings of siblingQuotes(lines)) {
    if (siblings.every(({ all }) => all.every((line) => histories.isCommon(line.stamp)))) continue;
    const seen = new Map<string, readonly StampedLine[]>();
    for (const { first, second, all } of siblings) {
      seen.set(first.map(({ text }) => text).join('\n'), first);
      const version = second.map(({ text }) => unquote(text)).join('\n');
      const twin = seen.get(version);
      if (twin === undefined) seen.set(version, all);
      else if (!twin.some((line) => all.includes(line))) {
        for (const line of all) dropped.add(line);
        for (const line of twin) chosen.add(line);
      }
    }
  }
  // Another merge may keep the other copy. The new stamp protects the kept lines from that deletion.
  const renew = (line: StampedLine): StampedLine =>
    chosen.has(line) && !sameStamp(line.stamp, stamp) ? { ...line, stamp } : line;
  return dropped.size === 0 ? lines : lines.filter((line) => !dropped.has(line)).map(renew);
}
