import { ChangeSet, type Text } from '@codemirror/state';
import { changeBetweenTexts } from '../stamps/difference.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { limits } from '../types.ts';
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
    const both = applyChanges(ChangeSet.of([...others, ...own], base.length), base);
    const after = both.length > limits.noteLength ? version.after : both;
    rebased.push({ ...version, before, after, back: changeBetweenTexts(after, before) });
    before = after;
    yield;
  }
  return rebased;
}

function lineChanges(base: Text, text: Text): LineChange[] {
  const changes: LineChange[] = [];
  changeBetweenTexts(base, text).iterChanges((from, to, _fromB, _toB, insert) => {
    const [first, last] = [base.lineAt(from), base.lineAt(to)];
    // A change of whole lines includes one line break, which does not change the line on its other side.
    const followsFirst = from === first.to && to === last.to && insert.line(1).length === 0;
    const precedesLast = from === first.from && to === last.from && insert.line(insert.lines).length === 0;
    const [start, end] = [first.number + Number(followsFirst), last.number - Number(precedesLast && !followsFirst)];
    changes.push({ from, to, insert, lines: Array.from({ length: end - start + 1 }, (_, i) => start + i) });
  }, true);
  return changes;
}
