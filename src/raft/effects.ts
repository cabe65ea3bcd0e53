import { invariant } from './invariant.ts';
import { limits } from './limits.ts';
import { asEventId, asLogIndex, asPersistId } from './types.ts';
import type { Log } from './log.ts';
import type {
  ChangeOutcome,
  CommittedEntry,
  Effect,
  EventId,
  HardState,
  Input,
  LogIndex,
  MemberId,
  Message,
  MessageBody,
  PersistId,
  RequestId,
  SnapshotMetadata,
  SnapshotSession,
  Term,
  TraceEvent,
  TransferOutcome,
} from './types.ts';

interface HeldSend {
  readonly to: MemberId;
  readonly message: MessageBody;
  readonly onceDurable: boolean;
}

/** A write that is not durable yet. */
interface PendingSync {
  readonly persistId: PersistId;
  readonly sinceMs: number;
}

/**
 * Collects the effects of one step. A step writes at most once, so that term, vote, truncation and new entries become
 * durable together or not at all.
 */
export class EffectBuffer {
  #sends: HeldSend[] = [];
  #installed: SnapshotMetadata | null = null;
  #applied: CommittedEntry[] = [];
  #settled: Effect[] = [];
  #traces: Effect[] = [];

  #lastEventId = 0;
  /** The first event of this step, which is recorded as the cause of the rest. */
  #cause: EventId | null = null;

  /** The hard state in the last persist effect. */
  #written: HardState;
  #lastPersistId = asPersistId(0);
  #lastSyncId = asPersistId(0);
  #termPersistId = asPersistId(0);
  #durableId = asPersistId(0);
  #pendingSyncs: PendingSync[] = [];
  /** When the last write became durable. */
  #durableAtMs = -Infinity;
  #hintDueMs: number | null = null;
  /** The commit index in the last synced write. */
  #syncedHint: LogIndex;
  #hintMustSync = false;

  readonly #tracesSteps: boolean;

  /** @param tracesSteps also trace every step and message, which account for most events */
  constructor(restored: HardState, tracesSteps: boolean) {
    this.#tracesSteps = tracesSteps;
    this.#written = restored;
    this.#syncedHint = restored.commitIndex;
  }

  /** Sends a message that promises nothing about this member's disk. */
  send(to: MemberId, message: MessageBody): void {
    this.#sends.push({ to, message, onceDurable: false });
  }

  /** Sends a vote, a vote request or an acknowledgement once everything up to and including this step is durable. */
  sendOnceDurable(to: MemberId, message: MessageBody): void {
    this.#sends.push({ to, message, onceDurable: true });
  }

  /** Records the step's first event, which is the cause of all its other events. */
  beginStep(input: Input): void {
    this.#cause = null;
    const event: TraceEvent =
      input.type === 'message'
        ? { type: 'message-received', from: input.from, message: input.message.type, sent: input.message.event }
        : { type: 'input', input: input.type };
    this.#record(event, this.#tracesSteps);
  }

  /** Installs a snapshot before the entries of the same step are applied. */
  installSnapshot(snapshot: SnapshotMetadata): void {
    this.#installed = snapshot;
  }

  apply(entries: readonly CommittedEntry[]): void {
    for (const entry of entries) this.#applied.push(entry);
  }

  readReady(request: RequestId): void {
    this.#settled.push({ type: 'read-ready', request });
  }

  changeSettled(request: RequestId, outcome: ChangeOutcome): void {
    this.#settled.push({ type: 'change-settled', request, outcome });
  }

  transferSettled(request: RequestId, outcome: TransferOutcome): void {
    this.#settled.push({ type: 'transfer-settled', request, outcome });
  }

  compact(through: LogIndex): void {
    this.#settled.push({ type: 'compact', through });
  }

  sendSnapshot(to: MemberId, term: Term, session: number, snapshot: SnapshotMetadata): void {
    this.#settled.push({ type: 'send-snapshot', to, term, session, snapshot });
  }

  receiveSnapshot({ from, term, session }: SnapshotSession, snapshot: SnapshotMetadata): void {
    this.#settled.push({ type: 'receive-snapshot', from, term, session, snapshot });
  }

  trace(event: TraceEvent): void {
    this.#record(event, true);
  }

  /** Marks every persist effect up to and including `persistId` as durable. */
  persisted(persistId: PersistId, nowMs: number): void {
    invariant(persistId <= this.#lastPersistId, `persist ${persistId} was asked for`);
    if (persistId > this.#durableId) {
      this.#durableId = persistId;
      this.#durableAtMs = nowMs;
    }
    this.#pendingSyncs = this.#pendingSyncs.filter((pending) => pending.persistId > persistId);
  }

  /** When the disk started the oldest pending synced write, or null if there is none. */
  get syncPendingSinceMs(): number | null {
    const [oldest] = this.#pendingSyncs;
    return oldest === undefined ? null : Math.max(oldest.sinceMs, this.#durableAtMs);
  }

  /** True if this epoch, this term and the vote in it are on disk. */
  isTermDurable(state: Pick<HardState, 'epoch' | 'term' | 'votedFor'>): boolean {
    return !this.#termOrVoteDiffers(state) && this.#termPersistId <= this.#durableId;
  }

  /** Makes this step's write persist the commit index. */
  persistCommitIndex(): void {
    this.#hintMustSync = true;
  }

  /** The deadline for writing the commit index if no other write includes it, or null if it is already written. */
  get wakeAtMs(): number | null {
    return this.#hintDueMs;
  }

  /** Returns the effects of this step in the order in which the driver must execute them. */
  flush(state: HardState, log: Log, nowMs: number): readonly Effect[] {
    const effects: Effect[] = [];
    const persist = this.#persistEffect(state, log, nowMs);
    if (persist !== null) effects.push(persist);
    const after = this.#lastSyncId > this.#durableId ? this.#lastSyncId : null;
    const { epoch } = state;
    for (const { to, message: body, onceDurable } of this.#sends) {
      const sent = { type: 'message-sent', to, message: body.type, term: body.term } as const;
      const message: Message = { ...body, epoch, event: this.#record(sent, this.#tracesSteps) };
      effects.push({ type: 'send', to, message, after: onceDurable ? after : null });
    }
    if (this.#installed !== null) effects.push({ type: 'install-snapshot', snapshot: this.#installed });
    if (this.#applied.length > 0) effects.push({ type: 'apply', entries: this.#applied });
    effects.push(...this.#settled, ...this.#traces);
    this.#sends = [];
    this.#installed = null;
    this.#applied = [];
    this.#settled = [];
    this.#traces = [];
    return effects;
  }

  /** Numbers events even if they are not kept, so that tracing does not change the messages. */
  #record(event: TraceEvent, isKept: boolean): EventId {
    this.#lastEventId += 1;
    const id = asEventId(this.#lastEventId);
    if (isKept) this.#traces.push({ type: 'trace', id, cause: this.#cause, event });
    this.#cause ??= id;
    return id;
  }

  #persistEffect(state: HardState, log: Log, nowMs: number): Effect | null {
    const termChanged = this.#termOrVoteDiffers(state);
    // Only durable entries count: after a restart, a member must have all entries that it believes to be committed.
    const hint = asLogIndex(Math.max(this.#written.commitIndex, Math.min(state.commitIndex, log.durableIndex)));
    const mustSync = termChanged || log.hasUnwritten || (this.#hintMustSync && hint > this.#syncedHint);
    this.#hintMustSync = false;
    if (!mustSync && !this.#isHintDue(hint, nowMs)) return null;

    const hardStateChanged = termChanged || hint !== this.#syncedHint;
    this.#lastPersistId = asPersistId(this.#lastPersistId + 1);
    if (mustSync) {
      this.#lastSyncId = this.#lastPersistId;
      this.#pendingSyncs.push({ persistId: this.#lastPersistId, sinceMs: nowMs });
      this.#syncedHint = hint;
    }
    if (termChanged) this.#termPersistId = this.#lastPersistId;
    this.#written = { epoch: state.epoch, term: state.term, votedFor: state.votedFor, commitIndex: hint };
    this.#hintDueMs = null;
    return {
      type: 'persist',
      persistId: this.#lastPersistId,
      ...log.takeUnwritten(this.#lastPersistId),
      hardState: hardStateChanged ? this.#written : null,
      mustSync,
    };
  }

  #isHintDue(hint: LogIndex, nowMs: number): boolean {
    if (hint === this.#written.commitIndex) return false;
    this.#hintDueMs ??= nowMs + limits.commitHintDelayMs;
    return nowMs >= this.#hintDueMs;
  }

  #termOrVoteDiffers(state: Pick<HardState, 'epoch' | 'term' | 'votedFor'>): boolean {
    const { epoch, term, votedFor } = this.#written;
    return state.term !== term || state.votedFor !== votedFor || state.epoch !== epoch;
  }
}
