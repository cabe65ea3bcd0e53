import { decodeRegisterValue, SimulatedNotes } from '../clients/simulated-notes.ts';
import { violated } from '../shared/violation.ts';
import type { CommittedEntry } from '../../raft/types.ts';
import type { Environment } from './environment.ts';
import type { DurableState, MemberRun } from './member-run.ts';

/** Applies a committed entry to the notes of a member, and answers the client that waits for it. */
export function applyEntry(
  environment: Environment,
  member: DurableState,
  run: MemberRun,
  committed: CommittedEntry,
): void {
  const { coverage, invariants } = environment;
  invariants.applied(member.id, committed);
  const { entry, disposition } = committed;
  if (entry.kind === 'configuration') run.notes.configured(entry.configuration);
  if (entry.kind !== 'command') return;
  const isOwn = entry.member === member.id;
  if (isOwn && disposition !== 'out-of-order') removeApplied(member, entry.sequence);
  if (disposition !== 'apply') return;
  const { outcome, events } = run.notes.apply(entry);
  if (outcome.type === 'edited') coverage.count('notes edited');
  if (events.some(({ type }) => type === 'note-returned' || type === 'note-restored'))
    coverage.count('notes returned from the bin');
  const operation = isOwn ? run.commands.get(entry.sequence) : undefined;
  if (operation === undefined) return;
  run.commands.delete(entry.sequence);
  const { action } = operation;
  const history = environment.history(run.epoch);
  if (action.type !== 'compare-and-set') return history.return(operation, action);
  const isSet = outcome.type === 'register';
  coverage.count(isSet ? 'compare-and-sets succeeded' : 'compare-and-sets failed');
  const found = outcome.type === 'no-effect' ? decodeRegisterValue(outcome.current ?? null) : null;
  history.return(operation, { ...action, outcome: isSet ? { type: 'set' } : { type: 'not-equal', found } });
}

/** Answers a read, now that the core has confirmed that the local state is recent enough. */
export function answerRead(environment: Environment, member: DurableState, run: MemberRun, request: number): void {
  const read = run.reads.get(request);
  if (read === undefined) return;
  run.reads.delete(request);
  const { appliedIndex, role } = run.raft.status();
  environment.invariants.answeredRead(member.id, appliedIndex, read.commitIndex);
  environment.coverage.count('reads completed');
  if (role !== 'leader') environment.coverage.count('reads by followers');
  const value = run.notes.register(read.register);
  environment.history(run.epoch).return(read.operation, { type: 'read', value });
  environment.observer?.answered(member.number, request, value);
}

export function installSnapshot(environment: Environment, member: DurableState, run: MemberRun, index: number): void {
  const snapshot = member.disk.snapshots.get(index);
  if (snapshot === undefined)
    violated('snapshot-matches-log', `${member.id} installs a snapshot at ${index} that is not on its disk`);
  const { coverage, invariants } = environment;
  coverage.count('snapshots installed');
  invariants.snapshotInstalled(member.id, snapshot.metadata);
  run.notes = new SimulatedNotes(snapshot.data);
  run.configuration = snapshot.metadata.configuration;
  invariants.checkState(member.id, index, run.notes.digest());
  const ownSession = snapshot.metadata.sessions.find(([proposer]) => proposer === member.id);
  if (ownSession !== undefined) removeApplied(member, ownSession[1]);
}

/** Removes the member's commands up to `sequence` from its outbox, so that they are not proposed again. */
function removeApplied(member: DurableState, sequence: number): void {
  if ((member.outbox[0]?.sequence ?? Infinity) <= sequence)
    member.outbox = member.outbox.filter((command) => command.sequence > sequence);
}
