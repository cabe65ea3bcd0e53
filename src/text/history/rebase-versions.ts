import { ChangeSet, Text } from '@codemirror/state';
import { changeBetweenTexts } from '../../notes/stamps/difference.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { matchLines } from '../text-diff.ts';
import { hasWords } from '../tokens.ts';
import { limits } from '../../notes/types.ts';
import type { PortableVersion } from './portable-versions.ts';

interface LineChange {
  readonly from: number;
  readonly to: number;
  readonly insert: Text;
  /** The numbers of the existing lines that it changes or deletes. Empty if it only adds lines. */
  readonly lines: readonly number[];
}

/**
 * Adds the changes from `base` to `theirs` to each version, so that the history does not show one side undoing the
 * other's work. Like the versions of a draft, a version keeps its own text of any line that both sides have changed.
 */
export function* rebaseVersions(
  versions: readonly PortableVersion[],
  base: Text,
  theirs: Text,
): Generator<void, readonly PortableVersion[]> {
  if (base.eq(theirs)) return versions;
  const theirChanges = lineChanges(base, theirs);
  const rebased: PortableVersion[] = [];
  let before = theirs;
  for (const version of versions) {
    const own = lineChanges(base, version.after);
    const changedLines = new Set(own.flatMap(({ lines }) => lines));
    // Both sides can have the same new lines, from a draft that they shared.
    const added = new Set(own.filter(({ lines }) => lines.length === 0).map(({ insert }) => insert.toString().trim()));
    const others = theirChanges.filter(({ lines, insert }) =>
      lines.length === 0 ? !added.has(insert.toString().trim()) : !lines.some((line) => changedLines.has(line)),
    );
    const both = applyChanges(ChangeSet.of(withSharedLinesOnce(others, own, base), base.length), base);
    const after = both.length > limits.noteLength ? version.after : both;
    rebased.push({ ...version, before, after, back: changeBetweenTexts(after, before) });
    before = after;
    yield;
  }
  return rebased;
}

/** Returns both sides' changes. If they add lines to the same gap and have some in common, these become one change. */
function withSharedLinesOnce(theirs: readonly LineChange[], own: readonly LineChange[], base: Text): LineChange[] {
  const byGap = new Map(own.flatMap((change) => (change.lines.length === 0 ? [[gapOf(change, base), change]] : [])));
  const joined = new Map<LineChange, LineChange>();
  const separate = theirs.filter((change) => {
    const rival = change.lines.length === 0 ? byGap.get(gapOf(change, base)) : undefined;
    if (rival === undefined) return true;
    const lines = interleave(addedLines(change, base), addedLines(joined.get(rival) ?? rival, base));
    if (lines === null) return true;
    joined.set(rival, { ...rival, insert: Text.of(followsLine(rival, base) ? ['', ...lines] : [...lines, '']) });
    return false;
  });
  return [...separate, ...own.map((change) => joined.get(change) ?? change)];
}

/** Keeps the order of both lists, and their common lines once. Returns null if none of those has words. */
function interleave(first: readonly string[], second: readonly string[]): string[] | null {
  const matches = matchLines(first, second);
  if (!matches.some(([i]) => hasWords(first[i] ?? ''))) return null;
  return [...matches, [first.length, second.length] as const].flatMap(([i, j], at) => {
    const [lastI, lastJ] = matches[at - 1] ?? [-1, -1];
    return [...first.slice(lastI + 1, i), ...second.slice(lastJ + 1, j), ...first.slice(i, i + 1)];
  });
}

/** Returns the number of the last line of text above the added lines, or 0. A diff can put them on either side of a blank line. */
function gapOf(change: LineChange, base: Text): number {
  let number = base.lineAt(change.from).number - Number(!followsLine(change, base));
  while (number > 0 && base.line(number).text.trim() === '') number -= 1;
  return number;
}

function addedLines(change: LineChange, base: Text): string[] {
  const lines = change.insert.toJSON();
  return followsLine(change, base) ? lines.slice(1) : lines.slice(0, -1);
}

/** Whether added lines start with their line break, instead of ending with it. */
function followsLine({ from, insert }: LineChange, base: Text): boolean {
  return from === base.lineAt(from).to && insert.line(1).length === 0;
}

function lineChanges(base: Text, text: Text): LineChange[] {
  const changes: LineChange[] = [];
  changeBetweenTexts(base, text).iterChanges((from, to, _fromB, _toB, insert) => {
    const first = base.lineAt(from);
    const last = base.lineAt(to);
    // A change of whole lines includes one line break, which does not change the line on its other side.
    const followsFirst = from === first.to && to === last.to && insert.line(1).length === 0;
    const precedesLast = from === first.from && to === last.from && insert.line(insert.lines).length === 0;
    const start = first.number + Number(followsFirst);
    const end = last.number - Number(precedesLast && !followsFirst);
    changes.push({ from, to, insert, lines: Array.from({ length: end - start + 1 }, (_, i) => start + i) });
  }, true);
  return changes;
}
