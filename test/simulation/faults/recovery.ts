import { asSequence, commandsPerSession } from '../../../src/raft/types.ts';
import { registerWrite, SimulatedNotes } from '../../../src/simulation/clients/simulated-notes.ts';
import { expectedDisposition } from '../../../src/simulation/invariants/sessions.ts';
import { ShadowLog } from '../../../src/simulation/invariants/shadow-log.ts';
import type { MemberId } from '../../../src/raft/types.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';

/** A user decides that the majority is permanently lost. The member continues alone, in a new epoch. */
export function recoverFromLostMajority(cluster: SimulatedCluster, survivor: SimulatedMember): void {
  const { id, disk } = survivor;
  survivor.crashAnywhere();
  // With `random` fixed at 0, epochs are numbered consecutively. At most one member recovers from each epoch.
  const recovery = cluster.core.recoverFromLostMajority(id, disk.restored(), () => 0);
  const { epoch } = recovery.hardState;
  cluster.trace(`${id} recovers into epoch ${epoch} with entry ${recovery.entry.index}`);
  cluster.invariants.recovered(id, recovery);
  forkHistory(cluster, survivor, epoch);
  renumberOutbox(survivor);
  disk.recover(recovery);
  survivor.start();
}

/** Starts a new epoch's client history from the recovered member's log and pending commands. */
function forkHistory(cluster: SimulatedCluster, survivor: SimulatedMember, epoch: number): void {
  const { notes, lastOwnSequence } = replayLog(survivor);
  const history = cluster.history(survivor.disk.hardState.epoch).forked((name) => notes.register(name));
  cluster.addHistory(epoch, history);
  for (const { sequence, payload } of survivor.outbox) {
    const write = registerWrite(payload);
    if (write !== null && sequence > lastOwnSequence) history.adopt(write.name, { invokedAt: 0, action: write.action });
  }
}

/**
 * Renumbers a recovered member's pending commands in a new session. Earlier commands may have been applied here while
 * stored only on the lost majority's disks. They leave a gap in the old session that is never filled.
 */
function renumberOutbox(survivor: SimulatedMember): void {
  const { lastOwnSequence } = replayLog(survivor);
  survivor.session += 1;
  survivor.outbox = survivor.outbox
    .filter(({ sequence }) => sequence > lastOwnSequence)
    .map(({ payload }, place) => ({
      sequence: asSequence(survivor.session * commandsPerSession + place + 1),
      payload,
    }));
}

/** Replays a member's log. Returns the resulting state, and the sequence number of the member's own last command. */
function replayLog({ id, disk }: SimulatedMember): {
  readonly notes: SimulatedNotes;
  readonly lastOwnSequence: number;
} {
  const restored = disk.restored();
  const log = new ShadowLog(restored);
  const notes = new SimulatedNotes(disk.snapshot?.data ?? null);
  const lastSequences = new Map<MemberId, number>(restored.snapshot?.sessions);
  for (let index = (restored.snapshot?.index ?? 0) + 1; index <= log.lastIndex; index += 1) {
    const entry = log.at(index);
    if (entry?.kind === 'configuration') notes.configured(entry.configuration);
    if (entry?.kind !== 'command') continue;
    if (expectedDisposition(lastSequences.get(entry.member), entry.sequence) !== 'apply') continue;
    lastSequences.set(entry.member, entry.sequence);
    notes.apply(entry);
  }
  return { notes, lastOwnSequence: lastSequences.get(id) ?? 0 };
}
