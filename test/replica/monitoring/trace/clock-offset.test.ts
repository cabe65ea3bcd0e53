import { expect, it } from 'vitest';
import { ClockOffset } from '../../../../src/replica/monitoring/trace/clock-offset.ts';

const hourMs = 3_600_000;

/** Exchanges a request and an answer with a peer whose clock is ahead by `aheadMs`. */
function exchange(clock: ClockOffset, aheadMs: number, { toPeerMs = 1, fromPeerMs = 1, heldMs = 500 } = {}): void {
  const askedAtMs = 1_000;
  const sentAtMs = askedAtMs + toPeerMs + heldMs;
  clock.add(askedAtMs, sentAtMs + aheadMs, heldMs, sentAtMs + fromPeerMs);
}

it('the clock offset comes from the fastest exchange, and is remeasured after a clock change', () => {
  const clock = new ClockOffset();
  exchange(clock, hourMs, { toPeerMs: 40 });
  expect(Math.abs(clock.ms - hourMs)).toBeCloseTo(19.5);
  exchange(clock, hourMs);
  exchange(clock, hourMs, { fromPeerMs: 300 });
  expect(clock.ms).toBeCloseTo(hourMs);
  exchange(clock, -hourMs, { toPeerMs: 2, fromPeerMs: 2 });
  expect(clock.ms).toBeCloseTo(-hourMs);
});
