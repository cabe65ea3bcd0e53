/**
 * A draft carries the records of the threads that its steps have closed. Whoever commits the draft then commits them too,
 * even if the laptop that closed them never returns.
 */
import { limits, type EditorId } from '../types.ts';
import { hasSeen, stampKey, type Stamp, type VersionVector } from './version-vector.ts';

export interface DraftClosing {
  /** The step that brought the closing into the draft. */
  readonly stamp: Stamp;
  readonly editor: EditorId;
  /** See `encodeThreadChanges`. */
  readonly changes: Uint8Array;
}

/** A draft forgets its oldest closings beyond these limits, as a note does. A character takes up to three bytes. */
export const closingLimits = { closings: limits.closedThreads, bytes: 3 * limits.closedThreadsLength } as const;

/** Returns the closings that the log lacks. */
export function unseenClosings(closings: readonly DraftClosing[] = [], committed: VersionVector): DraftClosing[] {
  return closings.filter(({ stamp }) => !hasSeen(committed, stamp));
}

/** Appends the closings of the steps that `older` lacks. */
export function joinClosings(older: readonly DraftClosing[] = [], newer: readonly DraftClosing[] = []): DraftClosing[] {
  const known = new Set(older.map(({ stamp }) => stampKey(stamp)));
  const all = [...older, ...newer.filter(({ stamp }) => !known.has(stampKey(stamp)))].slice(-closingLimits.closings);
  let bytes = 0;
  return all.slice(all.findLastIndex(({ changes }) => (bytes += changes.length) > closingLimits.bytes) + 1);
}
