/**
 * The entries of a note in the outbox:
 *
 *     NOTE          the pending commands, as JSON. Names the records of the draft, so it is written after them
 *     NOTE/draft/N  a record of the draft (saved-draft.ts)
 *     NOTE/base     at feature level 1: the text that the pending edits apply to, as JSON
 *     NOTE/late     the text on which late edits were typed (late-log-edits.ts), as JSON
 *
 * Two entries belong to no note:
 *
 *     /rejected     the version vectors of the drafts that the log has rejected, as JSON
 *     /applied      the epoch, index and term of the last applied log entry, as JSON
 */
import { replayRecords } from '../drafts/saved-draft.ts';
import type { NoteId } from '../../notes/types.ts';
import { isWholeNumber, isRecord } from './listed-commands.ts';

export type OutboxEntries = ReadonlyMap<string, Uint8Array>;

export const rejectedKey = '/rejected';
export const appliedKey = '/applied';

export function baseKey(note: NoteId): string {
  return `${note}/base`;
}

export function lateKey(note: NoteId): string {
  return `${note}/late`;
}

export function draftKey(note: NoteId, number: number): string {
  return `${note}/draft/${number}`;
}

/** Returns '' for an entry that belongs to no note. */
export function noteOfKey(key: string): NoteId {
  return key.replace(/\/.*/, '');
}

/** Returns `savedSession` for each note. */
export function savedSessions(entries: OutboxEntries): Map<NoteId, unknown> {
  const notes = [...entries.keys()].filter((key) => !key.includes('/'));
  return new Map(notes.map((note) => [note, savedSession(entries, note)]));
}

/**
 * Returns the saved state to pass to `NoteSession.open`, which also handles unreadable entries, or null if nothing is
 * saved.
 */
export function savedSession(entries: OutboxEntries, note: NoteId): unknown {
  const saved = decodeJson(entries.get(note));
  if (!isRecord(saved)) return saved;
  const { draft, records } = saved;
  const base = decodeJson(entries.get(baseKey(note)));
  const late = 'late' in saved && { lateBase: decodeJson(entries.get(lateKey(note))) };
  if (!isRecord(draft)) return { ...saved, ...late, base };
  const [first, count] = Array.isArray(records) ? (records as unknown[]) : [];
  if (!isWholeNumber(first) || !isWholeNumber(count) || count > entries.size) return 'damaged';
  const version = replayRecords(Array.from({ length: count }, (_, i) => entries.get(draftKey(note, first + i))));
  return version === null ? 'damaged' : { ...saved, ...late, draft: { ...draft, version } };
}

export function encodeJson(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function decodeJson(bytes: Uint8Array | undefined): unknown {
  try {
    return bytes === undefined ? null : JSON.parse(decoder.decode(bytes));
  } catch {
    return 'damaged';
  }
}
