import { authorId, authorOf, type Author } from '../text/author-ids.ts';
import type { StampedNote } from './stamped-note.ts';

/**
 * A range of whole lines with the same last author, excluding the final line break. `by` is null if the author is
 * unknown.
 */
export interface AuthorRange {
  readonly from: number;
  readonly to: number;
  readonly by: Author | null;
}

/** Returns the last authors of the lines that touch a range. */
export function lineAuthors({ text, runs }: StampedNote, from: number, to: number): AuthorRange[] {
  const numberAt = (position: number): number => text.lineAt(Math.min(position, text.length)).number;
  const ranges: AuthorRange[] = [];
  let number = numberAt(from);
  for (const { count, edit } of runs.slice(number - 1, numberAt(Math.max(from, to)))) {
    const by = edit && authorOf(edit.editor, edit.visitor ?? null);
    const last = ranges.at(-1);
    const joined = last !== undefined && isSame(last.by, by) ? ranges.pop() : undefined;
    ranges.push({ from: joined?.from ?? text.line(number).from, to: text.line(number + count - 1).to, by });
    number += count;
  }
  return ranges;
}

function isSame(a: Author | null, b: Author | null): boolean {
  return (a && authorId(a)) === (b && authorId(b));
}
