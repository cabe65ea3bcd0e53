import { idleTiming } from '../shared/settings.ts';
import { violated } from '../shared/violation.ts';
import { checkElected, recordVote } from './election-checks.ts';
import { checkCommit, checkHeartbeats, checkLeaderInvariants, checkTransfer } from './leader-checks.ts';
import { isSameValue, Ledger } from './ledger.ts';
import { isDurable } from './observed-member.ts';
import { ReadChecks } from './read-checks.ts';
import { ShadowLog } from './shadow-log.ts';
import { checkSizes } from './size-checks.ts';
import {
  checkApplied,
  checkCompacted,
  checkSnapshotInstalled,
  checkSnapshotStored,
  checkSnapshotTaken,
} from './state-checks.ts';
import { checkSent, checkWrite } from './write-checks.ts';
import type {
  CommittedEntry,
  Configuration,
  Input,
  MemberId,
  Message,
  RaftStatus,
  SnapshotMetadata,
  StepResult,
  TraceEvent,
} from '../../raft/types.ts';
import type { PersistEffect, VirtualDisk } from '../hardware/disk.ts';
import type { RecoveryWrite } from '../shared/core-module.ts';
import type { Coverage } from '../shared/coverage.ts';
import type { WorldSettings } from '../shared/settings.ts';
import type { ObservedMember } from './observed-member.ts';

/**
 * Observes all members, and throws a `Violation` as soon as one breaks a Raft guarantee.
 *
 * For speed, each check only looks at what changed in the latest step. This relies on log matching: two logs with the
 * same term at an index are identical up to that index.
 */
export class Invariants {
  readonly observed = new Map<MemberId, ObservedMember>();
  readonly coverage: Coverage;
  /** One for each epoch, the newest last. */
  readonly #ledgers: [Ledger, ...Ledger[]] = [new Ledger(0)];

  constructor(coverage: Coverage) {
    this.coverage = coverage;
  }

  /** The ledger of the newest epoch. */
  get newest(): Ledger {
    return this.#ledgers[this.#ledgers.length - 1] ?? this.#ledgers[0];
  }

  get newestEpoch(): number {
    return this.newest.epoch;
  }

  /** Returns the commit index of the epoch that this member is in. */
  commitIndexFor(id: MemberId): number {
    return this.of(id).ledger.commitIndex;
  }

  /**
   * Returns the configurations of the newest epoch that may still decide something: the latest committed one, and those in
   * force on any member, now or after a rollback.
   */
  configurationsInForce(): Configuration[] {
    return this.#configurationsIn(this.newest, []);
  }

  /** Returns the configurations in force in all epochs, without those that only the given members use. */
  configurationsOfOthers(except: readonly MemberId[]): Configuration[] {
    return this.#ledgers.flatMap((ledger) => this.#configurationsIn(ledger, except));
  }

  // — Member lifecycle —

  /** Called when a member is created or has lost its disk. */
  created(id: MemberId, disk: VirtualDisk): void {
    const restored = disk.restored();
    const [ledger] = this.#ledgers;
    this.observed.set(id, {
      id,
      disk,
      ledger,
      log: new ShadowLog(restored),
      isRunning: false,
      term: 0,
      role: 'follower',
      commitIndex: 0,
      appliedIndex: 0,
      durableIndex: 0,
      lastAppliedIndex: 0,
      sessions: new Map(),
      votes: new Map(),
      grantedVotes: new Map(),
      transferSinceMs: -Infinity,
      heartbeatsDueMs: new Map(),
      steppedAtMs: 0,
      resumedAtMs: 0,
      matchIndexes: new Map(),
      reads: new ReadChecks(),
    });
    for (const entry of restored.entries) {
      ledger.checkEntry(id, entry, entry.index < 2 ? 0 : (restored.entries.at(entry.index - 2)?.term ?? 0));
      if (entry.index <= restored.hardState.commitIndex && entry.index > ledger.commitIndex)
        ledger.commit(entry, entry.term);
    }
  }

  /** Called when an older copy of the data directory is restored without the member detecting it. */
  diskReplaced(id: MemberId, copy: VirtualDisk): void {
    this.of(id).disk = copy;
  }

  started(id: MemberId): void {
    const member = this.of(id);
    const restored = member.disk.restored();
    const { term, commitIndex, epoch } = restored.hardState;
    if (epoch > member.ledger.epoch)
      violated('epochs-are-separate', `${id} starts in epoch ${epoch}, but was in epoch ${member.ledger.epoch}`);
    // A newcomer with no log may forget its epoch in a crash.
    member.ledger = this.#ledgers.find((ledger) => ledger.epoch === epoch) ?? this.#ledgers[0];
    if (term < member.term && member.votes.has(member.term))
      violated('term-never-decreases', `${id} starts in term ${term}, but voted in term ${member.term}`);
    const snapshotIndex = restored.snapshot?.index ?? 0;
    member.log = new ShadowLog(restored);
    member.isRunning = true;
    member.term = term;
    member.role = 'follower';
    member.commitIndex = Math.max(snapshotIndex, Math.min(commitIndex, member.log.lastIndex));
    member.appliedIndex = snapshotIndex;
    member.lastAppliedIndex = snapshotIndex;
    member.durableIndex = 0;
    member.sessions = new Map(member.ledger.sessionsAt(snapshotIndex));
    member.matchIndexes = new Map();
    member.heartbeatsDueMs.clear();
  }

  stopped(id: MemberId): void {
    this.of(id).isRunning = false;
  }

  /** Called when a stopped member recovers from a lost majority, which starts a new epoch. */
  recovered(id: MemberId, { hardState, entry }: RecoveryWrite): void {
    const member = this.of(id);
    const before = member.disk.restored();
    const log = new ShadowLog(before);
    const { newest } = this;
    if (hardState.epoch <= newest.epoch || hardState.epoch <= before.hardState.epoch)
      violated('epochs-are-separate', `${id} recovers into epoch ${hardState.epoch}, which is not new`);
    if (entry.index !== log.lastIndex + 1 || hardState.commitIndex !== entry.index)
      violated('recovery-keeps-the-log', `${id} recovers a log up to ${log.lastIndex} with an entry at ${entry.index}`);
    if (entry.term <= before.hardState.term || hardState.term !== entry.term)
      violated('recovery-keeps-the-log', `${id} recovers from term ${before.hardState.term} into term ${entry.term}`);
    const { votes, ...members } = entry.configuration;
    if (votes !== log.configuration.configuration.votes)
      violated('recovery-keeps-the-log', `${id} changes the rule for votes with its recovery`);
    if (!isSameValue(members, { voters: [id], learners: [], votersOutgoing: [], demoted: [] }))
      violated('recovery-keeps-the-log', `${id} is not the only member after its recovery`);
    const last = Math.min(log.lastIndex, before.hardState.commitIndex);
    for (let index = (before.snapshot?.index ?? 0) + 1; index <= last; index += 1) {
      if (log.termAt(index) !== newest.at(index)?.term)
        violated('recovery-keeps-the-log', `${id} recovers without entry ${index}, which it knew to be committed`);
    }
    const ledger = newest.forked(hardState.epoch, before, entry);
    let kept = 0;
    while (kept < log.lastIndex && newest.at(kept + 1) === ledger.at(kept + 1)) kept += 1;
    this.coverage.count('recoveries from a lost majority');
    this.coverage.count('committed entries lost with a majority', Math.max(0, newest.commitIndex - kept));
    this.coverage.count('uncommitted entries kept by a recovery', log.lastIndex - kept);
    this.#ledgers.push(ledger);
    member.ledger = ledger;
  }

  /** Called when a member with no log joins a newer epoch. */
  epochChanged(id: MemberId, epoch: number): void {
    const member = this.of(id);
    const ledger = this.#ledgers.find((known) => known.epoch === epoch);
    if (ledger === undefined || epoch <= member.ledger.epoch)
      return violated('epochs-are-separate', `${id} changes from epoch ${member.ledger.epoch} to ${epoch}`);
    if (member.log.lastIndex > 0 || member.disk.lastIndex > 0)
      violated('epochs-are-separate', `${id} joins epoch ${epoch} with a log of epoch ${member.ledger.epoch}`);
    this.coverage.count('newcomers to a new epoch');
    member.ledger = ledger;
  }

  // — Effects of a core —

  /** Called when the core requests a disk write. */
  wrote(id: MemberId, effect: PersistEffect): void {
    checkWrite(this.of(id), effect, this.coverage);
  }

  sent(id: MemberId, to: MemberId, message: Message): void {
    checkSent(this.of(id), to, message);
  }

  /** Called for each trace event. No member sends invalid messages, so rejecting one as invalid is a failure. */
  traced(id: MemberId, event: TraceEvent): void {
    if (event.type === 'rejected-message')
      violated('correct-message-accepted', `${id} rejected a message of ${event.from}: ${event.reason}`);
  }

  /** `commitIndex` is the cluster's commit index when the read began. */
  answeredRead(id: MemberId, appliedIndex: number, commitIndex: number): void {
    if (appliedIndex < commitIndex)
      violated('no-stale-read', `${id} reads at index ${appliedIndex}, but ${commitIndex} was committed before`);
  }

  applied(id: MemberId, committed: CommittedEntry): void {
    checkApplied(this.of(id), committed);
  }

  /** `state` is the digest of the state machine. */
  snapshotTaken(id: MemberId, snapshot: SnapshotMetadata, state: string): void {
    checkSnapshotTaken(this.of(id), snapshot, state);
  }

  /** Called just before a snapshot becomes durable. */
  snapshotStored(id: MemberId, snapshot: SnapshotMetadata): void {
    checkSnapshotStored(this.of(id), snapshot);
  }

  snapshotInstalled(id: MemberId, snapshot: SnapshotMetadata): void {
    checkSnapshotInstalled(this.of(id), snapshot);
  }

  compacted(id: MemberId, through: number): void {
    checkCompacted(this.of(id), through);
  }

  /** Compares the state of a member with that of the others after the same entry. */
  checkState(id: MemberId, index: number, state: string): void {
    this.of(id).ledger.checkState(id, index, state);
  }

  /** Checks the status after a step. Call this after `wrote`, and before other effects. `localMs`: the member's own clock. */
  stepped(
    input: Input,
    status: RaftStatus,
    result: StepResult,
    persist: PersistEffect | null,
    localMs: number,
    settings: WorldSettings,
  ): void {
    const member = this.of(status.self);
    for (const effect of result.effects) if (effect.type === 'trace') recordVote(member, effect.event);
    if (localMs - member.steppedAtMs > idleTiming(settings).idleHeartbeatMs) member.resumedAtMs = localMs;
    member.steppedAtMs = localMs;
    checkProgress(member, status);
    const { term, role, commitIndex, appliedIndex } = status;
    if (role === 'leader') {
      if (member.role !== 'leader' || member.term !== term)
        checkElected(member, term, persist, this.observed, this.coverage);
      else if (persist !== null && (persist.truncateFrom !== null || persist.resetTo !== null))
        violated('leader-append-only', `${member.id} truncated its log while it was the leader of term ${term}`);
      checkLeaderInvariants(member, status, persist, this);
      checkTransfer(member, status, result.effects, localMs, settings);
      checkHeartbeats(member, status, result, localMs, settings);
    }
    member.reads.stepped(input, status, result.effects);
    checkSizes(member, status, result.effects, persist, settings);
    if (commitIndex > member.commitIndex) checkCommit(member, status, persist, this);
    member.term = term;
    member.role = role;
    member.commitIndex = commitIndex;
    member.appliedIndex = appliedIndex;
  }

  #configurationsIn(ledger: Ledger, except: readonly MemberId[]): Configuration[] {
    const found = new Map<number, Configuration>();
    const latest = ledger.configuration;
    if (latest !== null) found.set(latest.index, latest.configuration);
    // Members may hold different uncommitted configurations at the same index. Each one gets a key of its own.
    let uncommittedKey = -1;
    for (const member of this.observed.values()) {
      const { log } = member;
      if (except.includes(member.id) || member.ledger !== ledger) continue;
      const isLatestCommitted = log.configuration.index <= ledger.commitIndex;
      for (const placed of isLatestCommitted ? [log.configuration] : [log.configuration, log.previousConfiguration]) {
        if (placed === null || placed.index === 0) continue;
        found.set(placed.index <= ledger.commitIndex ? placed.index : uncommittedKey--, placed.configuration);
      }
    }
    return [...found.values()];
  }

  protected of(id: MemberId): ObservedMember {
    const member = this.observed.get(id);
    if (member === undefined) throw new Error(`Member ${id} is not observed.`);
    return member;
  }
}

/** Checks that terms and indexes never decrease, are correctly ordered, and match what the member has written. */
function checkProgress(member: ObservedMember, status: RaftStatus): void {
  const { id, log } = member;
  const { term, commitIndex, appliedIndex, lastIndex, snapshotIndex, durableIndex } = status;
  if (term < member.term) violated('term-never-decreases', `${id} went back from term ${member.term} to ${term}`);
  if (commitIndex < member.commitIndex)
    violated('commit-never-decreases', `${id} went back from commit index ${member.commitIndex} to ${commitIndex}`);
  if (appliedIndex < member.appliedIndex)
    violated('applied-in-order', `${id} went back from applied index ${member.appliedIndex} to ${appliedIndex}`);
  if (appliedIndex > commitIndex || commitIndex > lastIndex || snapshotIndex > appliedIndex)
    violated(
      'index-order',
      `${id}: expected snapshot ${snapshotIndex} ≤ applied ${appliedIndex} ≤ committed ${commitIndex} ≤ last ${lastIndex}`,
    );
  if (lastIndex !== log.lastIndex)
    violated('index-order', `${id} has a log up to ${lastIndex}, but wrote up to ${log.lastIndex}`);
  const { index, configuration } = log.configuration;
  if (index !== status.configurationIndex || (index > 0 && !isSameValue(configuration, status.configuration)))
    violated(
      'configuration-in-force',
      `${id} uses the configuration at ${status.configurationIndex}, but the latest in its log is at ${index}`,
    );
  if (durableIndex === member.durableIndex) return;
  member.durableIndex = durableIndex;
  if (!isDurable(member, durableIndex))
    violated('durable-before-sent', `${id} assumes that ${durableIndex} is on its disk`);
}
