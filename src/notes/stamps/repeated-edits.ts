/**
 * An unacknowledged edit that was replayed in a draft. The original may have arrived, so the note remembers the lines
 * it wrote.
 */
import { derivedId, sameEdit } from './lines.ts';
import type { EditRef, StampedLine } from './lines.ts';

export interface RepeatedEdit {
  readonly edit: EditRef;
  /** True if the edit was sent to the log, where a merge must use up its sequence number. */
  readonly wasProposed: boolean;
  /** The fingerprints of the written lines. */
  readonly lines: readonly number[];
}

/**
 * Limits on how many replayed edits, and lines per edit, are remembered. Beyond them, a line can be duplicated if
 * someone changed or deleted it after the edit.
 */
export const repeatLimits = { edits: 32, lines: 256 } as const;

export function repeatedEdit(edit: EditRef, wasProposed: boolean, written: readonly StampedLine[]): RepeatedEdit {
  // Keep the last lines, since people continue typing at the end of an edit.
  return { edit, wasProposed, lines: written.slice(-repeatLimits.lines).map(fingerprintOf) };
}

/** Whether `line` is a copy of one that these edits wrote. A later change back to the same text doesn't count. */
export function isRepeated(repeated: readonly RepeatedEdit[], line: StampedLine): boolean {
  return repeated.some(({ edit, lines }) => sameEdit(edit, line.edit) && lines.includes(fingerprintOf(line)));
}

/** Keeps the newest edits of both lists. */
export function mergeRepeatedEdits(
  known: readonly RepeatedEdit[],
  more: readonly RepeatedEdit[],
): readonly RepeatedEdit[] {
  const added = more.filter((each) => !known.some((other) => isSame(each, other)));
  return added.length === 0 ? known : [...known, ...added].slice(-repeatLimits.edits);
}

function isSame(a: RepeatedEdit, b: RepeatedEdit): boolean {
  return (
    sameEdit(a.edit, b.edit) && a.lines.length === b.lines.length && a.lines.every((line, i) => line === b.lines[i])
  );
}

function fingerprintOf({ id, text }: StampedLine): number {
  return derivedId(id, text);
}
