import type { Agreement } from '../../../api/contract.ts';
import type { DigestCapture } from '../../../notes/state/state-digest.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import { isMember, membersOf } from '../../../raft/configuration.ts';
import type { Configuration, MemberId } from '../../../raft/types.ts';
import { nextTurn, type LaptopClock, type Timer } from '../../../system/clock.ts';
import { ApiError } from '../../errors.ts';
import type { MemberDirectory } from '../membership/peers/member-directory.ts';
import type { DigestCommand } from '../../raft/command-codec.ts';
import type { Consensus } from '../../raft/consensus.ts';
import type { ClusterEvents } from '../../shared/cluster-events.ts';
import { Emitter } from '../../shared/emitter.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import { DigestTally, type DigestVerdict } from './digest-tally.ts';

export interface DigestPolicy {
  /** The members compare their notes after this many commands, */
  readonly everyCommands: number;
  /** or this long after a command, if that is earlier. An idle cluster compares nothing. */
  readonly everyMs: number;
  /** The shortest time between two comparisons. A digest reads all changed texts. */
  readonly atMostEveryMs: number;
}
export const defaultDigestPolicy: DigestPolicy = { everyCommands: 1_000, everyMs: 5 * 60_000, atMostEveryMs: 10_000 };

/** The notes of this member differ from those of the majority. */
export interface WrongDigest {
  /** The log index of the mark at which they differ. */
  readonly mark: number;
  /** The digest of the majority. */
  readonly digest: string;
}

export interface DivergenceOptions {
  readonly clock: LaptopClock;
  readonly self: MemberId;
  readonly policy: DigestPolicy;
  readonly notes: Pick<NotesState, 'captureDigest'>;
  readonly consensus: Pick<Consensus, 'status' | 'propose' | 'slowness'>;
  readonly directory: Pick<MemberDirectory, 'nameOf'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateStatus'>;
}

/** Reports arrive soon after their mark, so only the last marks are kept. */
const rememberedMarks = 4;
/** If two digests differ and no majority decides within this time, people are told. */
const undecidedAfterMs = 10_000;
/** A digest is computed in slices, so that other work is not delayed. */
const sliceMs = 2;

/**
 * Checks that all members have the same notes. From time to time the leader writes a mark into the log. Every member computes
 * the digest of its notes at the mark and reports it with a command. All members read the reports in the same order, so they
 * reach the same verdict: the digest of the majority is right.
 */
export class Divergence {
  /** The notes of this member are wrong. Emitted once. */
  readonly diverged = new Emitter<WrongDigest>();
  /** A report of this member is in the log, so the others know that its notes are wrong. */
  readonly selfReported = new Emitter<void>();

  readonly #options: DivergenceOptions;
  /** By the log index of the mark. */
  readonly #tallies = new Map<number, DigestTally>();
  /** The digests of this member by mark, even before its reports are in the log. */
  readonly #own = new Map<number, string>();
  /** The last comparison with each member. */
  readonly #compared = new Map<MemberId, { readonly mark: number; readonly differs: boolean }>();
  #configuration: Configuration = { voters: [], learners: [], votersOutgoing: [], demoted: [] };
  /** The last marks without a digest. After a start, only the last marks of the log get one. */
  #waiting: { readonly mark: number; readonly capture: DigestCapture }[] = [];
  #isComputing = false;
  /** Counts the snapshots that replaced the state. A digest of the old state says nothing about the new one. */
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

  /** The notes were already wrong before this start. */
  resumeDiverged(): void {
    this.#hasDiverged = true;
  }

  /** True if the notes of `member` were wrong at its last comparison. */
  differs(member: MemberId): boolean {
    return this.#compared.get(member)?.differs === true;
  }

  /** The members that reported the right digest at the mark. */
  holdersOf({ mark, digest }: WrongDigest): readonly MemberId[] {
    const reports = this.#tallies.get(mark)?.reports ?? [];
    return [...reports].filter(([, reported]) => reported === digest).map(([member]) => member);
  }

  /** Starts a comparison now. */
  compareNow(): void {
    this.#propose({ type: 'digest-mark' });
  }

  // Changes of the log, in order

  configured(configuration: Configuration): void {
    this.#configuration = configuration;
    for (const member of this.#compared.keys()) if (!isMember(configuration, member)) this.#compared.delete(member);
  }

  /** A snapshot replaced the state. */
  snapshotInstalled(configuration: Configuration): void {
    this.#configuration = configuration;
    this.#state += 1;
    this.#waiting = [];
    this.#own.clear();
  }

  /** A command that may have changed the notes was applied. */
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

  /** The entries that were committed before this start are applied. */
  replayed(): void {
    this.#isReplaying = false;
    void this.#computeDigests();
  }

  /** To be called after entries were applied. */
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

  /** Returns false if too many commands wait. The next applied command tries again. */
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

  /** Null: the mark is too old. */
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

  /** Computes the waiting digests, one after the other. */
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
    // A report after the verdict still matters: it shows the others that the notes of this member are right again.
    const isSettled = mark < this.#newestMark() && verdict.type === 'agreed' && verdict.digest === digest;
    const isNews = tally.reports.get(self) !== digest && !isSettled;
    if (isNews && isMember(this.#configuration, self)) this.#propose({ type: 'digest-report', mark, digest });
    this.#judge(mark, tally, null);
  }

  /** @param reporter the member that has just reported; null: this member has computed its own digest */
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
