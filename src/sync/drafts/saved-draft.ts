/**
 * A draft on disk: a whole version, followed by small records. The first byte of a record is its kind.
 *
 *     1 whole   the encoded draft (stamps/encoding.ts)
 *     2 delta   the difference between its encoding and the previous version's (byte-delta.ts)
 *     3 steps   JSON rows of [writer, step, editor, sequence, atMs, changes, authors?, pairsWithoutComments?]
 *
 * A step records whether its writer ignored comments when pairing lines, so that replaying it gives the same line IDs.
 */
import type { ChangeSet } from '@codemirror/state';
import { decodeDraft, draftLimits, encodeDraft } from '../../notes/stamps/encoding.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { applyStep } from '../../notes/stamps/steps.ts';
import { parseChanges, parseChangesOfAnyLength } from '../../notes/text/change-json.ts';
import { validAuthors } from '../../notes/text/edit-authors.ts';
import { encodeDelta, applyDelta } from './byte-delta.ts';
import type { DraftStep } from './messages.ts';

const kinds = { whole: 1, delta: 2, steps: 3 } as const;
const changesColumn = 5;

export function encodeFullRecord(version: StampedNote): Uint8Array {
  return record(kinds.whole, encodeDraft(version));
}

export function encodeDeltaRecord(version: StampedNote, previous: StampedNote): Uint8Array {
  return record(kinds.delta, encodeDelta(encodeDraft(version), encodeDraft(previous)));
}

export function encodeStepsRecord(steps: readonly DraftStep[]): Uint8Array {
  const rows = steps.map(({ writer, step, editor, sequence, atMs, changes, authors, pairsWithoutComments }) => {
    const row = [writer, step, editor, sequence, atMs, changes];
    if (pairsWithoutComments) return [...row, authors ?? null, true];
    return authors === undefined ? row : [...row, authors];
  });
  return record(kinds.steps, new TextEncoder().encode(JSON.stringify(rows)));
}

/** Returns the version after all records, or null if one is missing or damaged. */
export function replayRecords(records: readonly (Uint8Array | undefined)[]): StampedNote | null {
  let version: StampedNote | null = null;
  for (const each of records) {
    if (each === undefined) return null;
    version = applyRecord(version, each);
    if (version === null) return null;
  }
  return version;
}

/** Returns the changes in a record of steps, which can be read without the records before it. Other records have none. */
export function changesInRecord(record: Uint8Array): ChangeSet[] {
  const rows = record[0] === kinds.steps ? (parseRows(record.subarray(1)) ?? []) : [];
  return rows.flatMap((row) => (Array.isArray(row) ? (parseChangesOfAnyLength(row[changesColumn]) ?? []) : []));
}

/** Returns null if the record is damaged, or needs an earlier version and there is none. */
export function applyRecord(version: StampedNote | null, record: Uint8Array): StampedNote | null {
  const kind = record[0];
  const bytes = record.subarray(1);
  if (kind === kinds.whole) return decodeDraft(bytes);
  if (version === null) return null;
  if (kind === kinds.steps) return parseRows(bytes)?.reduce(afterRow, version) ?? null;
  const whole = kind === kinds.delta ? applyDelta(encodeDraft(version), bytes, draftLimits.bytes) : null;
  return whole === null ? null : decodeDraft(whole);
}

function afterRow(version: StampedNote | null, row: unknown): StampedNote | null {
  if (version === null || !Array.isArray(row)) return null;
  const [writer, step, editor, sequence, atMs, json, authors, pairsWithoutComments] = row as unknown[];
  const changes = parseChanges(json, version.text.length);
  if (changes === null || typeof writer !== 'string' || typeof editor !== 'string') return null;
  if (typeof step !== 'number' || typeof sequence !== 'number' || typeof atMs !== 'number') return null;
  const rules = { pairsWithoutComments: pairsWithoutComments === true };
  return applyStep(version, changes, { writer, step }, { editor, sequence, atMs, ...validAuthors(authors) }, rules);
}

function parseRows(bytes: Uint8Array): unknown[] | null {
  try {
    const rows: unknown = JSON.parse(new TextDecoder().decode(bytes));
    return Array.isArray(rows) ? rows : null;
  } catch {
    return null;
  }
}

function record(kind: number, bytes: Uint8Array): Uint8Array {
  const result = new Uint8Array(1 + bytes.length);
  result[0] = kind;
  result.set(bytes, 1);
  return result;
}
