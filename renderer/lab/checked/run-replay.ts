/**
 * Converts a recorded run of a student's program into lab views. Assumes no Raft invariants, as the program may break
 * any.
 */
import type { CheckedMessage, CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import { linesOf, RunNetwork, type PostedMessage } from '../../../src/api/checked-run/run-network.ts';
import { Recording } from '../../../src/simulation/lab/view/recording.ts';
import type {
  ClientRequest,
  LabTimeline,
  LabView,
  LinkView,
  MessageOutcome,
  PastMessage,
} from '../../../src/simulation/lab/view/view.ts';
import type { Legend } from '../legend.ts';
import { isUnanswered } from '../../../src/api/checked-run/handler-hints.ts';
import { callLabels, callsUntil, callText, withLabels } from './run-calls.ts';
import { describeCheckedMessage } from './run-messages.ts';
import { crashedMember, memberAfter, unstartedMember } from './run-members.ts';
import { replayedSteps, type ReplayedStep } from '../../../src/api/checked-run/run-steps.ts';

/** The checker has no clock, so every step gets the same duration. */
export const stepMs = 20;

/** One transmission of a message. A message that arrives twice has two flights. */
interface Flight extends PastMessage {
  /** The message's ID in the run. */
  readonly message: number;
}

export class RunReplay {
  readonly run: CheckedRun;
  /** Each server's initial startup, followed by the steps. */
  readonly steps: readonly ReplayedStep[];
  readonly timeline: LabTimeline;
  readonly #members = new Recording();
  readonly #flights: readonly Flight[];
  /** Cached, because every animation frame asks for the same step. */
  #network: { readonly step: number; readonly value: RunNetwork } | null = null;

  constructor(run: CheckedRun) {
    this.run = run;
    this.steps = replayedSteps(run);
    const labels = callLabels(this.steps);
    const unstarted = unstartedMember(run.servers);
    for (const step of this.steps) {
      const member = this.#members.members[step.me]?.last ?? unstarted;
      this.#members.setMember(step.number * stepMs, step.me, memberAfter(member, withLabels(step, labels)));
      for (const fault of step.faults) if (fault.type === 'crash') this.#crash(fault.me, step.number);
    }
    // If one server fails to start, the rest are never started.
    for (let server = run.starts.length; server < run.servers; server += 1)
      this.#members.setMember(0, server, unstarted);
    this.#flights = flightsOf(run, this.steps);
    const commitsMs = this.steps.filter(isCommitOfLeader).map(({ number }) => number * stepMs);
    this.timeline = { ...this.#members.timeline(displayTimeMs(run.steps.length)), commitsMs };
  }

  /** The `elections` stage sends no commands, but logs can still contain no-ops and commands from the user. */
  get legend(): Legend {
    const { stage } = this.run;
    const states = this.steps.flatMap(({ state }) => state ?? []);
    return {
      hasEntries: stage !== 'elections' || states.some(({ log }) => log.length > 0),
      hasSnapshots: stage === 'snapshots' || stage === 'clients',
      hasPreVotes: false,
      hasConfigurations: false,
      hasProgress: states.some(({ nextIndex, matchIndex }) => nextIndex !== undefined && matchIndex !== undefined),
    };
  }

  view(atMs: number): LabView {
    const network = this.networkAt(stepAt(atMs));
    const cuts = linesOf(this.run).filter(({ a, b }) => network.isCut(a, b));
    const links = cuts.flatMap(({ a, b }): LinkView[] => [
      { from: a, to: b, fault: 'cut' },
      { from: b, to: a, fault: 'cut' },
    ]);
    const { members } = this.#members.at(atMs);
    const messages = this.messagesBetween(atMs, atMs);
    const clients = this.run.stage === 'clients' ? { requests: requestsUntil(this.run, stepAt(atMs)) } : {};
    return { atMs, members, links, messages, ...clients, event: null, broken: null };
  }

  networkAt(step: number): RunNetwork {
    if (this.#network?.step !== step) this.#network = { step, value: new RunNetwork(this.run, step) };
    return this.#network.value;
  }

  /** Maps a message's ID in a view to its ID in the run. */
  messageOf(flight: number): number | undefined {
    return this.#flights[flight]?.message;
  }

  /** Returns the messages that were in flight between `fromMs` and `toMs`, as of `toMs`. */
  messagesBetween(fromMs: number, toMs: number): PastMessage[] {
    return this.#flights
      .filter(({ sentAtMs, arrivesAtMs }) => sentAtMs <= toMs && arrivesAtMs > fromMs)
      .map((message) => (message.arrivesAtMs > toMs ? { ...message, end: null } : message));
  }

  #crash(server: number, step: number): void {
    const member = this.#members.members[server]?.last;
    if (member !== undefined)
      this.#members.setMember(timeOfFaults(step, this.run) * stepMs, server, crashedMember(member));
  }
}

export const stepAt = (atMs: number): number => Math.floor(atMs / stepMs);

/** A step is shown a little after its event, when its messages have left. */
export const displayTimeMs = (step: number): number => (step + 0.4) * stepMs;

/** When faults take effect, in steps. Only the last step is shown with the faults that follow it. */
const timeOfFaults = (afterStep: number, { steps }: CheckedRun): number =>
  afterStep + (afterStep < steps.length ? 0.9 : 0.35);

/** Returns a flight for each arrival of a message, and one for each message that never arrives. */
function flightsOf(run: CheckedRun, steps: readonly ReplayedStep[]): Flight[] {
  const arrivals = new Map<CheckedMessage, Way[]>();
  for (const step of steps) {
    if (step.received === null) continue;
    const { message } = step.received;
    const way = arrivingAt(step.number, isUnanswered(step) ? 'unanswered' : 'delivered');
    arrivals.set(message, [...(arrivals.get(message) ?? []), way]);
  }
  const flights = [...new RunNetwork(run).posted.values()].flatMap((posted) => {
    const { message, from, step } = posted;
    const ways = arrivals.get(message) ?? [wayWithoutArrival(posted, run)];
    return ways.map((way) => ({
      ...describeCheckedMessage(message, from),
      message: message.id,
      sentAtMs: step * stepMs,
      ...way,
    }));
  });
  return flights.map((flight, id) => ({ ...flight, id }));
}

type Way = Pick<PastMessage, 'fate' | 'arrivesAtMs' | 'end'>;

function wayWithoutArrival({ step, lostAfterStep }: PostedMessage, run: CheckedRun): Way {
  const { steps, faults } = run;
  // The checker does not record when a message is lost. The run ends before the last step's messages could be.
  if (faults === undefined) return step < steps.length ? { ...lostAt(step + 1), fate: 'lost' } : arrivingAt(step + 1);
  return lostAfterStep === null ? arrivingAt(steps.length + 1) : lostAt(timeOfFaults(lostAfterStep, run));
}

function arrivingAt(step: number, outcome: MessageOutcome = 'delivered'): Way {
  return { fate: 'arrives', arrivesAtMs: step * stepMs, end: { atMs: step * stepMs, outcome } };
}

function lostAt(step: number): Way {
  return arrivingAt(step, 'lost');
}

function requestsUntil(run: CheckedRun, lastStep: number): ClientRequest[] {
  return callsUntil(run, lastStep).map(({ request, step, server, response }) => ({
    id: step,
    kind: request.op === 'get' ? 'read' : 'write',
    member: server,
    text: callText(request),
    sentAtMs: step * stepMs,
    state: response === null ? 'waiting' : 'answered',
    endedAtMs: response && response.step * stepMs,
    index: 0,
  }));
}

function isCommitOfLeader({ state, before }: ReplayedStep): boolean {
  return state?.role === 'leader' && state.commitIndex > (before?.commitIndex ?? 0);
}
