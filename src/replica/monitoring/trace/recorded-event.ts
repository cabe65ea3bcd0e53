import type { TracedEvent } from '../../../api/cluster/trace.ts';

/** One member's event. `atMs` is in fractional milliseconds since 1970, on that member's clock. */
export interface RecordedEvent {
  readonly atMs: number;
  readonly event: Exclude<TracedEvent, { readonly type: 'lost' }>;
}

let baseMs = performance.timeOrigin;

/**
 * Returns a timestamp for events. `Date.now` only has millisecond resolution. `performance.now` is more precise, but
 * stops during sleep and ignores clock corrections, so we combine the two.
 */
export function eventTimeMs(): number {
  const preciseMs = performance.now();
  const wholeMs = Date.now();
  if (Math.abs(baseMs + preciseMs - wholeMs) > maxDifferenceMs) baseMs = wholeMs - preciseMs;
  return baseMs + preciseMs;
}

const maxDifferenceMs = 5;
