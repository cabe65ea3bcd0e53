/** A timer may fire just before its beat, which must not make it fire twice. */
const earlyMs = 10;

/**
 * Returns the delay until the next multiple of `intervalMs` on the monotonic clock. Periodic work that is scheduled with
 * whole seconds then runs together with the keep-alives, and wakes the CPU only once.
 */
export function untilNextBeatMs(nowMs: number, intervalMs: number): number {
  return intervalMs + earlyMs - ((Math.floor(nowMs) + earlyMs) % intervalMs);
}
