/** Turns the record of a student's program into the views of the lab. Assumes no rule of Raft, because the program breaks one. */
import type { CheckedMessage, CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import { Recording } from '../../../src/simulation/lab/view/recording.ts';
import type { LabTimeline, LabView, LinkView, PastMessage } from '../../../src/simulation/lab/view/view.ts';
import { describeCheckedMessage } from './run-messages.ts';
import { memberAfter, unstartedMember } from './run-members.ts';
import { replayedSteps, type ReplayedStep } from './run-steps.ts';

/** The checker has no clock, so all steps get the same time. */
export const stepMs = 20;

export class RunReplay {
  readonly run: CheckedRun;
  /** The first starts, and then the steps. */
  readonly steps: readonly ReplayedStep[];
  readonly timeline: LabTimeline;
  readonly #members = new Recording();
  readonly #messages: readonly PastMessage[];
  readonly #cuts: readonly LinkView[];

  constructor(run: CheckedRun) {
    this.run = run;
    this.steps = replayedSteps(run);
    const unstarted = unstartedMember(run.servers);
    for (const step of this.steps) {
      const member = this.#members.members[step.me]?.last ?? unstarted;
      this.#members.setMember(step.number * stepMs, step.me, memberAfter(member, step));
    }
    // A program that fails at one start gets no further one.
    for (let server = run.starts.length; server < run.servers; server += 1)
      this.#members.setMember(0, server, unstarted);
    this.#messages = flightsOf(this.steps, run.steps.length);
    this.#cuts = cutsOf(run);
    const commitsMs = this.steps.filter(isCommitOfLeader).map(({ number }) => number * stepMs);
    this.timeline = { ...this.#members.timeline(shownMsOf(run.steps.length)), commitsMs };
  }

  view(atMs: number): LabView {
    const isCalm = stepAt(atMs) > (this.run.calm?.afterStep ?? Infinity);
    const { members } = this.#members.at(atMs);
    const messages = this.messagesBetween(atMs, atMs);
    return { atMs, members, links: isCalm ? this.#cuts : noLinks, messages, event: null, broken: null };
  }

  /** Returns the messages that were under way at some time from `fromMs` to `toMs`, in their state at `toMs`. */
  messagesBetween(fromMs: number, toMs: number): PastMessage[] {
    return this.#messages
      .filter(({ sentAtMs, arrivesAtMs }) => sentAtMs <= toMs && arrivesAtMs > fromMs)
      .map((message) => (message.arrivesAtMs > toMs ? { ...message, end: null } : message));
  }
}

export const stepAt = (atMs: number): number => Math.floor(atMs / stepMs);

/** A step is shown a little after its event, when its messages have left. */
export const shownMsOf = (step: number): number => (step + 0.4) * stepMs;

const noLinks: readonly LinkView[] = [];

/** Returns a flight for each arrival of a message, and one for each message that never arrives. */
function flightsOf(steps: readonly ReplayedStep[], lastStep: number): PastMessage[] {
  const arrivals = new Map<CheckedMessage, number[]>();
  for (const { received, number } of steps)
    if (received !== null) arrivals.set(received.message, [...(arrivals.get(received.message) ?? []), number]);
  const flights = steps.flatMap(({ me, sent, number }) =>
    sent.flatMap((message) => {
      // The run ends before the messages of its last step can get lost.
      const isLost = !arrivals.has(message) && number < lastStep;
      return (arrivals.get(message) ?? [number + 1]).map((arrival): Omit<PastMessage, 'id'> => ({
        ...describeCheckedMessage(message, me),
        sentAtMs: number * stepMs,
        arrivesAtMs: arrival * stepMs,
        fate: isLost ? 'lost' : 'arrives',
        end: { atMs: arrival * stepMs, outcome: isLost ? 'lost' : 'delivered' },
      }));
    }),
  );
  return flights.map((flight, id) => ({ ...flight, id }));
}

/** In the calm end of a run, only some servers reach each other. */
function cutsOf({ servers, calm }: CheckedRun): LinkView[] {
  const all = Array.from({ length: servers }, (_, server) => server);
  const isConnected = (server: number): boolean => calm?.servers.includes(server) ?? true;
  return all.flatMap((from) =>
    all
      .filter((to) => to !== from && !(isConnected(from) && isConnected(to)))
      .map((to): LinkView => ({ from, to, fault: 'cut' })),
  );
}

function isCommitOfLeader({ state, before }: ReplayedStep): boolean {
  return state?.role === 'leader' && state.commitIndex > (before?.commitIndex ?? 0);
}
