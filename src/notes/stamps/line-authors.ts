import { ChangeSet } from '@codemirror/state';
import type { Text } from '@codemirror/state';
import type { EditorId } from '../types.ts';
import { firstStamp, nextStamp } from './clock.ts';
import type { StampedNote } from './stamped-note.ts';
import { applyStep } from './steps.ts';

/** Whole lines, without the last line break. `by`: null if the author is not known. */
export interface AuthorRange {
  readonly from: number;
  readonly to: number;
  readonly by: EditorId | null;
}

/** The text of a laptop: a version, and on top of it the waiting edits of `editor`. */
interface EditedVersion {
  readonly version: StampedNote;
  readonly text: Text;
  readonly editor: EditorId;
}

/** Returns the last authors of the lines that touch a range. */
export function lineAuthors({ version, text, editor }: EditedVersion, from: number, to: number): AuthorRange[] {
  const waiting = { editor, sequence: 0, atMs: 0 };
  const { runs } = text.eq(version.text)
    ? version
    : applyStep(version, replacement(version.text, text), nextStamp(version.clock, firstStamp.writer), waiting);
  const numberAt = (position: number): number => text.lineAt(Math.min(position, text.length)).number;
  const ranges: AuthorRange[] = [];
  let number = numberAt(from);
  for (const { count, edit } of runs.slice(number - 1, numberAt(Math.max(from, to)))) {
    const by = edit?.editor ?? null;
    const joined = ranges.at(-1)?.by === by ? ranges.pop() : undefined;
    ranges.push({ from: joined?.from ?? text.line(number).from, to: text.line(number + count - 1).to, by });
    number += count;
  }
  return ranges;
}

/** Replaces everything between the equal lines at both ends. */
function replacement(before: Text, after: Text): ChangeSet {
  const equalLength = (direction: 1 | -1): number => {
    const [a, b] = [before.iter(direction), after.iter(direction)];
    let length = 0;
    while (!a.next().done && a.value === b.next().value) length += a.value.length;
    return length;
  };
  const from = equalLength(1);
  const end = Math.min(equalLength(-1), before.length - from, after.length - from);
  return ChangeSet.of({ from, to: before.length - end, insert: after.slice(from, after.length - end) }, before.length);
}
