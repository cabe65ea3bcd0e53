import { concat } from '../shared/bytes.ts';
import type { AwaitedSnapshot, VirtualSnapshot } from '../hardware/disk.ts';
import type { ConnectionPair } from '../hardware/network.ts';
import type { Environment } from './environment.ts';
import type { MemberRun, SendSnapshotEffect } from './member-run.ts';
import type { SimulatedMember } from './member.ts';

const maxChunks = 12;

/** One attempt to send a snapshot. */
interface SendAttempt {
  readonly sender: SimulatedMember;
  readonly senderRun: MemberRun;
  readonly effect: SendSnapshotEffect;
}

interface ChunkTransfer extends SendAttempt {
  readonly receiver: SimulatedMember;
  readonly receiverRun: MemberRun;
  readonly awaited: AwaitedSnapshot;
  readonly connection: ConnectionPair;
  readonly snapshot: VirtualSnapshot;
  readonly chunks: readonly Uint8Array[];
}

/**
 * Sends a snapshot in chunks over a dedicated connection, which may break. Each chunk is acknowledged before the next
 * is sent. The receiver keeps its chunks, and the synced ones survive a crash, so a later transfer of the same snapshot
 * can resume from there, even under another leader.
 */
export function transferSnapshot(
  environment: Environment,
  sender: SimulatedMember,
  senderRun: MemberRun,
  receiver: SimulatedMember,
  effect: SendSnapshotEffect,
): void {
  const { network, coverage, settings } = environment;
  const attempt = { sender, senderRun, effect };
  coverage.count('snapshots sent');
  // Replaces an earlier attempt for the same receiver.
  senderRun.sending.set(effect.to, effect);
  const { snapshot } = sender.disk;
  // After one round trip, the sender knows how many chunks the receiver already has.
  environment.at(environment.nowMs + 2 * network.drawDelayMs(), () => {
    const { run: receiverRun } = receiver;
    const awaited = receiverRun?.awaited ?? null;
    const isExpected =
      awaited?.from === sender.id && awaited.term === effect.term && awaited.session === effect.session;
    const isReachable = !receiver.isPaused && network.isConnected(sender.number, receiver.number);
    const isAvailable = snapshot !== null && snapshot.metadata.index === effect.snapshot.index;
    if (receiverRun === null || !isExpected || !isReachable || !isAvailable) return fail(environment, attempt);
    const transfer: ChunkTransfer = {
      ...attempt,
      receiver,
      receiverRun,
      awaited,
      connection: network.connectionPair(sender.number, receiver.number),
      snapshot,
      chunks: split(snapshot.data, settings.snapshotChunkBytes),
    };
    const received = receiver.disk.partialOf(awaited).chunks.length;
    if (received > 0) coverage.count('snapshot transfers resumed');
    if (received === transfer.chunks.length) store(environment, transfer);
    else sendChunk(environment, transfer, received);
  });
}

function sendChunk(environment: Environment, transfer: ChunkTransfer, position: number): void {
  const { sender, senderRun, effect, receiver, snapshot } = transfer;
  const { coverage, random, network } = environment;
  sender.whenAwake(senderRun, () => {
    if (senderRun.sending.get(receiver.id) !== effect) return;
    const { role, term } = senderRun.raft.status();
    if (role !== 'leader' || term !== effect.term) coverage.count('snapshot chunks of a former leader');
    if (sender.disk.snapshot !== snapshot) {
      // The sender has a newer snapshot. A driver may delete the old one, or keep it until the transfer is done.
      coverage.count('snapshots replaced while being sent');
      if (random.chance(0.5)) return fail(environment, transfer);
    }
    environment.at(environment.nowMs + network.drawDelayMs(), () => receiveChunk(environment, transfer, position));
  });
}

function receiveChunk(environment: Environment, transfer: ChunkTransfer, position: number): void {
  const { receiver, receiverRun, awaited, chunks } = transfer;
  const { coverage, random, network } = environment;
  const chunk = chunks[position];
  const isExpected = receiver.run === receiverRun && receiverRun.awaited === awaited && !receiver.isPaused;
  if (chunk === undefined || !isExpected || isBroken(environment, transfer) || network.drawBreak())
    return fail(environment, transfer);
  const partial = receiver.disk.partialOf(awaited);
  partial.chunks.push(chunk);
  coverage.count('snapshot chunks received');
  if (partial.chunks.length === chunks.length) return store(environment, transfer);
  // Only some chunks are synced. A crash may lose the others.
  if (random.chance(0.5)) {
    const count = partial.chunks.length;
    environment.at(environment.nowMs + environment.drawDiskMs(), () => {
      if (receiver.run === receiverRun) partial.synced = Math.max(partial.synced, count);
    });
  }
  environment.at(environment.nowMs + network.drawDelayMs(), () => {
    if (isBroken(environment, transfer)) fail(environment, transfer);
    else sendChunk(environment, transfer, position + 1);
  });
}

/** Makes the complete snapshot durable, and then tells the receiver's core. */
function store(environment: Environment, transfer: ChunkTransfer): void {
  const { receiver, receiverRun, awaited } = transfer;
  const { disk } = receiver;
  const partial = disk.partialOf(awaited);
  const snapshot: VirtualSnapshot = { metadata: awaited.snapshot, data: concat(partial.chunks) };
  environment.at(environment.nowMs + environment.random.between(1, 50) * environment.drawDiskMs(), () => {
    if (receiver.run !== receiverRun) return fail(environment, transfer);
    // Store it even if a newer snapshot has been announced since. The core must cope with a late result from an old
    // attempt.
    environment.invariants.snapshotStored(receiver.id, snapshot.metadata);
    disk.storeSnapshot(snapshot);
    if (disk.partial === partial) disk.partial = null;
    if (receiverRun.awaited === awaited) receiverRun.awaited = null;
    else environment.coverage.count('snapshots received for an earlier attempt');
    const { from, term, session } = awaited;
    receiver.whenAwake(receiverRun, () =>
      receiver.step({ type: 'snapshot-received', from, term, session, snapshot: snapshot.metadata }),
    );
  });
}

/** Reports the failure to the sender after a delay, by which time another attempt may be running. */
function fail(environment: Environment, { sender, senderRun, effect }: SendAttempt): void {
  const { to, term, session } = effect;
  environment.coverage.count('snapshot transfers failed');
  environment.at(environment.nowMs + environment.network.drawDelayMs() * environment.random.below(20), () =>
    sender.whenAwake(senderRun, () => {
      if (senderRun.sending.get(to) === effect) senderRun.sending.delete(to);
      sender.step({ type: 'snapshot-send-failed', to, term, session });
    }),
  );
}

function isBroken({ network }: Environment, { sender, receiver, connection }: ChunkTransfer): boolean {
  return !network.isPairOpen(sender.number, receiver.number, connection);
}

/** Splits a snapshot into chunks. Every member splits it identically, so one sender can resume another's transfer. */
function split(data: Uint8Array, chunkBytes: number): Uint8Array[] {
  const size = Math.max(chunkBytes, Math.ceil(data.length / maxChunks));
  const chunks: Uint8Array[] = [];
  for (let from = 0; from < data.length; from += size) chunks.push(data.subarray(from, from + size));
  return chunks;
}
