import { Text } from '@codemirror/state';
import type { MergeWarning } from '../text/merge-warnings.ts';
import { firstStamp } from './version-vector.ts';
import type { VersionVector, Stamp } from './version-vector.ts';
import type { DraftClosing } from './draft-closings.ts';
import type { EarlierLine } from './earlier-lines.ts';
import { LineRuns } from './line-runs.ts';
import { derivedId, runOf } from './lines.ts';
import type { EditRef, LineId, StampedLine, StampedText } from './lines.ts';
import type { RepeatedEdit } from './repeated-edits.ts';

/**
 * A version of a note, either committed or a draft. Versions are immutable, so a draft starts out as the committed
 * object itself.
 *
 * Each line has an ID and the stamp of the step that last changed it, and `vector` records which steps the version has
 * seen. Together they let a merge tell a new line from one that the other side deleted, in whatever order laptops
 * reconnect. See docs/development/merging.md.
 */
export interface StampedNote {
  readonly title: StampedText;
  /** The titles that a draft has replaced, oldest first. The state machine keeps those of a committed note. */
  readonly formerTitles?: readonly StampedText[] | undefined;
  readonly text: Text;
  /** The ID and stamp of every line in `text`. */
  readonly runs: LineRuns;
  readonly vector: VersionVector;
  readonly repeated: readonly RepeatedEdit[];
  /** The earlier texts of changed and deleted lines, oldest first. Empty in a committed note. */
  readonly earlier: readonly EarlierLine[];
  /** The merge warnings, oldest first. Empty in a committed note, where the state machine keeps them. */
  readonly warnings: readonly DraftWarning[];
  /** The threads that a draft has closed, oldest first. The state machine keeps those of a committed note. */
  readonly closings?: readonly DraftClosing[] | undefined;
}

/** `stamp` identifies the merge that raised the warning. */
export interface DraftWarning extends MergeWarning {
  readonly stamp: Stamp;
}

const oneEmptyLine = LineRuns.of([{ id: 0, count: 1, stamp: firstStamp, edit: null }]);

/** Returns a note before its first step. The log and a laptop that create the same note get the same version. */
export function newNote(title: string, edit: EditRef | null): StampedNote {
  const stamped = { text: title, stamp: firstStamp, edit };
  return {
    title: stamped,
    text: Text.empty,
    runs: oneEmptyLine,
    vector: new Map(),
    repeated: [],
    earlier: [],
    warnings: [],
  };
}

/** Returns a note whose whole content is from one step, without known authors. */
export function stampWhole(title: string, text: Text, stamp: Stamp): StampedNote {
  return {
    title: { text: title, stamp, edit: null },
    text,
    runs: LineRuns.of([{ id: derivedId(stamp.writer, stamp.step), count: text.lines, stamp, edit: null }]),
    vector: new Map([[stamp.writer, stamp.step]]),
    repeated: [],
    earlier: [],
    warnings: [],
  };
}

/** Returns the lines in [`from`, `to`), indexed from 0. */
export function stampedLinesOf(
  { text, runs }: Pick<StampedNote, 'text' | 'runs'>,
  from = 0,
  to = text.lines,
): StampedLine[] {
  const texts = lineTexts(text, from, to);
  const lines: StampedLine[] = [];
  for (const { id, count, stamp, edit } of runs.slice(from, to))
    for (let i = 0; i < count; i += 1) lines.push({ id: id + i, text: texts[lines.length] ?? '', stamp, edit });
  return lines;
}

/** Like `stampedLinesOf`, without stamps. Avoids `iterLines` for a whole note and for a single line, where it is three times as slow. */
export function lineTexts(text: Text, from: number, to: number): string[] {
  if (to - from === text.lines) return text.toJSON();
  return to - from === 1 && to <= text.lines ? [text.line(to).text] : [...text.iterLines(from + 1, to + 1)];
}

/** The inverse of `stampedLinesOf`, for the step `stamp`. Duplicate IDs are replaced, and an empty list becomes one empty line. */
export function fromLines(lines: readonly StampedLine[], stamp: Stamp): Pick<StampedNote, 'text' | 'runs'> {
  if (lines.length === 0)
    return fromLines([{ id: derivedId(stamp.writer, stamp.step), text: '', stamp, edit: null }], stamp);
  const used = new Set<LineId>();
  const runs = lines.map((line, i) => {
    let { id } = line;
    while (used.has(id)) id = derivedId(id, i, stamp.writer, stamp.step);
    used.add(id);
    return runOf(id === line.id ? line : { id, stamp, edit: line.edit });
  });
  return { text: Text.of(lines.map(({ text }) => text)), runs: LineRuns.of(runs) };
}
