import { SimulatedNotes } from '../clients/simulated-notes.ts';
import { idleTiming } from '../shared/settings.ts';
import type { Raft } from '../../raft/raft.ts';
import type { Configuration, Effect, Input, JoinPosition, MemberId, ProposedCommand } from '../../raft/types.ts';
import type { OpenOperation } from '../clients/history.ts';
import type { AwaitedSnapshot, VirtualDisk } from '../hardware/disk.ts';
import type { Environment } from './environment.ts';
import type { WriteQueue } from './write-queue.ts';

export type SendEffect = Extract<Effect, { type: 'send' }>;
export type SendSnapshotEffect = Extract<Effect, { type: 'send-snapshot' }>;
export type MessageInput = Extract<Input, { type: 'message' }>;

/** A read that a client is still waiting for. */
export interface PendingRead {
  readonly register: string;
  readonly operation: OpenOperation;
  /** The commit index of the cluster when the read began. */
  readonly commitIndex: number;
}

/** One run of a member's process, from start to crash. Everything in here is lost in a crash. */
export interface MemberRun {
  readonly raft: Raft;
  epoch: number;
  notes: SimulatedNotes;
  /** The latest applied configuration. */
  configuration: Configuration | null;
  readonly writes: WriteQueue;
  /** The last durable write. */
  durableId: number;
  /** Messages that wait for a disk write. */
  readonly held: SendEffect[];
  /** The time of the next tick that the core requested, on the member's own clock. */
  wakeAtMs: number | null;
  /** The true time at which the timer fires. */
  timerAtMs: number | null;
  /** The number of the next command in this session. */
  nextNumber: number;
  readonly reads: Map<number, PendingRead>;
  /** The operations of waiting clients, by command sequence. */
  readonly commands: Map<number, OpenOperation>;
  isTakingSnapshot: boolean;
  /** The snapshot that the core expects from a leader. */
  awaited: AwaitedSnapshot | null;
  lastReceived: MessageInput | null;
  /** The current snapshot transfer to each member. */
  readonly sending: Map<MemberId, SendSnapshotEffect>;
}

/** The state of a member that survives a crash. */
export interface DurableState {
  readonly id: MemberId;
  readonly number: number;
  disk: VirtualDisk;
  /** Incremented on every startup, and included in all command sequence numbers. */
  session: number;
  /** This member's commands that have not been applied yet. */
  outbox: ProposedCommand[];
}

export function startRun(
  { core, settings, coreRandom }: Environment,
  { id, disk }: DurableState,
  writes: WriteQueue,
  joinedAt: JoinPosition | null,
  localMs: number,
): MemberRun {
  const { heartbeatMs, electionTimeoutMs, awayMs, trailingEntries, extensions, entriesPerMessage } = settings;
  const restored = disk.restored();
  const timing = {
    heartbeatMs,
    electionTimeoutMs,
    commitNoticeMs: Math.floor(heartbeatMs) % 3,
    spareBatchMs: settings.spareBatchMs ?? 0,
    giveWayMs: settings.giveWayMs ?? 0,
    awayMs,
    ...idleTiming(settings),
  };
  return {
    epoch: restored.hardState.epoch,
    raft: new core.Raft({
      self: id,
      random: coreRandom.next,
      timing,
      restored,
      joinedAt,
      now: localMs,
      trailingEntries,
      packsEntries: false,
      extensions,
      entriesPerMessage,
    }),
    notes: new SimulatedNotes(disk.snapshot?.data ?? null),
    configuration: restored.snapshot?.configuration ?? null,
    writes,
    durableId: 0,
    held: [],
    wakeAtMs: null,
    timerAtMs: null,
    nextNumber: 1,
    reads: new Map(),
    commands: new Map(),
    isTakingSnapshot: false,
    awaited: null,
    lastReceived: null,
    sending: new Map(),
  };
}
