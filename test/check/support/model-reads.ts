/** The reads of a `ModelStore` that bypass the log, with switches for legal styles and for one planted mistake. */
import type { CheckedRequest } from '../../../src/api/checked-run/checked-run.ts';
import type { ProgramEvent } from '../../../src/check/protocol/protocol.ts';
import type { Mistake, Style } from './variations.ts';

interface WaitingRead {
  readonly request: CheckedRequest;
  readonly valueAtArrival: string;
  /** Only replies to this round or a later one confirm the read. */
  readonly round: number;
  readonly confirmers: number[];
  heartbeats: number;
  awaitsNoOp: boolean;
}

interface LeaderFacts {
  readonly isLeader: boolean;
  readonly term: number;
  readonly commitIndex: number;
  readonly hasCommittedInOwnTerm: boolean;
  readonly hasAppliedAll: boolean;
}

export class ModelReads {
  /** The current confirmation round, which the leader includes in every request. */
  round = 0;
  readonly #size: number;
  readonly #switches: ReadonlySet<Style | Mistake>;
  #waiting: WaitingRead[] = [];
  #lastConfirmers: number[] = [];
  #commitIndex = 0;
  #hasEverCommitted = false;

  constructor(size: number, switches: ReadonlySet<Style | Mistake>) {
    this.#size = size;
    this.#switches = switches;
  }

  add(request: CheckedRequest, valueAtArrival: string): void {
    const joined = this.#waiting.find(
      (read) =>
        this.#has('lets a read join a running round') ||
        (this.#has('takes a new read for a retry') && read.request.client === request.client),
    );
    const round = joined?.round ?? this.round + 1;
    if (!this.#has('reads in batches')) this.round = Math.max(this.round, round);
    const confirmers = this.#has('keeps the confirmations of its last read') ? [...this.#lastConfirmers] : [];
    if (this.#has('shares confirmations between reads')) confirmers.push(...(this.#waiting[0]?.confirmers ?? []));
    this.#waiting.push({ request, valueAtArrival, round, confirmers, heartbeats: 0, awaitsNoOp: false });
  }

  /** Removes and returns the reads that can be answered after this event. */
  takeReady(event: ProgramEvent, facts: LeaderFacts): WaitingRead[] {
    if (!facts.isLeader) {
      if (this.#has('counts rounds in each term')) this.round = 0;
      const dropped = this.#waiting.splice(0);
      return this.#has('counts a reply that deposes it') && 'reply' in event ? dropped : [];
    }
    this.#count(event, facts.term);
    const isConfirmedByCommit = this.#has('takes a commit as a confirmation') && facts.commitIndex > this.#commitIndex;
    this.#commitIndex = facts.commitIndex;
    for (const read of this.#waiting) read.awaitsNoOp ||= !facts.hasCommittedInOwnTerm;
    if (!this.#isStoreCurrent(facts)) return [];

    let ready = this.#waiting.filter((read) => isConfirmedByCommit || this.#isConfirmed(read));
    if (ready.length > 0 && this.#has('answers all reads with the first')) ready = this.#waiting;
    this.#lastConfirmers = ready[0]?.confirmers ?? this.#lastConfirmers;
    this.#waiting = this.#waiting.filter((read) => !ready.includes(read));
    return ready;
  }

  #count(event: ProgramEvent, term: number): void {
    if (event.event === 'heartbeatTimeout') {
      if (this.#has('reads in batches')) this.round += 1;
      for (const read of this.#waiting) read.heartbeats += 1;
    }
    if (event.event !== 'AppendEntriesReply' && event.event !== 'InstallSnapshotReply') return;
    const seenTerm = this.#has('confirms reads by the term of the reply') ? event.reply.term : event.args.term;
    if (seenTerm !== term && !this.#has('confirms reads with replies of an earlier term')) return;
    const ignoresRound =
      this.#has('reads after old heartbeats') ||
      (this.#has('confirms reads with any reply to a snapshot') && event.event === 'InstallSnapshotReply');
    const round = 'round' in event.args && !ignoresRound ? Number(event.args.round) : Infinity;
    for (const read of this.#waiting) if (round >= read.round) read.confirmers.push(event.from);
  }

  #isStoreCurrent({ hasCommittedInOwnTerm, hasAppliedAll, commitIndex }: LeaderFacts): boolean {
    this.#hasEverCommitted ||= hasCommittedInOwnTerm;
    const knowsCommits =
      hasCommittedInOwnTerm ||
      this.#has('reads before it commits in its term') ||
      (this.#has('reads after a commit of any term') && commitIndex > 0) ||
      (this.#has('waits for a commit only in its first term') && this.#hasEverCommitted);
    return knowsCommits && (hasAppliedAll || this.#has('reads before it has applied'));
  }

  #isConfirmed({ confirmers, heartbeats, awaitsNoOp }: WaitingRead): boolean {
    if (this.#has('takes its no-op as a confirmation') && awaitsNoOp) return true;
    if (this.#has('reads when it has waited long enough') && heartbeats >= 10) return true;
    const followers = this.#has('counts repeated replies for a read') ? confirmers.length : new Set(confirmers).size;
    return this.#has('trusts one follower with a read') ? followers > 0 : 2 * (followers + 1) > this.#size;
  }

  #has(name: Style | Mistake): boolean {
    return this.#switches.has(name);
  }
}
