import { Hasher, type Hash128 } from '../encoding/hash128.ts';
import type { Author } from '../text/author-ids.ts';
import { firstStamp, sameStamp } from './version-vector.ts';
import type { Stamp } from './version-vector.ts';

/** A line's ID, unique within a version of a note. Lines created by the same edit have consecutive IDs. */
export type LineId = number;

/**
 * Identifies an edit and its author. A replayed edit must keep the same values. Only `visitor` can differ between an
 * edit's lines.
 */
export interface EditRef extends Author {
  readonly sequence: number;
  /** The time on the author's clock, or 0. */
  readonly atMs: number;
}

/** Reserved for *mechanical* edits, which rename or remove a tag, or update a link, and don't count as anyone's writing. */
export const mechanicalSequence = 0;

export function isMechanical(edit: EditRef | null): boolean {
  return edit?.sequence === mechanicalSequence;
}

/** Reserved for a draft's edits that restore earlier text, which get a version of their own. Sorts after all other edits. */
export const restoreSequence = 2 ** 48 - 1;

export function isRestore(edit: EditRef | null): boolean {
  return edit?.sequence === restoreSequence;
}

/** The last change of a line or title. */
export interface Stamped {
  readonly stamp: Stamp;
  /** Null if the author is unknown, because the text predates feature level 2. */
  readonly edit: EditRef | null;
}

export interface StampedText extends Stamped {
  readonly text: string;
}

export interface StampedLine extends StampedText {
  readonly id: LineId;
}

/** Consecutive lines with the IDs `id` to `id + count - 1`. */
export interface IdRun {
  readonly id: LineId;
  readonly count: number;
}

/** Consecutive lines with the same last change. */
export interface LineRun extends IdRun, Stamped {}

const hasher = new Hasher();

/** Returns a 48-bit hash of `parts`, for use as an ID or a line's fingerprint. */
export function derivedId(...parts: readonly (string | number)[]): LineId {
  for (const part of parts) {
    if (typeof part === 'string') hasher.text(part);
    else hasher.number(part);
  }
  return idOf(hasher.finish());
}

function idOf(hash: Hash128): LineId {
  return (hash[0] >>> 0) * 2 ** 16 + (hash[1] >>> 16);
}

/** Returns the ID of the first line that an edit creates. */
export function firstIdOf({ editor, sequence, atMs }: EditRef): LineId {
  return idOf(hasher.text(editor).number(sequence).number(atMs).finish());
}

export function sameEdit(a: EditRef | null, b: EditRef | null): boolean {
  return a === b || (a?.sequence === b?.sequence && a?.atMs === b?.atMs && a?.editor === b?.editor);
}

/** Appends a run, or extends the last one. */
export function pushRun(runs: LineRun[], run: LineRun): void {
  if (run.count === 0) return;
  const last = runs.at(-1);
  const continues =
    last !== undefined &&
    last.id + last.count === run.id &&
    sameStamp(last.stamp, run.stamp) &&
    sameStamp(last.stamp.logged ?? firstStamp, run.stamp.logged ?? firstStamp) &&
    sameEdit(last.edit, run.edit) &&
    last.edit?.visitor === run.edit?.visitor;
  if (continues) runs[runs.length - 1] = { ...last, count: last.count + run.count };
  else runs.push(run);
}

export function runOf({ id, stamp, edit }: Omit<StampedLine, 'text'>): LineRun {
  return { id, count: 1, stamp, edit };
}
