/**
 * A line can be deleted with either of its two line breaks. If two people delete the same line and each takes a different
 * one, a rebase joins the lines on either side of it, which neither of them did.
 */
import { ChangeSet, type Text } from '@codemirror/state';
import type { TextRange } from '../../src/notes/text/text-range.ts';

/** One person's change, rebased over the other's, and the text that it applies to. */
interface RebasedChange {
  readonly changes: ChangeSet;
  readonly before: Text;
}

/** Returns the positions at which both changes join lines, in the text that they both produce. */
export function accidentalJoins(first: RebasedChange, second: RebasedChange): number[] {
  const others = joinsOf(second);
  return joinsOf(first).flatMap((join) => {
    const other = others.find(({ from, to }) => from <= join.to && join.from <= to);
    if (other === undefined) return [];
    // A join that inserts nothing is exactly where the line break was.
    return join.from === join.to ? join.from : other.from;
  });
}

/** Inserts a line break at each position that has none next to it. */
export function splitLinesAt(positions: readonly number[], text: Text): ChangeSet {
  const inLines = [...new Set(positions)].filter((position) => {
    const line = text.lineAt(position);
    return line.from < position && position < line.to;
  });
  return ChangeSet.of(
    inLines.map((from) => ({ from, insert: '\n' })),
    text.length,
  );
}

/** Returns the new ranges of the changes that delete from the end of one line to the start of another. */
function joinsOf({ changes, before }: RebasedChange): TextRange[] {
  const joins: TextRange[] = [];
  changes.desc.iterChangedRanges((start, end, from, to) => {
    if (start < end && before.lineAt(start).to === start && before.lineAt(end).from === end) joins.push({ from, to });
  });
  return joins;
}
