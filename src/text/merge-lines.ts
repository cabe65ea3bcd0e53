import { ChangeSet, Text } from '@codemirror/state';
import { quoteMark, quoteVersion, type VersionAuthor } from './second-version.ts';
import { matchLines } from './text-diff.ts';

export interface MergedLines {
  readonly text: Text;
  /** Inserts the quote marks of second versions into the local text. Empty if no line has a conflict. */
  readonly quoting: ChangeSet;
}

/** One side's replacement of the base lines [`from`, `to`). `growth` is the net number of lines added. */
interface LineChange {
  readonly side: 'theirs' | 'own';
  readonly from: number;
  readonly to: number;
  readonly growth: number;
}

/**
 * A line-based three-way merge. If both sides changed a line, our version is quoted below theirs. Unlike in diff3,
 * changes to adjacent lines and insertions at the same position don't conflict, because they are so common in lists. A
 * change wins over a deletion.
 */
export function mergeLines(base: Text, theirs: Text, own: Text, author: VersionAuthor): MergedLines {
  const lines = { base: base.toJSON(), theirs: theirs.toJSON(), own: own.toJSON() };
  const changes = (['theirs', 'own'] as const).flatMap((side) => lineChanges(lines.base, lines[side], side));
  const parts: (readonly string[])[] = [];
  const marks: { from: number; insert: string }[] = [];
  const shift = { theirs: 0, own: 0 };
  let done = 0;
  for (const { from, to, members } of overlapping(changes)) {
    const start = { theirs: from + shift.theirs, own: from + shift.own };
    for (const { side, growth } of members) shift[side] += growth;
    const first = lines.theirs.slice(start.theirs, to + shift.theirs);
    const second = lines.own.slice(start.own, to + shift.own);
    const agreed = withoutConflict(lines.base.slice(from, to), first, second);
    parts.push(lines.base.slice(done, from), agreed ?? [...first, ...quoteVersion(second, author, first.length)]);
    if (agreed === null)
      for (const i of second.keys()) marks.push({ from: own.line(start.own + i + 1).from, insert: quoteMark });
    done = to;
  }
  const merged = [...parts, lines.base.slice(done)].flat();
  return { text: merged.length === 0 ? Text.empty : Text.of(merged), quoting: ChangeSet.of(marks, own.length) };
}

/** Returns the merged lines, or null on a conflict. */
function withoutConflict(
  base: readonly string[],
  theirs: readonly string[],
  own: readonly string[],
): readonly string[] | null {
  if (isSame(own, base) || isSame(own, theirs)) return theirs;
  if (isSame(theirs, base)) return own;
  if (isBlank(base)) {
    if (contains(own, theirs)) return own;
    return contains(theirs, own) ? theirs : [...theirs, ...own];
  }
  if (isBlank(own)) return theirs;
  return isBlank(theirs) ? own : null;
}

function lineChanges(base: readonly string[], changed: readonly string[], side: LineChange['side']): LineChange[] {
  const changes: LineChange[] = [];
  let from = 0;
  let fromChanged = 0;
  for (const [to, toChanged] of [...matchLines(base, changed), [base.length, changed.length] as const]) {
    if (toChanged > fromChanged) changes.push({ side, from, to, growth: toChanged - fromChanged - (to - from) });
    // Delete line by line, so that a change on the other side restores only that line.
    else for (let line = from; line < to; line += 1) changes.push({ side, from: line, to: line + 1, growth: -1 });
    if (base[to] !== changed[toChanged]) changes.push({ side, from: to, to: to + 1, growth: 0 });
    from = to + 1;
    fromChanged = toChanged + 1;
  }
  return changes;
}

/** Groups the changes that share a line or insert at the same place. */
function overlapping(changes: LineChange[]): { from: number; to: number; members: LineChange[] }[] {
  const groups: ReturnType<typeof overlapping> = [];
  for (const change of changes.sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = groups.at(-1);
    if (last !== undefined && (change.from < last.to || change.to === last.from)) {
      last.to = Math.max(last.to, change.to);
      last.members.push(change);
    } else groups.push({ from: change.from, to: change.to, members: [change] });
  }
  return groups;
}

function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((line, i) => line === b[i]);
}

function contains(lines: readonly string[], part: readonly string[]): boolean {
  return `\n${lines.join('\n')}\n`.includes(`\n${part.join('\n')}\n`);
}

function isBlank(lines: readonly string[]): boolean {
  return lines.every((line) => line.trim() === '');
}
