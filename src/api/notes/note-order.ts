import type { NoteLine } from './notes.ts';

/**
 * Moves each imported note to the place of its date. `lines` are in the order of the log, last change first. The other notes keep
 * this order, because the clocks of their laptops may be wrong.
 */
export function inListOrder(lines: readonly NoteLine[]): NoteLine[] {
  let belowMs = 0;
  const rows = withTimes(lines)
    .reverse()
    .map(({ line, atMs }) => {
      if (line.dated === true) return { line, atMs };
      belowMs = Math.max(belowMs, atMs);
      return { line, atMs: belowMs };
    });
  rows.reverse().sort((a, b) => b.atMs - a.atMs);
  return rows.map(({ line }) => line);
}

/** Gives each line the time of its change. A change from a clock that is ahead happened before the next one, and gets that time. */
export function withTimes(lines: readonly NoteLine[]): { readonly line: NoteLine; readonly atMs: number }[] {
  let aboveMs = Infinity;
  return lines.map((line) => {
    const atMs = line.isClockAhead ? Math.min(line.changedAtMs, aboveMs) : line.changedAtMs;
    if (line.dated !== true && !line.waiting) aboveMs = atMs;
    return { line, atMs };
  });
}
