import type { TracedEvent } from '../../../api/cluster/trace.ts';

/** An event of one member. `atMs`: milliseconds since 1970 on the clock of that member, with fractions. */
export interface RecordedEvent {
  readonly atMs: number;
  readonly event: Exclude<TracedEvent, { readonly type: 'lost' }>;
}

let baseMs = performance.timeOrigin;

/**
 * Returns the time for events. `Date.now` has no fractions. `performance.now` has them, but stands still while the laptop
 * sleeps, and does not follow corrections of the clock.
 */
export function eventTimeMs(): number {
  const preciseMs = performance.now();
  const wholeMs = Date.now();
  if (Math.abs(baseMs + preciseMs - wholeMs) > maxDifferenceMs) baseMs = wholeMs - preciseMs;
  return baseMs + preciseMs;
}

const maxDifferenceMs = 5;
