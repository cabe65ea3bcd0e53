import type { Answer, Round, TracedElection } from './election-timeline.ts';
import { localClockMs, ownClockMs, type LineTimes } from './line-times.ts';
import { isMajority, votersIn } from './majority.ts';

export const electionStages = ['timeout', 'pre-vote', 'vote', 'leader', 'first-entry'] as const;
export type ElectionStage = (typeof electionStages)[number];

export type ElectionStep = Happening & Standing;

interface Timing {
  readonly line: LineTimes;
  /** On this laptop's clock. */
  readonly happenedMs: number;
  /** The time since the round began, on the candidate's clock, or null if the trace lacks it. */
  readonly afterMs: number | null;
}

type Happening = Timing &
  (
    | { readonly type: 'timeout'; readonly formerLeader: string | null }
    | { readonly type: 'pre-vote'; readonly isRetry: boolean }
    | { readonly type: 'answer'; readonly voter: string; readonly isGranted: boolean; readonly given: LineTimes }
    /** `pre-votes-missing`: the trace shows neither a handover nor a majority of pre-votes. */
    | { readonly type: 'candidacy'; readonly cause: 'pre-votes' | 'handover' | 'pre-votes-missing' }
    | { readonly type: 'failure' | 'win' }
    | { readonly type: 'first-entry' | 'first-commit'; readonly index: number; readonly commitIndex: number }
    | { readonly type: 'reunion'; readonly leader: string; readonly isNewLeader: boolean }
    | { readonly type: 'missing'; readonly part: 'candidacy' | 'election' | 'first-entry' }
  );

/** The round after a step. */
interface Standing {
  readonly candidate: string;
  /** The term that the candidate wants to lead. */
  readonly term: number;
  readonly stage: ElectionStage;
  /** The stages so far, without those that were skipped or are missing from the trace. */
  readonly stages: readonly ElectionStage[];
  readonly voters: readonly string[];
  /** The pre-votes so far, or the votes once the term has begun. The first is the candidate's own. */
  readonly ballots: readonly Ballot[];
  readonly hasMajority: boolean;
}

export interface Ballot {
  readonly voter: string;
  readonly isGranted: boolean;
  readonly afterMs: number | null;
}

/** An answer without an arrival has its voter's timestamp, and the clocks differ by about this much. */
const clockErrorMs = 5;

/**
 * Returns the steps of all rounds. Each stands for a traced event, or says what is missing. They are ordered by the
 * members' clocks, because the order of the trace also depends on when each report reached this laptop.
 */
export function electionSteps({ rounds, reunion }: TracedElection): ElectionStep[] {
  const steps = rounds
    // A sole voter elects itself at every start, without asking anyone.
    .filter(({ isShown, group }) => isShown && votersIn(group).length > 1)
    .flatMap((round) => withStandings(round, happeningsOf(round)));
  if (reunion !== undefined) {
    const { round, line, leader, isNewLeader } = reunion;
    steps.push(...withStandings(round, [{ type: 'reunion', leader, isNewLeader, ...timingOf(round, line) }]));
  }
  return steps.sort(byTime);
}

function happeningsOf(round: Round): Happening[] {
  const { timeout, candidacy, failure, win } = round;
  const termBegin = candidacy?.line ?? round.answers.find(({ isPreVote }) => !isPreVote)?.line;
  const happenings: Happening[] = [];
  if (timeout !== undefined) {
    const { line, formerLeader } = timeout;
    if (!round.isRetry) happenings.push({ type: 'timeout', formerLeader, ...timingOf(round, line) });
    happenings.push({ type: 'pre-vote', isRetry: round.isRetry, ...timingOf(round, line) });
  }
  // A pre-vote that arrives after the term has begun no longer counts.
  const preVotes = answersOf(round, true, timeout?.line, termBegin ?? failure).filter(
    ({ happenedMs }) => happenedMs <= (timeOf(round, termBegin ?? failure) ?? Infinity),
  );
  happenings.push(...preVotes);
  if (candidacy !== undefined) {
    const supporters = [round.candidate, ...preVotes.filter(({ isGranted }) => isGranted).map(({ voter }) => voter)];
    const isBacked = timeout !== undefined && isMajority(supporters, round.group);
    const cause = candidacy.isHandover ? 'handover' : isBacked ? 'pre-votes' : 'pre-votes-missing';
    happenings.push({ type: 'candidacy', cause, ...timingOf(round, candidacy.line) });
  } else if (termBegin !== undefined)
    happenings.push({ type: 'missing', part: 'candidacy', ...timingOf(round, termBegin) });
  const votes = answersOf(round, false, termBegin, win?.line ?? failure);
  return [...happenings, ...votes, ...outcomeOf(round, happenings.length === 0)].sort(byTime);
}

function outcomeOf(round: Round, isUntraced: boolean): Happening[] {
  const { failure, win, firstEntry, firstCommit } = round;
  if (win === undefined) return failure === undefined ? [] : [{ type: 'failure', ...timingOf(round, failure) }];
  const won = timingOf(round, win.line);
  if (isUntraced) return [{ type: 'missing', part: 'election', ...won }];
  const outcome: Happening[] = [{ type: 'win', ...won, afterMs: win.line.event.type === 'role' ? won.afterMs : null }];
  if (firstEntry === undefined)
    return win.isWatched ? outcome : [...outcome, { type: 'missing', part: 'first-entry', ...won }];
  const { index, commitIndex, line } = firstEntry;
  outcome.push({ type: 'first-entry', index, commitIndex, ...timingOf(round, line) });
  if (firstCommit !== undefined)
    outcome.push({ type: 'first-commit', index, commitIndex: index, ...timingOf(round, firstCommit) });
  return outcome;
}

/** Returns the answers to the requests that were sent at `asked`, and that the candidate waited for until `decided`. */
function answersOf(
  round: Round,
  isPreVote: boolean,
  asked: LineTimes | undefined,
  decided: LineTimes | undefined,
): Extract<Happening, { type: 'answer' }>[] {
  const askedMs = timeOf(round, asked) ?? -Infinity;
  const decidedMs = timeOf(round, decided) ?? Infinity;
  const place = ({ line, arrival }: Answer): Timing => {
    if (arrival !== undefined) return timingOf(round, arrival);
    const givenMs = Math.max(askedMs, localClockMs(line));
    const happenedMs = givenMs <= decidedMs + clockErrorMs ? Math.min(givenMs, decidedMs) : givenMs;
    return { line, happenedMs, afterMs: null };
  };
  return round.answers
    .filter((answer) => answer.isPreVote === isPreVote)
    .map((answer) => ({
      type: 'answer',
      voter: answer.voter,
      isGranted: answer.isGranted,
      given: answer.line,
      ...place(answer),
    }));
}

/** The candidate's events are measured from its first, because the estimate of its clock's offset can change. */
function timingOf({ candidate, timeout, candidacy }: Round, line: LineTimes): Timing {
  const first = (timeout ?? candidacy)?.line;
  if (first === undefined || line.member !== candidate) return { line, happenedMs: localClockMs(line), afterMs: null };
  const afterMs = ownClockMs(line) - ownClockMs(first);
  return { line, happenedMs: localClockMs(first) + afterMs, afterMs };
}

const timeOf = (round: Round, line: LineTimes | undefined): number | undefined =>
  line && timingOf(round, line).happenedMs;

const byTime = (a: Timing, b: Timing): number => a.happenedMs - b.happenedMs;

function withStandings({ candidate, term, group, timeout }: Round, happenings: readonly Happening[]): ElectionStep[] {
  const voters = votersIn(group);
  let stage: ElectionStage = 'pre-vote';
  let stages: ElectionStage[] = timeout === undefined ? [] : ['timeout'];
  let ballots: Ballot[] = [];
  return happenings.map((happening) => {
    const next = stageOf(happening) ?? stage;
    if (happening.type === 'pre-vote' || (next === 'vote' && stage !== 'vote'))
      ballots = [{ voter: candidate, isGranted: true, afterMs: null }];
    if (happening.type === 'answer') {
      const { voter, isGranted, afterMs } = happening;
      ballots = [...ballots, { voter, isGranted, afterMs }];
    }
    stage = next;
    if (!stages.includes(stage)) stages = [...stages, stage];
    const supporters = ballots.filter(({ isGranted }) => isGranted).map(({ voter }) => voter);
    return {
      ...happening,
      candidate,
      term,
      stage,
      stages,
      voters,
      ballots,
      hasMajority: isMajority(supporters, group),
    };
  });
}

/** Returns null if the round stays at its stage. */
function stageOf(happening: Happening): ElectionStage | null {
  switch (happening.type) {
    case 'timeout':
    case 'pre-vote':
      return happening.type;
    case 'candidacy':
      return 'vote';
    case 'win':
      return 'leader';
    case 'first-entry':
    case 'first-commit':
      return 'first-entry';
    case 'missing':
      return ({ candidacy: 'vote', election: 'leader', 'first-entry': 'first-entry' } as const)[happening.part];
    case 'answer':
    case 'failure':
    case 'reunion':
      return null;
  }
}
