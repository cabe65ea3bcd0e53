import type { Agreement } from '../../api/contract.ts';
import type { DigestCapture } from '../../notes/state/state-digest.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { isMember, membersOf } from '../../raft/configuration.ts';
import type { Configuration, MemberId } from '../../raft/types.ts';
import { nextTurn, type Clock, type Timer } from '../../system/clock.ts';
import type { MemberDirectory } from '../peers/member-directory.ts';
import type { DigestCommand } from '../../replica/raft/command-codec.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { ApiError } from '../../rpc/errors.ts';
import { Emitter } from '../../system/emitter.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { DigestTally, type DigestVerdict } from './digest-tally.ts';

export interface DigestPolicy {
  /** The number of commands between comparisons. */
  readonly everyCommands: number;
  /** The maximum delay between a command and the next comparison. An idle cluster runs none. */
  readonly everyMs: number;
  /** The minimum interval between comparisons, because a digest has to read every changed note. */
  readonly atMostEveryMs: number;
}
export const defaultDigestPolicy: DigestPolicy = { everyCommands: 1_000, everyMs: 5 * 60_000, atMostEveryMs: 10_000 };

/** Evidence that this member's notes differ from the majority's. */
export interface DigestMismatch {
  /** The log index of the mark at which they differ. */
  readonly mark: number;
  /** The digest of the majority. */
  readonly digest: string;
}

export interface DivergenceOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly policy: DigestPolicy;
  readonly notes: Pick<NotesState, 'captureDigest'>;
  readonly consensus: Pick<NotesConsensus, 'status' | 'propose' | 'slowness'>;
  readonly directory: Pick<MemberDirectory, 'nameOf'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateStatus'>;
}

/** How many digest marks to remember. Reports arrive soon after their mark, so a few are enough. */
const rememberedMarks = 4;
/** If digests differ and no majority emerges within this time, the user is notified. */
const undecidedAfterMs = 10_000;
/** A digest is computed in slices, so that other work is not delayed. */
const sliceMs = 2;

/**
 * Detects divergence between replicas. The leader periodically appends a mark to the log. Every member computes a
 * digest of its notes at that mark, and reports it in a command. Since all members see the reports in the same order,
 * they reach the same verdict, in which the majority's digest is taken to be correct.
 */
export class Divergence {
  /** Emitted once if this member's notes have diverged. */
  readonly diverged = new Emitter<DigestMismatch>();
  /** Emitted once this member has diverged and its report is committed, so that the others know. */
  readonly selfReported = new Emitter<void>();

  readonly #options: DivergenceOptions;
  /** Keyed by the mark's log index. */
  readonly #tallies = new Map<number, DigestTally>();
  /** This member's digests by mark, including those whose reports are not committed yet. */
  readonly #own = new Map<number, string>();
  /** The last comparison with each member. */
  readonly #compared = new Map<MemberId, { readonly mark: number; readonly differs: boolean }>();
  #configuration: Configuration = { voters: [], learners: [], votersOutgoing: [], demoted: [] };
  /** Recent marks whose digest has yet to be computed. Replay at startup skips all but the last few. */
  #waiting: { readonly mark: number; readonly capture: DigestCapture }[] = [];
  #isComputing = false;
  /** Incremented whenever a snapshot replaces the state, which invalidates digests in progress. */
  #state = 0;
  #comparedIndex = 0;
  #disputedMark: number | null = null;
  #hasDiverged = false;
  #isReplaying = true;
  #sinceMark = 0;
  #markUnderWay = false;
  #notBeforeMs = 0;
  #timer: Timer | null = null;
  #timerAtMs = Infinity;
  #undecided: Timer | null = null;
  #stopped = false;

  constructor(options: DivergenceOptions) {
    this.#options = options;
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
    this.#undecided?.cancel();
  }

  agreement(): Agreement {
    if (this.#hasDiverged) return { state: 'reloading', comparedIndex: this.#comparedIndex };
    const state = this.#disputedMark === null ? 'agreed' : 'disputed';
    return { state, comparedIndex: this.#comparedIndex };
  }

  get hasDiverged(): boolean {
    return this.#hasDiverged;
  }

  /** Called at startup if the notes diverged during an earlier run. */
  resumeDiverged(): void {
    this.#hasDiverged = true;
  }

  /** Whether `member` had diverged at its last comparison. */
  differs(member: MemberId): boolean {
    return this.#compared.get(member)?.differs === true;
  }

  /** The members that reported the majority's digest at the mark. */
  holdersOf({ mark, digest }: DigestMismatch): readonly MemberId[] {
    const reports = this.#tallies.get(mark)?.reports ?? [];
    return [...reports].filter(([, reported]) => reported === digest).map(([member]) => member);
  }

  /** Starts a comparison now. */
  compareNow(): void {
    this.#propose({ type: 'digest-mark' });
  }

  // Log events, delivered in order

  configured(configuration: Configuration): void {
    this.#configuration = configuration;
    for (const member of this.#compared.keys()) if (!isMember(configuration, member)) this.#compared.delete(member);
  }

  snapshotInstalled(configuration: Configuration): void {
    this.#configuration = configuration;
    this.#state += 1;
    this.#waiting = [];
    this.#own.clear();
  }

  /** Called for each applied command that may have changed the notes. */
  commandApplied(): void {
    this.#sinceMark += 1;
  }

  marked(mark: number): void {
    this.#sinceMark = 0;
    this.#markUnderWay = false;
    this.#tally(mark);
    this.#waiting = [
      ...this.#waiting.slice(1 - rememberedMarks),
      { mark, capture: this.#options.notes.captureDigest() },
    ];
    if (!this.#isReplaying) void this.#computeDigests();
  }

  reported(member: MemberId, mark: number, digest: string): void {
    const tally = this.#tally(mark);
    if (tally === null) return;
    tally.report(member, digest);
    this.#judge(mark, tally, member);
    if (this.#hasDiverged && member === this.#options.self) this.selfReported.emit();
  }

  /** Called once the log has been replayed at startup. */
  replayed(): void {
    this.#isReplaying = false;
    void this.#computeDigests();
  }

  /** Call this after applying entries. */
  markIfDue(): void {
    if (this.#sinceMark === 0 || this.#isReplaying || this.#stopped) return;
    const { everyCommands, everyMs } = this.#options.policy;
    this.#wakeBy(this.#options.clock.awakeMs() + everyMs);
    if (this.#sinceMark >= everyCommands) this.#mark();
  }

  #mark(): void {
    const { consensus, policy } = this.#options;
    const nowMs = this.#options.clock.awakeMs();
    if (nowMs < this.#notBeforeMs) return this.#wakeBy(this.#notBeforeMs);
    if (consensus.status().role !== 'leader' || this.#markUnderWay || membersOf(this.#configuration).length < 2) return;
    this.#notBeforeMs = nowMs + policy.atMostEveryMs * consensus.slowness();
    this.#markUnderWay = this.#propose({ type: 'digest-mark' });
  }

  #wakeBy(atMs: number): void {
    if (atMs >= this.#timerAtMs) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    this.#timer = this.#options.clock
      .after(Math.max(1, Math.ceil(atMs - this.#options.clock.awakeMs())), () => {
        this.#timer = null;
        this.#timerAtMs = Infinity;
        if (this.#sinceMark === 0 || this.#stopped) return;
        this.#mark();
        this.#wakeBy(this.#options.clock.awakeMs() + this.#options.policy.everyMs);
      })
      .unref();
  }

  /** Returns false if too many commands are pending. The next applied command triggers a retry. */
  #propose(command: DigestCommand): boolean {
    try {
      this.#options.consensus.propose(command);
      return true;
    } catch (error) {
      if (error instanceof ApiError) return false;
      throw error;
    }
  }

  #newestMark(): number {
    return Math.max(0, ...this.#tallies.keys());
  }

  /** Returns null if the mark is too old. */
  #tally(mark: number): DigestTally | null {
    const known = this.#tallies.get(mark);
    if (known !== undefined) return known;
    const oldest = Math.min(...this.#tallies.keys());
    if (this.#tallies.size >= rememberedMarks) {
      if (mark < oldest) return null;
      this.#tallies.delete(oldest);
      this.#own.delete(oldest);
    }
    const tally = new DigestTally();
    this.#tallies.set(mark, tally);
    return tally;
  }

  /** Computes the pending digests one at a time. */
  async #computeDigests(): Promise<void> {
    if (this.#isComputing) return;
    this.#isComputing = true;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      const state = this.#state;
      const steps = next.capture.steps();
      await nextTurn(this.#options.clock);
      const digest = await runInSlices(this.#options.clock, steps, sliceMs, { until: () => this.#stopped });
      if (digest !== null && state === this.#state) this.#computed(next.mark, digest);
    }
    this.#isComputing = false;
  }

  #computed(mark: number, digest: string): void {
    const tally = this.#tally(mark);
    if (tally === null) return;
    this.#own.set(mark, digest);
    const { self } = this.#options;
    const verdict = tally.verdict(this.#configuration);
    // A report still matters after the verdict, because it tells the others that this member has been repaired.
    const isSettled = mark < this.#newestMark() && verdict.type === 'agreed' && verdict.digest === digest;
    const isNews = tally.reports.get(self) !== digest && !isSettled;
    if (isNews && isMember(this.#configuration, self)) this.#propose({ type: 'digest-report', mark, digest });
    this.#judge(mark, tally, null);
  }

  /** @param reporter the member that has just reported, or null if this member has just computed its own digest */
  #judge(mark: number, tally: DigestTally, reporter: MemberId | null): void {
    const verdict = tally.verdict(this.#configuration);
    switch (verdict.type) {
      case 'agreed':
        return this.#agreed(mark, tally, verdict.digest);
      case 'disputed':
        return this.#disputed(mark);
      case 'open':
        if (reporter !== null && tally.differs) this.#waitForDecision(mark, tally);
        return;
      default:
        verdict satisfies never;
    }
  }

  #agreed(mark: number, tally: DigestTally, digest: string): void {
    this.#comparedIndex = Math.max(this.#comparedIndex, mark);
    if (this.#disputedMark !== null && this.#disputedMark <= mark) this.#disputedMark = null;
    for (const [member, reported] of tally.reports) this.#comparedAt(mark, member, reported !== digest);
    const own = this.#own.get(mark);
    if (own !== undefined && own !== digest && !this.#hasDiverged) {
      this.#hasDiverged = true;
      this.diverged.emit({ mark, digest });
    }
    this.#options.events.updateStatus();
  }

  /** Reports of an older mark may arrive late. They do not replace a newer comparison. */
  #comparedAt(mark: number, member: MemberId, differs: boolean): void {
    const before = this.#compared.get(member);
    if (before !== undefined && before.mark > mark) return;
    this.#compared.set(member, { mark, differs });
    if (!differs || before?.differs === true) return;
    const { self, events, directory } = this.#options;
    if (member === self || this.#isReplaying) return;
    events.notice({ type: 'notes-differ', member, memberName: directory.nameOf(member) });
  }

  #disputed(mark: number): void {
    if (this.#disputedMark === mark || mark < this.#comparedIndex) return;
    this.#disputedMark = mark;
    if (!this.#isReplaying) this.#options.events.notice({ type: 'notes-disputed' });
    this.#options.events.updateStatus();
  }

  #waitForDecision(mark: number, tally: DigestTally): void {
    this.#undecided ??= this.#options.clock
      .after(undecidedAfterMs, () => {
        this.#undecided = null;
        const verdict: DigestVerdict = tally.verdict(this.#configuration);
        if (verdict.type === 'open') this.#disputed(mark);
      })
      .unref();
  }
}
