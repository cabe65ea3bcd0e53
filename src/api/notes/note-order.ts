import type { NoteLine } from './notes.ts';

/** A note, and the time that the list shows for it. */
export interface TimedNote {
  readonly line: NoteLine;
  readonly atMs: number;
}

/** Sorts notes by the times that the list shows, newest first. Notes with the same time keep their order in the log. */
export function listedNotes(lines: readonly NoteLine[]): TimedNote[] {
  return withTimes(lines.toSorted(byArrival)).sort((a, b) => b.atMs - a.atMs);
}

export function inListOrder(lines: readonly NoteLine[]): NoteLine[] {
  return listedNotes(lines).map(({ line }) => line);
}

/** Latest first. Uncommitted changes have yet to reach the log, and those from a clock that is ahead count as the earliest. */
function byArrival(a: NoteLine, b: NoteLine): number {
  if (a.waiting !== b.waiting) return a.waiting ? -1 : 1;
  if (!a.waiting) return b.changedIndex - a.changedIndex;
  return Number(a.isClockAhead === true) - Number(b.isClockAhead === true) || b.changedAtMs - a.changedAtMs;
}

/**
 * A time from a clock that is ahead would keep its note at the top, so it is capped at the time of the next change.
 * Imports and offline work that arrives late do not count, because they are older than their place in the log.
 */
function withTimes(latestFirst: readonly NoteLine[]): TimedNote[] {
  const rows = latestFirst.map((line) => ({ line, atMs: line.changedAtMs }));
  const uncapped: typeof rows = [];
  let latestMs = 0;
  for (const row of rows.toReversed()) {
    if (row.line.isClockAhead === true) uncapped.push(row);
    else if (row.line.dated !== true && row.atMs >= latestMs) {
      latestMs = row.atMs;
      for (const ahead of uncapped.splice(0)) ahead.atMs = Math.min(ahead.atMs, latestMs);
    }
  }
  return rows;
}
