import { describe, expect, it } from 'vitest';
import { GracefulShutdown } from '../../src/consensus/graceful-shutdown.ts';
import { asMemberId, type RaftStatus } from '../../src/raft/types.ts';
import type { Clock, Timer } from '../../src/system/clock.ts';

const minuteMs = 60_000;

/** A laptop that has announced its sleep. `countsSleep` is whether its monotonic clock runs while it sleeps. */
function closingLaptop(countsSleep: boolean) {
  const timers = new Set<{ readonly dueMs: number; readonly run: () => void }>();
  const state = { awakeMs: 0, uptimeMs: 0, isResting: false };
  const clock: Clock = {
    dateMs: () => state.uptimeMs,
    uptimeMs: () => state.uptimeMs,
    awakeMs: () => state.awakeMs,
    afterTurn: (run) => run(),
    after(delayMs, run) {
      const entry = { dueMs: state.awakeMs + delayMs, run };
      const timer: Timer = { cancel: () => void timers.delete(entry), unref: () => timer };
      timers.add(entry);
      return timer;
    },
  };
  const shutdown = new GracefulShutdown(
    clock,
    asMemberId('Bo'),
    {
      status: () => ({ rest: 'resting' }) as RaftStatus,
      input: (input) => void (state.isResting = input.type === 'rest' && input.resting),
    },
    new Set(),
  );
  void shutdown.sleep(2_000, 30_000);
  return {
    state,
    shutdown,
    sleepFor(durationMs: number): void {
      state.uptimeMs += durationMs;
      if (countsSleep) state.awakeMs += durationMs;
    },
    runFor(durationMs: number): void {
      for (let passedMs = 0; passedMs < durationMs; passedMs += 100) {
        state.awakeMs += 100;
        state.uptimeMs += 100;
        for (const timer of [...timers]) if (timer.dueMs <= state.awakeMs && timers.delete(timer)) timer.run();
      }
    },
  };
}

describe.each([
  ['macOS', true],
  ['Linux', false],
])('on %s, a laptop that has given up its vote for sleep', (_system, countsSleep) => {
  it('asks for it back if the sleep never happens', () => {
    const laptop = closingLaptop(countsSleep);
    laptop.runFor(29_000);
    expect(laptop.state.isResting).toBe(true);
    laptop.runFor(2_000);
    expect(laptop.state.isResting).toBe(false);
  });

  it.each([10_000, 60 * minuteMs])('goes on resting through dark wakes %i ms apart, until it really wakes', (gapMs) => {
    const laptop = closingLaptop(countsSleep);
    for (const darkWakeMs of [8_000, 45_000, 3 * minuteMs, ...Array<number>(30).fill(40_000)]) {
      laptop.sleepFor(gapMs);
      laptop.runFor(darkWakeMs);
      expect(laptop.state.isResting).toBe(true);
    }
    laptop.shutdown.wake();
    expect(laptop.state.isResting).toBe(false);
  });

  it('asks for it back after a wake that nobody announced, once that has outlasted any dark wake', () => {
    const laptop = closingLaptop(countsSleep);
    laptop.sleepFor(60 * minuteMs);
    laptop.runFor(16 * minuteMs);
    expect(laptop.state.isResting).toBe(false);
  });
});
