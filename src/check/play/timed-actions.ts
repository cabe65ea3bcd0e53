/**
 * Decides what happens next when the user lets time pass. Timers are derived from the recording, so rewinding rewinds
 * them too.
 */
import type { CheckedRun } from '../../api/checked-run/checked-run.ts';
import type { DirectAction } from '../../api/checked-run/play.ts';
import type { RunNetwork } from '../../api/checked-run/run-network.ts';
import { Random } from '../../simulation/shared/random.ts';
import { electionMs, heartbeatMs } from '../runs/liveness-phase.ts';

interface RunningTimer {
  readonly type: 'electionTimeout' | 'heartbeatTimeout';
  readonly me: number;
  readonly dueMs: number;
}

/**
 * Returns the next action, or null if nothing can happen. Messages have no latency, so the oldest one arrives before
 * any timer fires.
 */
export function nextTimedAction(run: CheckedRun, network: RunNetwork): DirectAction | null {
  const [oldest] = network.waiting;
  if (oldest !== undefined) return { type: 'deliver', id: oldest.message.id };
  const running = timersAfter(run).filter(({ me }) => !network.isDown(me));
  const [first] = running.sort((a, b) => a.dueMs - b.dueMs);
  return first === undefined ? null : { type: first.type, me: first.me };
}

/**
 * Computes the timers that are running at the end of a run. A timer that the user fires manually advances the clock to
 * its deadline, like any other.
 */
function timersAfter({ seed, starts, steps }: CheckedRun): RunningTimer[] {
  const random = new Random(seed);
  const timers = new Map<number, RunningTimer>();
  let nowMs = 0;
  for (const { me, event, state, resetsTimer } of [...starts, ...steps]) {
    const timer = timers.get(me);
    if (event.type === timer?.type) {
      nowMs = Math.max(nowMs, timer.dueMs);
      timers.delete(me);
    }
    if (state?.role === 'leader') {
      if (timers.get(me)?.type !== 'heartbeatTimeout')
        timers.set(me, { type: 'heartbeatTimeout', me, dueMs: nowMs + heartbeatMs });
    } else if (resetsTimer || event.type === 'start' || timer?.type === 'heartbeatTimeout') {
      timers.set(me, { type: 'electionTimeout', me, dueMs: nowMs + random.between(electionMs.min, electionMs.max) });
    }
  }
  return [...timers.values()];
}
