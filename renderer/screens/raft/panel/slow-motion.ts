/**
 * Decides which moment of the trace the Raft panel shows. The result depends only on the trace and the time, so
 * windows side by side show the same moment, and nothing real is delayed.
 */
import { isUnreachable, type ClusterState } from '../replay/cluster-state.ts';
import type { ScheduledCommit, TracedCommit } from '../replay/commit-timeline.ts';
import { electionSteps, type ElectionStep } from '../replay/election-steps.ts';
import { localClockMs } from '../replay/line-times.ts';
import type { Replay } from '../replay/replay.ts';
import { countUntil } from '../replay/search.ts';
import { isSameState, ownState, stateUpTo, type TracedPanelState } from './panel-state.ts';

export interface SlowFrame {
  readonly state: TracedPanelState;
  /** What led to the state, or null if that was not replayed. */
  readonly replayed: Replayed | null;
  /** False between replays, when the state follows the trace at its real speed. */
  readonly isPlaying: boolean;
}

export type Replayed = ({ readonly type: 'commit' } & TracedCommit) | ReplayedElection;

export interface ReplayedElection {
  readonly type: 'election';
  readonly step: ElectionStep;
  /** Counts from 1. */
  readonly stepNumber: number;
  readonly unreachable: readonly string[];
}

/** An election's steps are whole sentences, which take longer to read than a commit's. */
export const electionStepMs = 1_500;
/** In a larger group, the answers to a request share the time of this many steps. */
const answerSteps = 4;
/** If rounds fail faster than they can be replayed, steps are cut short to stay this close to the present. */
const longestLagMs = 30_000;
/** A follower has had this long to receive what the leader did in a step. */
const deliveryMs = 250;
/** Less than the time between any two lines of a trace. */
const instantMs = 1 / 2_048;
/** A busy laptop's own events can be this much later in the trace than they happened. */
const longestReportMs = 2_000;

/** Steps with the times at which they appear. */
interface Showing<Step> {
  readonly timed: readonly { readonly step: Step; readonly startMs: number }[];
  readonly endMs: number;
}

/** Returns the frame for `nowMs`. The trace must have arrived up to that time. */
export function slowFrameAt(replay: Replay, nowMs: number): SlowFrame {
  const election = electionAt(replay, nowMs);
  const electedMs = stepsBy(election, nowMs).at(-1)?.happenedMs ?? -Infinity;
  const commits = replay.commits.latest.filter(({ appendedMs }) => appendedMs > electedMs);
  const commit = nowMs < election.endMs ? undefined : commits.findLast(({ startMs }) => startMs <= nowMs);
  const last = commit === undefined ? electionFrame(replay, election, nowMs) : commitFrame(replay, commit, nowMs);
  const waiting = commits.find(({ startMs, skipsFromMs }) => skipsFromMs <= nowMs && nowMs < startMs);
  if (last !== null && (last.isPlaying || waiting !== undefined)) return { ...last, isPlaying: true };
  const state = ownState(stateAt(replay, waiting === undefined ? nowMs : waiting.skipsFromMs - instantMs));
  return { state, replayed: last !== null && stillDescribes(last, state) ? last.replayed : null, isPlaying: false };
}

/** Returns a frame for each step of the election that is replayed at `atMs`, as far as the trace goes. */
export function electionFramesAt(replay: Replay, atMs: number): SlowFrame[] {
  const election = electionAt(replay, atMs);
  const starts = new Set(election.timed.map(({ startMs }) => startMs));
  return [...starts].flatMap((startMs) => electionFrame(replay, election, startMs) ?? []);
}

/** The last step stays on screen for as long as it describes the state. A reunion says nothing about the log. */
function stillDescribes({ state, replayed }: SlowFrame, present: TracedPanelState): boolean {
  const isReunion = replayed?.type === 'election' && replayed.step.type === 'reunion';
  return isReunion ? state.term === present.term && state.leader === present.leader : isSameState(state, present);
}

function commitFrame(replay: Replay, commit: ScheduledCommit, nowMs: number): SlowFrame | null {
  const { index, term, leader, voters, startMs, stepMs } = commit;
  const showing = schedule(commit.steps, startMs, () => stepMs);
  const steps = stepsBy(showing, nowMs);
  const step = steps.at(-1);
  if (step === undefined || !commit.isComplete) return null;
  // Entries overlap, so this one may have been appended before the commit that was shown last.
  const shownBefore = replay.commits.latest.findLast(
    (each) => each.startMs < startMs && each.term === term && each.steps.some(({ type }) => type === 'committed'),
  );
  const commitIndex = Math.max(step.commitIndex, shownBefore?.index ?? 0);
  return {
    state: stateUpTo(stateAt(replay, step.happenedMs + deliveryMs), { index, term, leader, commitIndex }),
    replayed: { type: 'commit', index, term, leader, voters, steps },
    isPlaying: nowMs < Math.max(showing.endMs, commit.endMs),
  };
}

function electionFrame(replay: Replay, election: Showing<ElectionStep>, nowMs: number): SlowFrame | null {
  const steps = stepsBy(election, nowMs);
  const step = steps.at(-1);
  if (step === undefined) return null;
  const isPlaying = nowMs < election.endMs;
  // Clocks differ slightly, so make sure that this laptop has done what was shown, and nothing that is still to come.
  const isOwn = ({ member }: ElectionStep['line']): boolean => member === replay.last.members[0]?.id;
  const done = steps
    .map((each) => (each.type === 'answer' && isOwn(each.given) ? each.given : each.line))
    .filter(isOwn);
  const next = election.timed.slice(steps.length).find((each) => each.step.type !== 'missing' && isOwn(each.step.line))
    ?.step.line;
  const reachedMs = Math.max(tracePositionOf(replay, step.happenedMs), ...done.map(({ atMs }) => atMs));
  const cluster = replay.stateAt(Math.min(reachedMs, (next?.atMs ?? Infinity) - instantMs));
  // Raft resumes before the trace does, so a member that is back may still seem unreachable.
  const unreachable = step.type === 'reunion' ? [] : cluster.members.filter(isUnreachable).map(({ id }) => id);
  const replayed = { type: 'election', step, stepNumber: steps.length, unreachable } as const;
  const entry = steps.findLast((each) => 'index' in each);
  if (entry === undefined) return { state: ownState(cluster), replayed, isPlaying };
  const { index, term, candidate: leader } = entry;
  // A follower can know of more commits than a new leader does.
  const commitIndex = Math.max(entry.commitIndex, Math.min(ownState(cluster).commitIndex ?? 0, index - 1));
  const state = stateUpTo(stateAt(replay, step.happenedMs + deliveryMs), { index, term, leader, commitIndex });
  return { state, replayed, isPlaying };
}

/** A new election interrupts any other replay, unless it was a false alarm. */
function electionAt({ elections, commits }: Replay, nowMs: number): Showing<ElectionStep> {
  let current: Showing<ElectionStep> = { timed: [], endMs: -Infinity };
  for (const election of elections.latest) {
    const { timed, endMs } = schedule(electionSteps(election), -Infinity, durationOf);
    const startMs = timed[0]?.startMs ?? Infinity;
    const commitEndMs = commits.latest.findLast((commit) => commit.startMs <= startMs)?.endMs ?? -Infinity;
    const busyUntilMs = Math.max(current.endMs, commitEndMs);
    const isFalseAlarm = election.reunion !== undefined && localClockMs(election.reunion.line) < busyUntilMs;
    if (startMs > nowMs || isFalseAlarm) continue;
    // An undecided election pauses between its rounds.
    const next = timed.findIndex((each) => each.startMs > nowMs);
    const shown = timed[next - 1];
    current = { timed, endMs: shown === undefined ? endMs : shown.startMs + durationOf(shown.step) };
  }
  return current;
}

function durationOf(step: ElectionStep): number {
  if (step.type === 'answer') return electionStepMs * Math.min(1, answerSteps / (step.voters.length - 1));
  // It stands for the entry and its commit, which other windows may have.
  return step.type === 'missing' && step.part === 'first-entry' ? 2 * electionStepMs : electionStepMs;
}

/** Each step follows the one before it, but never appears before it happened. */
function schedule<Step extends { readonly happenedMs: number }>(
  steps: readonly Step[],
  fromMs: number,
  lengthOf: (step: Step) => number,
): Showing<Step> {
  let endMs = fromMs;
  const timed = steps.map((step) => {
    const { happenedMs } = step;
    const startMs = Math.min(Math.max(endMs, happenedMs), happenedMs + longestLagMs);
    endMs = startMs + lengthOf(step);
    return { step, startMs };
  });
  return { timed, endMs };
}

const stepsBy = <Step>({ timed }: Showing<Step>, nowMs: number): Step[] =>
  timed.filter(({ startMs }) => startMs <= nowMs).map(({ step }) => step);

const stateAt = (replay: Replay, ms: number): ClusterState => replay.stateAt(tracePositionOf(replay, ms));

/** Returns the time in the trace that includes all that this laptop had really done by `ms`. */
function tracePositionOf({ lines, last }: Replay, ms: number): number {
  const own = lines
    .slice(countUntil(lines, ms), countUntil(lines, ms + longestReportMs))
    .findLast((line) => line.member === last.members[0]?.id && localClockMs(line) <= ms);
  return own?.atMs ?? ms;
}
