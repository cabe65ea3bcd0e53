import { asLogIndex, asMemberId, asRequestId, asSequence, asTerm, commandsPerSession } from '../../raft/types.ts';
import { VirtualClock } from '../hardware/clock.ts';
import { VirtualDisk } from '../hardware/disk.ts';
import { membersOf } from '../invariants/quorums.ts';
import { effectLine, inputLine } from '../shared/trace.ts';
import { violated, Violation } from '../shared/violation.ts';
import { answerRead, applyEntry, installSnapshot } from './applying.ts';
import { isFromOtherEpoch, joinEpoch } from './epochs.ts';
import { startRun } from './member-run.ts';
import { countTraceEvent } from './trace-events.ts';
import { WriteQueue } from './write-queue.ts';
import type {
  ConfigurationChange,
  ConfigurationEntry,
  Effect,
  HardState,
  Input,
  JoinPosition,
  MemberId,
  PersistId,
  ProposedCommand,
  RaftStatus,
  RequestId,
  Sequence,
  StepResult,
} from '../../raft/types.ts';
import type { PersistEffect } from '../hardware/disk.ts';
import type { Environment } from './environment.ts';
import type { DurableState, MemberRun, MessageInput, SendEffect, SendSnapshotEffect } from './member-run.ts';
import type { PlannedCrash, WritingMember } from './write-queue.ts';

/** Connects a member to the others. Implemented by `Connections`. */
export interface MemberLinks {
  send(sender: SimulatedMember, effect: SendEffect): void;
  sendSnapshot(sender: SimulatedMember, run: MemberRun, effect: SendSnapshotEffect): void;
  /** Tells a started member and its peers that they can reach each other. */
  openAll(member: SimulatedMember): void;
  closeAll(member: SimulatedMember): void;
}

/** The hard state of an empty disk. */
const emptyHardState: HardState = { epoch: 0, term: asTerm(0), votedFor: null, commitIndex: asLogIndex(0) };

/** One laptop with its clock and disk, the real Raft core, and the real notes. */
export class SimulatedMember implements DurableState, WritingMember {
  readonly id: MemberId;
  /** Its address in the network. */
  readonly number: number;
  readonly clock: VirtualClock;
  disk: VirtualDisk;
  /** The process, or null while it is not running. */
  run: MemberRun | null = null;
  session = 0;
  outbox: ProposedCommand[] = [];
  /** The number of this member's last edit in the shared note. Survives a crash. */
  lastEdit = 0;
  isPaused = false;
  diskStalledUntilMs = 0;
  diskSlowness = 1;
  /** True if the disk has no space for more commands. */
  isDiskFull = false;
  plannedCrash: PlannedCrash | null = null;
  /** True if the laptop never returns. */
  isGone = false;
  /** Whether the process exited because the member was removed. */
  hasLeft = false;
  /** The position in the log where the member joined again after it lost its disk. */
  joinedAt: JoinPosition | null = null;
  /** Events deferred until the laptop wakes. */
  readonly #deferred: (() => void)[] = [];
  readonly #environment: Environment;
  readonly #links: MemberLinks;

  constructor(
    environment: Environment,
    links: MemberLinks,
    number: number,
    disk = new VirtualDisk(emptyHardState, []),
  ) {
    const { random, settings } = environment;
    const { drift } = settings;
    const rate = drift === 0 ? 1 : random.between(1 / (1 + drift), 1 + drift);
    this.#environment = environment;
    this.#links = links;
    this.id = memberName(number);
    this.number = number;
    this.clock = new VirtualClock(random.between(0, 1e6), rate);
    this.disk = disk;
    environment.invariants.created(this.id, disk);
  }

  get status(): RaftStatus | null {
    return this.run?.raft.status() ?? null;
  }

  /** The epoch that the member is in, or will start in. */
  get epoch(): number {
    return this.run?.epoch ?? this.disk.hardState.epoch;
  }

  /** See `Extensions.resending`. */
  get resends(): boolean {
    return this.#environment.settings.extensions?.resending !== false;
  }

  // — Process lifecycle —

  start(): void {
    if (this.run !== null || this.isGone) return;
    const environment = this.#environment;
    const id = this.id;
    const disk = this.disk;
    const { coverage } = environment;
    const { hardState, snapshot } = disk.restored();
    environment.trace(`${id} starts in term ${hardState.term} with a log up to ${disk.lastIndex}`);
    this.session += 1;
    this.hasLeft = false;
    if (!this.resends) this.outbox = [];
    if (this.session > 1) coverage.count('restarts');
    if (snapshot !== null) coverage.count('restarts from a snapshot');
    const writes = new WriteQueue(environment, this);
    const run = startRun(environment, this, writes, this.joinedAt, this.clock.localMs(environment.nowMs));
    this.run = run;
    environment.invariants.started(id);
    this.step({ type: 'tick' });
    if (this.isDiskFull) this.setDiskFull(true);
    const waiting = [...this.outbox];
    if (waiting.length > 0 && this.run === run) this.step({ type: 'propose', commands: waiting });
    this.#links.openAll(this);
  }

  /**
   * Kills the process. Only the first `survivingWrites` unsynced writes reach the disk.
   *
   * @param isNoticed false for a power failure, where no connections close and the others just stop getting responses
   */
  crash(survivingWrites: number, isNoticed = true): void {
    const run = this.run;
    const disk = this.disk;
    const environment = this.#environment;
    if (run === null) return;
    const { coverage } = environment;
    const { waiting } = run.writes;
    environment.trace(`${this.id} crashes; ${survivingWrites} of ${waiting.length} writes survive`);
    coverage.count('crashes');
    coverage.count('writes lost at a crash', waiting.length - survivingWrites);
    for (const write of waiting.slice(0, survivingWrites)) disk.write(write);
    const keepsCommitIndex = environment.random.chance(0.5);
    if (!keepsCommitIndex) coverage.count('commit indexes lost at a crash');
    disk.crash(keepsCommitIndex);
    run.writes.stop();
    this.run = null;
    this.plannedCrash = null;
    this.#deferred.length = 0;
    if (this.isPaused) {
      this.isPaused = false;
      this.clock.resume(environment.nowMs);
    }
    environment.invariants.stopped(this.id);
    if (isNoticed) this.#links.closeAll(this);
    environment.observer?.changed(this.number);
  }

  /** Kills the process, keeping a random number of its unsynced writes. */
  crashAnywhere(): void {
    this.crash(this.#environment.random.below((this.run?.writes.waiting.length ?? 0) + 1));
  }

  /** Stops the process after completing its writes. */
  shutDown(): void {
    this.crash(this.run?.writes.waiting.length ?? 0);
  }

  /** Stops the member, and empties its disk. Only a removed member may continue with an empty disk under its old name. */
  wipe(): void {
    const environment = this.#environment;
    this.crash(0);
    environment.trace(`${this.id} loses its disk`);
    this.disk = new VirtualDisk(emptyHardState, []);
    // A leader accepts the member again after the removal is committed.
    const { epoch, commitIndex, lastCommittingTerm } = environment.invariants.newest;
    this.joinedAt = { epoch, index: asLogIndex(commitIndex), term: asTerm(lastCommittingTerm) };
    this.outbox = [];
    this.isDiskFull = false;
    environment.invariants.created(this.id, this.disk);
  }

  /** Puts the laptop to sleep. Events are deferred until it wakes. */
  pause(clockContinues: boolean): void {
    if (this.run === null || this.isPaused) return;
    this.#environment.trace(`${this.id} sleeps`);
    this.#environment.coverage.count('pauses');
    this.isPaused = true;
    if (!clockContinues) this.clock.stop(this.#environment.nowMs);
    this.#environment.observer?.changed(this.number);
  }

  wake(): void {
    if (!this.isPaused) return;
    this.#environment.trace(`${this.id} wakes`);
    this.isPaused = false;
    this.clock.resume(this.#environment.nowMs);
    const { run } = this;
    for (const event of this.#deferred.splice(0)) if (this.run === run) event();
    if (this.run !== null) this.#armTimer(this.run);
    this.#environment.observer?.changed(this.number);
  }

  setDiskFull(isFull: boolean): void {
    this.isDiskFull = isFull;
    this.step({ type: 'disk-space', entries: !isFull, commands: !isFull });
  }

  /** Tells the core that the laptop is about to close, or is open again. */
  setResting(isResting: boolean): void {
    const rest = this.status?.rest;
    if (rest !== undefined && (rest !== 'awake') !== isResting) this.step({ type: 'rest', resting: isResting });
  }

  /** Call this after each change of the clock. */
  rearmTimer(): void {
    if (this.run === null) return;
    this.run.timerAtMs = null;
    this.#armTimer(this.run);
  }

  // — Client requests —

  /** Returns null if the core accepts no more commands. */
  propose(payload: Uint8Array): Sequence | null {
    const { run } = this;
    if (run === null || this.isPaused || run.raft.checkProposal(payload.length) !== 'ok') return null;
    if (!this.resends) {
      this.session += 1;
      run.nextNumber = 1;
    }
    const sequence = asSequence(this.session * commandsPerSession + run.nextNumber);
    run.nextNumber += 1;
    const command = { sequence, payload };
    this.outbox.push(command);
    this.at(this.#environment.nowMs, () => this.step({ type: 'propose', commands: [command] }));
    return sequence;
  }

  request(input: (request: RequestId) => Input): RequestId {
    const request = asRequestId(this.#environment.nextRequest++);
    this.step(input(request));
    return request;
  }

  changeMembership(changes: readonly ConfigurationChange[]): void {
    if (this.run === null || this.isPaused || changes.length === 0) return;
    this.request((request) => ({ type: 'change', request, changes }));
  }

  // — Stepping the core —

  /** Gives the core an input, checks the result, and performs the effects. */
  step(input: Input): void {
    const run = this.run;
    const environment = this.#environment;
    const id = this.id;
    if (run === null) return;
    if (input.type === 'message') {
      if (isFromOtherEpoch(run, input.message)) return this.#checkIgnored(run, input);
      run.lastReceived = input;
    }
    environment.countEvent();
    if (environment.isTraced) environment.trace(inputLine(id, input));
    const result = this.stepCore(run, input);
    const status = run.raft.status();
    if (status.epoch !== run.epoch) joinEpoch(environment, this, run, status.epoch);
    let persist: PersistEffect | null = null;
    for (const effect of result.effects) {
      if (environment.isTraced && effect.type !== 'trace') environment.trace(effectLine(id, effect));
      if (effect.type === 'persist') {
        persist = effect;
        environment.invariants.wrote(id, effect);
      } else if (effect.type === 'install-snapshot') {
        installSnapshot(environment, this, run, effect.snapshot.index);
      }
    }
    // Check before performing the other effects, because commits must be justified by what was on disk before this
    // step.
    const localMs = this.clock.localMs(environment.nowMs);
    environment.invariants.stepped(input, status, result, persist, localMs, environment.settings);
    environment.observer?.stepped(this.number, input, result.effects);
    for (const effect of result.effects) this.#perform(run, effect);
    run.wakeAtMs = result.wakeAt;
    // A core with many entries to apply continues in the next step, which is due at once.
    const isDueNow = status.appliedIndex < status.commitIndex;
    if (input.type === 'tick' && result.wakeAt !== null && result.wakeAt <= localMs && !isDueNow)
      violated('no-timer-in-the-past', `${id} requests a tick in the past`);
    this.#armTimer(run);
    this.#takeSnapshotIfDue(run, status);
    if (persist !== null && this.plannedCrash?.point === 'before-sync') {
      environment.coverage.count('crashes before a sync');
      this.crashAsPlanned(0);
    }
    environment.observer?.changed(this.number);
  }

  /** Steps the core without performing the effects. */
  stepCore(run: MemberRun, input: Input): StepResult {
    try {
      return run.raft.step(input, this.clock.localMs(this.#environment.nowMs));
    } catch (error) {
      if (error instanceof Violation) throw error;
      return violated('no-exception', error instanceof Error ? error.message : String(error));
    }
  }

  /** Runs everything that is due by now, so that all effects of the next input are caused by that input. */
  settle(): void {
    const { run } = this;
    // One tick may lead to the next, and many entries are applied in several steps.
    for (let turn = 0; this.run === run && run !== null; turn += 1) {
      const { appliedIndex, commitIndex } = run.raft.status();
      if (turn >= 3 && appliedIndex === commitIndex) return;
      this.step({ type: 'tick' });
    }
  }

  /** Schedules an event, deferring it while the laptop is asleep. It is dropped if the process exits first. */
  at(atMs: number, event: () => void): void {
    const { run } = this;
    if (run !== null) this.#environment.at(atMs, () => this.whenAwake(run, event));
  }

  whenAwake(run: MemberRun, event: () => void): void {
    if (this.run !== run) return;
    if (this.isPaused) this.#deferred.push(event);
    else event();
  }

  #perform(run: MemberRun, effect: Effect): void {
    const environment = this.#environment;
    const { coverage } = environment;
    switch (effect.type) {
      case 'persist':
        return run.writes.add(effect);
      case 'send':
        if (effect.after !== null && effect.after > run.durableId) run.held.push(effect);
        else this.#links.send(this, effect);
        return;
      case 'apply':
        for (const committed of effect.entries) {
          applyEntry(environment, this, run, committed);
          if (committed.entry.kind === 'configuration') this.#stopIfRemoved(run, committed.entry);
        }
        return;
      case 'install-snapshot':
        return; // Already done in `step`.
      case 'read-ready':
        return answerRead(environment, this, run, effect.request);
      case 'change-settled':
        if (effect.outcome.type === 'refused') coverage.count('membership changes rejected');
        return;
      case 'transfer-settled':
        return coverage.count(effect.outcome.type === 'transferred' ? 'transfers completed' : 'transfers failed');
      case 'compact': {
        environment.invariants.compacted(this.id, effect.through);
        coverage.count('logs compacted');
        const { disk } = this;
        const through = effect.through - environment.random.below(3);
        return this.at(environment.nowMs + environment.drawDiskMs(), () => disk.compact(through));
      }
      case 'send-snapshot':
        return this.#links.sendSnapshot(this, run, effect);
      case 'receive-snapshot': {
        const { from, term, session, snapshot } = effect;
        run.awaited = { from, term, session, snapshot, epoch: run.epoch };
        return;
      }
      case 'trace':
        environment.invariants.traced(this.id, effect.event);
        return countTraceEvent(coverage, effect.event);
    }
  }

  /** The core must completely ignore a message from another epoch, with no effects and no change in status. */
  #checkIgnored(run: MemberRun, input: MessageInput): void {
    const environment = this.#environment;
    const id = this.id;
    const { type, epoch } = input.message;
    this.settle();
    if (this.run !== run) return;
    environment.countEvent();
    environment.trace(`${id} ← ${input.from}  ${type} of epoch ${epoch}, not ${run.epoch}`);
    const before = JSON.stringify(run.raft.status());
    const { effects, wakeAt } = this.stepCore(run, input);
    const isIgnored = effects.every((effect) => effect.type === 'trace' && effect.event.type === 'other-epoch');
    if (!isIgnored || wakeAt !== run.wakeAtMs || JSON.stringify(run.raft.status()) !== before)
      violated('epochs-are-separate', `${id} reacts to a ${type} of epoch ${epoch}`);
    environment.coverage.count('messages of another epoch rejected');
  }

  // — Timer —

  #armTimer(run: MemberRun): void {
    const environment = this.#environment;
    if (run.wakeAtMs === null) return;
    // Rounded up, as in a real driver: a timer that fires too early would only be set again.
    const atMs = Math.max(environment.nowMs, this.clock.trueMs(run.wakeAtMs)) + 0.01;
    if (atMs === Infinity || (run.timerAtMs !== null && run.timerAtMs <= atMs)) return;
    run.timerAtMs = atMs;
    environment.at(atMs, () => {
      if (this.run !== run || run.timerAtMs !== atMs) return;
      run.timerAtMs = null;
      this.whenAwake(run, () => {
        if (run.wakeAtMs !== null && this.clock.localMs(environment.nowMs) >= run.wakeAtMs) this.step({ type: 'tick' });
        else this.#armTimer(run);
      });
    });
  }

  // — Disk —

  written(persistId: PersistId): void {
    const { run } = this;
    if (run === null) return;
    this.whenAwake(run, () => {
      run.durableId = persistId;
      // Send held messages before stepping the core, so that responses stay in order.
      const waiting = run.held.findIndex(({ after }) => (after ?? 0) > persistId);
      for (const message of run.held.splice(0, waiting === -1 ? run.held.length : waiting))
        this.#links.send(this, message);
      this.step({ type: 'persisted', persistId });
    });
  }

  crashAsPlanned(survivingWrites: number): void {
    const downMs = this.plannedCrash?.downMs ?? 0;
    this.crash(survivingWrites);
    this.#environment.scheduleFault(downMs, () => this.start());
  }

  #takeSnapshotIfDue(run: MemberRun, status: RaftStatus): void {
    const { snapshotEveryEntries, faults } = this.#environment.settings;
    if (!faults.has('snapshot') || run.isTakingSnapshot) return;
    if (status.appliedIndex - status.snapshotIndex >= snapshotEveryEntries) this.takeSnapshot(run);
  }

  /** Returns false if no snapshot can be taken now. */
  takeSnapshot(run: MemberRun): boolean {
    const environment = this.#environment;
    const id = this.id;
    const disk = this.disk;
    const metadata = run.isTakingSnapshot ? null : run.raft.snapshotMetadata();
    if (metadata === null) return false;
    run.isTakingSnapshot = true;
    environment.invariants.snapshotTaken(id, metadata, run.notes.digest());
    const snapshot = { metadata, data: run.notes.snapshot() };
    environment.at(environment.nowMs + 5 * environment.drawDiskMs(), () => {
      if (this.run !== run) return;
      environment.invariants.snapshotStored(id, metadata);
      disk.storeSnapshot(snapshot);
      environment.coverage.count('snapshots taken');
      // A crash may happen before the core learns that the snapshot is durable.
      this.whenAwake(run, () => {
        run.isTakingSnapshot = false;
        this.step({ type: 'snapshot-taken', snapshot: metadata });
      });
    });
    return true;
  }

  /**
   * Usually, a removed member stops soon. It continues if a later configuration contains it again, because the others may need
   * its vote. A member that was added again also applies its old removal, which has no effect.
   */
  #stopIfRemoved(run: MemberRun, entry: ConfigurationEntry): void {
    const environment = this.#environment;
    const id = this.id;
    run.configuration = entry.configuration;
    if (entry.configuration.voters.length === 0 || membersOf(entry.configuration).includes(id)) return;
    const isRemoval = entry.changes.some((change) => change.type === 'remove' && change.member === id);
    const isOld = entry.index <= (this.joinedAt?.index ?? 0);
    if (!isRemoval || isOld || environment.random.chance(0.3)) return;
    this.at(environment.nowMs + environment.random.between(0, 500), () => {
      const known = [run.raft.status().configuration, ...environment.invariants.configurationsInForce()];
      const isMember = known.some((configuration) => membersOf(configuration).includes(id));
      if (isMember) return;
      this.hasLeft = true;
      this.crash(0);
    });
  }
}

const memberNames = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

export function memberName(number: number): MemberId {
  return asMemberId(memberNames.charAt(number));
}

/** Returns the number of a member with this name. */
export function memberNumber(id: MemberId): number {
  return memberNames.indexOf(id);
}
