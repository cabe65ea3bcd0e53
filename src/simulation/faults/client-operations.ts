import { encodeSimulatedCommand, decodeRegisterValue, sharedNote } from '../clients/simulated-notes.ts';
import { encodeUtf8 } from '../shared/bytes.ts';
import type { RequestId } from '../../raft/types.ts';
import type { SimulatedCluster } from '../members/cluster.ts';
import type { SimulatedMember } from '../members/member.ts';
import type { ClientVerb } from './actions.ts';

/** Reads or writes a register. The client gives up after a timeout. */
export function useRegister(
  cluster: SimulatedCluster,
  member: SimulatedMember,
  register: string,
  verb: ClientVerb,
): void {
  if (verb === 'get') read(cluster, member, register);
  else write(cluster, member, register, verb, false);
}

export function read(cluster: SimulatedCluster, member: SimulatedMember, register: string): void {
  const { run } = member;
  const request = startRead(cluster, member, register);
  if (run === null || request === null) return;
  member.at(cluster.nowMs + cluster.settings.clientTimeoutMs, () => {
    if (!run.reads.delete(request)) return;
    cluster.coverage.count('client timeouts');
    member.request(() => ({ type: 'forget', request }));
  });
}

/** Starts a linearizable read without a timeout. Returns null if the member is not running. */
export function startRead(cluster: SimulatedCluster, member: SimulatedMember, register: string): RequestId | null {
  const { run } = member;
  if (run === null || member.isPaused) return null;
  const operation = cluster.history(member.epoch).invoke(register, { type: 'read', value: null });
  const commitIndex = cluster.invariants.commitIndexFor(member.id);
  return member.request((request) => {
    run.reads.set(request, { register, operation, commitIndex });
    return { type: 'read', request };
  });
}

function write(
  cluster: SimulatedCluster,
  member: SimulatedMember,
  register: string,
  verb: 'set' | 'compare-and-set',
  isRetry: boolean,
): void {
  const { run } = member;
  if (run === null || member.isPaused) return;
  const { coverage } = cluster;
  const value = cluster.newValue();
  const bytes = encodeUtf8(value);
  const current = run.notes.state.register(register);
  const payload = encodeSimulatedCommand(
    verb === 'set'
      ? { type: 'set-register', name: register, value: bytes }
      : { type: 'compare-and-set-register', name: register, expected: current, value: bytes },
  );
  if (run.raft.status().proposalsHeld !== null) coverage.count('proposals held');
  const sequence = member.propose(payload);
  if (sequence === null) return;
  const action =
    verb === 'set'
      ? ({ type: verb, value } as const)
      : ({ type: verb, expected: decodeRegisterValue(current), value, outcome: { type: 'unknown' } } as const);
  run.commands.set(sequence, cluster.history(member.epoch).invoke(register, action));
  member.at(cluster.nowMs + cluster.settings.clientTimeoutMs, () => {
    // The outcome stays unknown: the command may still be applied later.
    if (!run.commands.delete(sequence)) return;
    coverage.count('client timeouts');
    if (isRetry) return;
    coverage.count('retries after timeouts');
    write(cluster, member, register, verb, true);
  });
}

/** One in this many of a member's changes deletes or restores the note. */
const changesPerDeletion = 8;

/** Inserts a character at the start of the shared note, or creates, deletes or restores the note. */
export function edit(member: SimulatedMember): void {
  const { run } = member;
  if (run === null || member.isPaused) return;
  const { state } = run.notes;
  const document = state.find(sharedNote);
  if (document === null) {
    member.propose(encodeSimulatedCommand({ type: 'create-note', note: sharedNote, title: 'Shared' }));
    return;
  }
  const { length } = document.text;
  const sequence = Math.max(member.lastEdit, state.lastSequence(sharedNote, member.id)) + 1;
  const command = { note: sharedNote, base: document.version, sequence };
  const payload = encodeSimulatedCommand(
    sequence % changesPerDeletion === 0
      ? { ...command, type: state.inBin(sharedNote) === null ? 'delete-note' : 'restore-note' }
      : { ...command, type: 'edit-note', changes: length === 0 ? [[0, 'x']] : [[0, 'x'], length] },
  );
  if (member.propose(payload) !== null) member.lastEdit = sequence;
}

/** Writes many values whose results nobody checks. */
export function burst(cluster: SimulatedCluster, member: SimulatedMember, count: number): void {
  for (let written = 0; written < count; written += 1) member.propose(uniqueWriteCommand(cluster, 'burst'));
}

export function uniqueWriteCommand(cluster: SimulatedCluster, register: string): Uint8Array {
  return encodeSimulatedCommand({ type: 'set-register', name: register, value: encodeUtf8(cluster.newValue()) });
}
