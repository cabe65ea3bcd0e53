import { registerWrite } from '../clients/simulated-notes.ts';
import { violated } from '../shared/violation.ts';
import type { Message } from '../../raft/types.ts';
import type { Environment } from './environment.ts';
import type { DurableState, MemberRun } from './member-run.ts';

/** True if the member must ignore the message. A member without a log joins the newer epoch of a leader instead. */
export function isFromOtherEpoch(run: MemberRun, { epoch, type }: Message): boolean {
  const isFromLeader = type === 'append-request' || type === 'snapshot-offer';
  return epoch !== run.epoch && (epoch < run.epoch || !isFromLeader || run.raft.status().lastIndex > 0);
}

/** Moves a newcomer into an epoch, whose history its clients' results are checked against from now on. */
export function joinEpoch(environment: Environment, member: DurableState, run: MemberRun, epoch: number): void {
  environment.trace(`${member.id} joins epoch ${epoch}`);
  environment.invariants.epochChanged(member.id, epoch);
  if (run.awaited !== null)
    violated(
      'epochs-are-separate',
      `${member.id} joins epoch ${epoch} while it waits for a snapshot of epoch ${run.epoch}`,
    );
  run.epoch = epoch;
  const history = environment.history(epoch);
  for (const [request, read] of run.reads)
    run.reads.set(request, { ...read, operation: history.adopt(read.register, read.operation), commitIndex: 0 });
  for (const { sequence, payload } of member.outbox) {
    const write = registerWrite(payload);
    if (write === null) continue;
    // The command may already have been sent to the old epoch, and could still be applied there. If it dates from
    // before a restart, no client is waiting for it.
    const operation = run.commands.get(sequence);
    const adopted = history.adopt(write.name, { invokedAt: operation?.invokedAt ?? 0, action: write.action });
    if (operation !== undefined) run.commands.set(sequence, adopted);
  }
}
