import type { NoteLine } from './notes.ts';

/**
 * Moves each imported note to the place of its date. `lines` are in the order of the log, last change first. The other notes keep
 * this order, because the clocks of their laptops may be wrong.
 */
export function inListOrder(lines: readonly NoteLine[]): NoteLine[] {
  let belowMs = 0;
  const rows = [...lines].reverse().map((line) => {
    if (line.dated === true) return { line, atMs: line.changedAtMs };
    belowMs = Math.max(belowMs, line.changedAtMs);
    return { line, atMs: belowMs };
  });
  rows.reverse().sort((a, b) => b.atMs - a.atMs);
  return rows.map(({ line }) => line);
}
