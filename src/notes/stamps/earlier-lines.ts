/** A draft keeps the earlier texts of its changed and deleted lines, as merge bases and to record who deleted them. */
import { commonTextEnds } from '../text/common-ends.ts';
import { limits } from '../types.ts';
import type { Stamp } from './version-vector.ts';
import { isMechanical, isRestore, type EditRef, type LineId, type StampedLine } from './lines.ts';

export interface EarlierLine extends StampedLine {
  /**
   * The line that was above this one at the time. Used to position a deleted line when reconstructing an earlier
   * version.
   */
  readonly above: LineId | null;
  /** The step that changed or deleted this text. */
  readonly until: Stamp;
  /** The edit that changed or deleted this text, or null if a merge did. */
  readonly replacedBy: EditRef | null;
}

/** Lists the fields, because spreading `line` makes an edit of every line in a long note much slower. */
export function earlierLine(
  { id, text, stamp, edit }: StampedLine,
  above: LineId | null,
  until: Stamp,
  replacedBy: EditRef | null,
): EarlierLine {
  return { id, text, stamp, edit, above, until, replacedBy };
}

export const earlierLineLimits = { lines: 30_000, textLength: limits.noteLength } as const;
const pauseMs = 2_000;
const fewWords = 20;

/**
 * Whether a replaced line should be remembered. The intermediate text between two keystrokes is not, since any other
 * writer that changes it will keep a copy anyway.
 */
export function isWorthKeeping(line: StampedLine, { stamp, edit, text }: StampedLine): boolean {
  if (line.stamp.writer !== stamp.writer || edit === null || line.edit?.editor !== edit.editor) return true;
  if (line.edit.visitor !== edit.visitor || isMechanical(edit) || isMechanical(line.edit)) return true;
  if (isRestore(edit) || isRestore(line.edit)) return true;
  const { start, end } = commonTextEnds(line.text, text);
  return Math.abs(edit.atMs - line.edit.atMs) >= pauseMs || line.text.length - start - end >= fewWords;
}

/**
 * Appends earlier texts. Beyond the limits, keeps only each line's first and last text, and then only the newest of
 * those.
 */
export function appendEarlierLines(
  earlier: readonly EarlierLine[],
  more: readonly EarlierLine[],
): readonly EarlierLine[] {
  if (more.length === 0) return earlier;
  const all = earlier.concat(more);
  if (newestThatFit(all) === all.length) return all;
  const lasts = new Map<LineId, number>();
  const isFirst = all.map(({ id }, i) => lasts.size < lasts.set(id, i).size);
  const thinned =
    lasts.size === all.length ? all : all.filter(({ id }, i) => isFirst[i] === true || lasts.get(id) === i);
  return thinned.slice(thinned.length - newestThatFit(thinned));
}

/** Concatenates lists, removing duplicates. */
export function mergeEarlierLines(...lists: readonly (readonly EarlierLine[])[]): readonly EarlierLine[] {
  const unique = new Map<string, EarlierLine>();
  for (const line of lists.flat()) {
    const key = `${line.id} ${line.stamp.writer} ${line.stamp.step} ${line.until.writer} ${line.until.step}`;
    unique.set(key, line);
  }
  return appendEarlierLines([], [...unique.values()]);
}

function newestThatFit(lines: readonly EarlierLine[]): number {
  let count = 0;
  let length = 0;
  while (count < Math.min(lines.length, earlierLineLimits.lines)) {
    length += lines[lines.length - 1 - count]?.text.length ?? 0;
    if (length > earlierLineLimits.textLength) break;
    count += 1;
  }
  return count;
}
