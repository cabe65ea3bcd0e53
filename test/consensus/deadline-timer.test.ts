import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DeadlineTimer } from '../../src/consensus/deadline-timer.ts';
import { systemClock } from '../../src/system/clock.ts';

let firedAtMs: number[];
let timer: DeadlineTimer;
let clockReads: number;
/** Fractional, like `performance.now`. */
const clock = (): number => Date.now() + 0.25;

beforeEach(() => {
  // `setImmediate` stays real, so that turns of the event loop end.
  vi.useFakeTimers({ now: 0, toFake: ['Date', 'setTimeout', 'clearTimeout'] });
  firedAtMs = [];
  clockReads = 0;
  const countingClock = (): number => {
    clockReads += 1;
    return clock();
  };
  timer = new DeadlineTimer({ ...systemClock, awakeMs: countingClock }, () => firedAtMs.push(Date.now()));
});
afterEach(() => {
  timer.stop();
  vi.useRealTimers();
});

/** Advances the time, with one turn of the event loop per millisecond. */
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 1) {
    vi.advanceTimersByTime(1);
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test('the timer fires once, at its deadline', async () => {
  timer.set(10.25);
  await pass(9);
  expect(firedAtMs).toEqual([]);
  await pass(50);
  expect(firedAtMs).toEqual([10]);
});

test('a frequently postponed deadline uses few system timers, and the latest value wins', async () => {
  for (let ms = 0; ms < 1_000; ms += 1) {
    timer.set(clock() + 100);
    await pass(1);
  }
  expect(firedAtMs).toEqual([]);
  // The clock is read twice per system timer: when it fires, and when the next one is set.
  expect(clockReads).toBeLessThanOrEqual(21);
  await pass(200);
  expect(firedAtMs).toEqual([1_099]);
});

test('an earlier deadline replaces a later one', async () => {
  timer.set(100.25);
  timer.set(20.25);
  await pass(200);
  expect(firedAtMs).toEqual([20]);
});

test('a cancelled deadline does not fire, and a new one can be set', async () => {
  timer.set(10.25);
  timer.set(null);
  await pass(50);
  expect(firedAtMs).toEqual([]);
  timer.set(60.25);
  await pass(50);
  expect(firedAtMs).toEqual([60]);
});

test('the timer fires at the end of the event loop turn, so that other events in that turn can cancel it', async () => {
  timer.set(10.25);
  vi.advanceTimersByTime(10); // the deadline has passed, but the turn is not over
  expect(firedAtMs).toEqual([]);
  timer.set(null);
  await pass(50);
  expect(firedAtMs).toEqual([]);
});

test('a stopped timer does not fire', async () => {
  timer.set(10.25);
  timer.stop();
  await pass(50);
  expect(firedAtMs).toEqual([]);
});
