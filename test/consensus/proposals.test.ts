import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Proposals } from '../../src/consensus/proposals.ts';
import type { AppliedCommand } from '../../src/replica/raft/outcomes.ts';
import { asSequence } from '../../src/raft/types.ts';
import { ApiError } from '../../src/rpc/errors.ts';
import { ProgressClock, type TimeLimit } from '../../src/system/time-limits.ts';
import { systemClock, type Clock, type Timer } from '../../src/system/clock.ts';
import { apiErrorOf } from '../../src/replica/raft/api-errors.ts';

const command = { type: 'name-cluster', name: 'Room 4' } as const;
const applied: AppliedCommand = { index: 7, outcome: { type: 'applied' } };

let proposals: Proposals<typeof command, AppliedCommand, ApiError>;
let outcomes: string[];

/** Count timers ourselves, because Vitest would include those started by libraries from an earlier test file. */
const waitingTimers = new Set<Timer>();
const countingClock: Clock = {
  ...systemClock,
  after(delayMs, run) {
    const inner = systemClock.after(delayMs, () => {
      waitingTimers.delete(timer);
      run();
    });
    const timer: Timer = {
      unref: () => timer,
      cancel() {
        waitingTimers.delete(timer);
        inner.cancel();
      },
    };
    waitingTimers.add(timer);
    return timer;
  },
};

beforeEach(() => {
  vi.useFakeTimers();
  let sequence = 0;
  outcomes = [];
  proposals = new Proposals(countingClock, () => asSequence(++sequence), apiErrorOf);
});
afterEach(() => {
  proposals.stop(new ApiError('not-a-member', 'stopped'));
  vi.useRealTimers();
});

function run(name: string, timeoutMs: TimeLimit): void {
  void proposals.run(command, name, timeoutMs).then(
    () => outcomes.push(`${name} applied`),
    (error: unknown) => outcomes.push(`${name} ${error instanceof ApiError ? error.code : 'failed'}`),
  );
}

it('progress extends a stall timeout, but not a fixed one', async () => {
  const progress = new ProgressClock(countingClock);
  run('fixed', 100);
  run('patient', progress.stallLimit(100));
  await vi.advanceTimersByTimeAsync(80);
  progress.advanced();
  await vi.advanceTimersByTimeAsync(99);
  expect(outcomes).toEqual(['fixed timeout']);
  await vi.advanceTimersByTimeAsync(2);
  expect(outcomes).toEqual(['fixed timeout', 'patient timeout']);
});

it('each command times out at its own deadline, regardless of submission order', async () => {
  run('long', 300);
  run('short', 100);
  run('middle', 200);
  await vi.advanceTimersByTimeAsync(99);
  expect(outcomes).toEqual([]);
  await vi.advanceTimersByTimeAsync(2);
  expect(outcomes).toEqual(['short timeout']);
  run('late', 50);
  await vi.advanceTimersByTimeAsync(60);
  expect(outcomes).toEqual(['short timeout', 'late timeout']);
  await vi.advanceTimersByTimeAsync(41);
  expect(outcomes.at(-1)).toBe('middle timeout');
  await vi.advanceTimersByTimeAsync(100);
  expect(outcomes.at(-1)).toBe('long timeout');
  expect(waitingTimers.size).toBe(0);
});

it('applied commands, and commands without a timeout, do not time out', async () => {
  run('first', 100);
  run('second', 100);
  proposals.start(command, () => outcomes.push('endless'));
  proposals.applied(asSequence(1), applied);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(outcomes).toEqual(['first applied', 'second timeout']);
  proposals.applied(asSequence(3), applied);
  expect(outcomes.at(-1)).toBe('endless');
});

it('a late result for a timed-out command is not delivered to the next one', async () => {
  run('first', 100);
  run('second', 1_000);
  await vi.advanceTimersByTimeAsync(200);
  proposals.applied(asSequence(1), applied);
  await vi.advanceTimersByTimeAsync(0);
  expect(outcomes).toEqual(['first timeout']);
});

it('all pending commands share one timer', () => {
  for (let count = 0; count < 1_000; count += 1) run(`${count}`, 10_000);
  expect(waitingTimers.size).toBe(1);
});

it('all pending commands fail when the member stops, and no timer remains', async () => {
  run('first', 100);
  run('second', 200);
  proposals.stop(new ApiError('storage-failed', 'the disk is full'));
  await vi.advanceTimersByTimeAsync(0);
  expect(outcomes).toEqual(['first storage-failed', 'second storage-failed']);
  expect(waitingTimers.size).toBe(0);
});

it('a snapshot settles only the commands that it covers', async () => {
  run('first', 1_000);
  run('second', 1_000);
  proposals.coveredBySnapshot(asSequence(1));
  await vi.advanceTimersByTimeAsync(0);
  expect(outcomes).toEqual(['first timeout']);
  proposals.applied(asSequence(2), applied);
  await vi.advanceTimersByTimeAsync(0);
  expect(outcomes).toEqual(['first timeout', 'second applied']);
});
