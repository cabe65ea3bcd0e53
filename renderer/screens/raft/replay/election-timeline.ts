import { traceDelayMs, type TracedEvent, type TracedGroup } from '../../../../src/api/cluster/trace.ts';
import { memberIn, type ClusterState, type RecordedLine } from './cluster-state.ts';
import type { LineTimes } from './line-times.ts';
import { votersIn } from './majority.ts';

/** The attempts to replace a leader, until one succeeds or the leader turns out to be alive. */
export interface TracedElection {
  readonly rounds: Round[];
  reunion?: Reunion;
}

/** A member that campaigned hears from a leader again. */
interface Reunion {
  readonly line: RecordedLine;
  readonly leader: string;
  /** Whether the others elected that leader while the member was cut off. */
  readonly isNewLeader: boolean;
  readonly round: Round;
}

/** One member's attempt to lead `term`. A part is absent if it has not happened, or is missing from the trace. */
export interface Round {
  readonly candidate: string;
  readonly term: number;
  readonly group: TracedGroup;
  /** Whether the member has already failed a round of this election. */
  readonly isRetry: boolean;
  /** A member without a majority asks for pre-votes endlessly, so a round that adds nothing new is left out. */
  isShown: boolean;
  timeout?: { readonly line: LineTimes; readonly formerLeader: string | null };
  candidacy?: { readonly line: LineTimes; readonly isHandover: boolean };
  readonly answers: Answer[];
  failure?: LineTimes;
  /** `line` is a follower's if the winner's own is missing. */
  win?: { readonly line: RecordedLine; readonly isWatched: boolean };
  firstEntry?: { readonly line: LineTimes; readonly index: number; readonly commitIndex: number };
  firstCommit?: LineTimes;
}

export interface Answer {
  readonly voter: string;
  readonly isPreVote: boolean;
  readonly isGranted: boolean;
  readonly line: LineTimes;
  messageId?: number;
  /** When the candidate received it. */
  arrival?: LineTimes;
}

type EventOf<Type extends TracedEvent['type']> = Extract<TracedEvent, { type: Type }>;

const maxElections = 3;
const maxRounds = 60;
/** How many members' first pre-votes are shown in a small group. In a large one, dozens ask at once, and one is shown. */
const maxAskers = 3;

/**
 * Collects the latest elections. Their outline comes from roles and votes, which members retain, so a window that opens
 * later finds the same one. Arrival times and the first entry are only traced while someone is watching.
 */
export class ElectionTimeline {
  #elections: TracedElection[] = [];
  /** The latest term that is known to have a leader. */
  #ledTerm: number | null = null;
  /** The round that won that term. */
  #won: Round | undefined;
  #successor: string | null = null;
  /** The latest timeout of each member that keeps asking for a term that already has a leader. */
  readonly #leftBehind = new Map<string, LineTimes>();
  /** Each voter's latest answer to each candidate, until it arrives. */
  readonly #underway = new Map<string, Answer>();

  /** Oldest first. */
  get latest(): readonly TracedElection[] {
    return this.#elections;
  }

  add(line: RecordedLine, before: ClusterState): void {
    const { member, event } = line;
    const won = this.#won?.candidate === member ? this.#won : undefined;
    if (event.type === 'role') this.#changeRole(event, line, before);
    else if (event.type === 'vote') this.#addAnswer(event, line, before);
    else if (event.type === 'transfer') this.#successor = event.to;
    else if (event.type === 'sent' && ['pre-vote', 'vote', 'no-vote'].includes(event.kind)) {
      const answer = this.#underway.get(`${member} ${event.to}`);
      if (answer !== undefined) answer.messageId ??= event.id;
    } else if (event.type === 'received' && this.#underway.size > 0) {
      const answer = this.#underway.get(`${event.from} ${member}`);
      if (answer?.messageId !== event.id) return;
      answer.arrival = line;
      this.#underway.delete(`${event.from} ${member}`);
    } else if (event.type === 'appended' && event.kind === 'no-op' && won?.term === event.term) {
      won.firstEntry ??= { line, index: event.to, commitIndex: memberIn(before, member)?.commitIndex ?? 0 };
    } else if (event.type === 'committed' && won?.firstEntry !== undefined && event.index >= won.firstEntry.index) {
      won.firstCommit ??= line;
    } else if (event.type === 'state' && event.leader !== null)
      this.#findLeader(event.leader, event.term, line, before);
  }

  /** The election that is still undecided. */
  get #open(): TracedElection | undefined {
    const last = this.#elections.at(-1);
    return last?.reunion !== undefined || last?.rounds.some(({ win }) => win !== undefined) ? undefined : last;
  }

  #changeRole({ role, term, leader }: EventOf<'role'>, line: RecordedLine, before: ClusterState): void {
    const { member } = line;
    const round = this.#elections.at(-1)?.rounds.findLast(({ candidate }) => candidate === member);
    const wantedTerm = role === 'pre-candidate' ? term + 1 : term;
    // The voters' events can reach the trace before the candidate's, so the round may be known before its timeout.
    const isNextStage =
      role === 'pre-candidate' ? (round?.timeout ?? round?.candidacy) === undefined : role !== 'follower';
    const continued = round?.term === wantedTerm && round.failure === undefined && isNextStage ? round : undefined;
    if (round !== undefined && round !== continued && round.win === undefined) round.failure ??= line;
    if (leader !== null) {
      const open = this.#open;
      const isReunion = open !== undefined && round !== undefined && term === (this.#ledTerm ?? round.term - 1);
      if (isReunion) open.reunion = { line, leader, isNewLeader: false, round };
      else if (open === undefined && term === this.#ledTerm) this.#catchUp(leader, term, line, before);
      this.#leftBehind.delete(member);
      return this.#findLeader(leader, term, line, before);
    }
    if (role === 'follower') return;
    if (continued === undefined && !this.#isUndecided(wantedTerm)) {
      // A rival that asks only once has merely not heard from the winner yet.
      if (memberIn(before, member)?.role === 'pre-candidate') this.#leftBehind.set(member, line);
      return;
    }
    this.#leftBehind.delete(member);
    const campaign = continued ?? this.#begin(member, wantedTerm, before);
    if (role === 'pre-candidate') campaign.timeout = { line, formerLeader: memberIn(before, member)?.leader ?? null };
    else {
      campaign.candidacy = { line, isHandover: campaign.timeout === undefined && this.#successor === member };
      campaign.isShown = true;
    }
  }

  /** The replay of the election that a member missed may be long over when it returns, so its return gets a step. */
  #catchUp(leader: string, term: number, line: RecordedLine, { group }: ClusterState): void {
    const timedOut = this.#leftBehind.get(line.member);
    if (timedOut === undefined) return;
    const timeout = { line: timedOut, formerLeader: null };
    const round = { candidate: line.member, term, group, isRetry: true, isShown: false, timeout, answers: [] };
    this.#keep({ rounds: [], reunion: { line, leader, isNewLeader: true, round } });
  }

  #keep(election: TracedElection): void {
    this.#elections = [...this.#elections.slice(1 - maxElections), election];
  }

  #addAnswer({ candidate, term, granted, isPreVote }: EventOf<'vote'>, line: RecordedLine, before: ClusterState): void {
    // A pre-vote without a round proves nothing, because members also ask for one to learn each other's terms.
    const provesRound = !isPreVote && this.#isUndecided(term);
    const round = this.#roundOf(candidate, term) ?? (provesRound ? this.#begin(candidate, term, before) : null);
    if (round === null) return;
    if (!isPreVote) round.isShown = true;
    const answer: Answer = { voter: line.member, isPreVote, isGranted: granted, line };
    const earlier = round.answers.find((each) => each.voter === answer.voter && each.isPreVote === isPreVote);
    // A request is repeated after a reconnection, and reconsidered during a handover.
    if (earlier !== undefined && (earlier.isGranted || !granted)) return;
    if (earlier !== undefined) round.answers.splice(round.answers.indexOf(earlier), 1);
    round.answers.push(answer);
    this.#underway.set(`${answer.voter} ${candidate}`, answer);
  }

  #findLeader(leader: string, term: number, line: RecordedLine, before: ClusterState): void {
    const isOwnLine = line.member === leader && line.event.type === 'role';
    const win = { line, isWatched: isOwnLine && memberIn(before, leader)?.contact === 'watched' };
    // Retained events are only ordered by their clocks, so a follower's can precede the winner's.
    if (isOwnLine && this.#won?.term === term) this.#won.win = win;
    if (!this.#isUndecided(term)) return;
    // The first leader that the trace mentions may have been elected long ago.
    const round = this.#roundOf(leader, term);
    this.#won = round ?? (this.#ledTerm === null ? undefined : this.#begin(leader, term, before));
    if (this.#won !== undefined) Object.assign(this.#won, { win, isShown: true });
    this.#ledTerm = term;
    this.#successor = null;
  }

  #isUndecided(term: number): boolean {
    return term > (this.#ledTerm ?? 0);
  }

  #roundOf(candidate: string, term: number): Round | undefined {
    return this.#elections.at(-1)?.rounds.findLast((round) => round.candidate === candidate && round.term === term);
  }

  #begin(candidate: string, term: number, { group }: ClusterState): Round {
    const election = this.#open ?? { rounds: [] };
    if (election.rounds.length === 0) this.#keep(election);
    const { rounds } = election;
    const isRetry = rounds.some((round) => round.candidate === candidate);
    const askers = traceDelayMs(votersIn(group).length) > 0 ? 1 : maxAskers;
    const isShown = !isRetry && rounds.filter((round) => round.isShown).length < askers;
    const hidden = rounds.findIndex((round) => round.candidate === candidate && !round.isShown);
    if (hidden !== -1) rounds.splice(hidden, 1);
    else if (rounds.length >= maxRounds) rounds.shift();
    const round = { candidate, term, group, isRetry, isShown, answers: [] };
    rounds.push(round);
    return round;
  }
}
