/** Replacing a lost laptop, from the side of a colleague and from that of the new laptop. */
import type { Cluster } from '../cluster/cluster.ts';
import { laptopWithTag } from '../membership/peers/laptop-tags.ts';
import type { MemberId } from '../raft/types.ts';
import { ApiError, noMajorityError } from '../rpc/errors.ts';
import type { SoloRecovery } from './solo-recovery.ts';

interface ApprovingLaptop {
  readonly recovery: Pick<SoloRecovery, 'recover'>;
  requireFullMember(): Cluster;
}

interface Replacement {
  /** The laptop that asks to join, and the six digits that the user has compared. */
  readonly peer: MemberId;
  readonly code: string;
  readonly lost: MemberId;
}

/**
 * Locks the lost laptop out, and then admits the new one. In that order, a failure in between lets nobody in.
 *
 * @throws ApiError like `remove`, `recover` and `approve`
 */
export async function approveReplacement(
  laptop: ApprovingLaptop,
  { peer, code, lost }: Replacement,
  timeoutMs: number,
): Promise<void> {
  const cluster = laptop.requireFullMember();
  const codes = { [peer]: code };
  cluster.parts.admissions.approvals.requireRequests([peer], codes);
  const { self, notes } = cluster.parts;
  const hasAccess = cluster.canExpel(lost);
  if (lost === peer || lost === self || (!hasAccess && notes.member(lost) === undefined))
    throw new ApiError('unknown-member', 'No other member of this cluster has that id. Nothing was changed.');
  if (hasAccess) {
    if (cluster.hasMajority) await cluster.expel([lost], timeoutMs);
    else if (cluster.isAloneWithout([lost])) await laptop.recovery.recover(cluster.name, [lost]);
    // A recovery would leave the other members out without anyone having said what happened to them.
    else throw noMajorityError();
  }
  await laptop.requireFullMember().parts.admissions.approvals.approve([peer], timeoutMs, codes);
}

/**
 * Counts the laptop that saved a backup as the user's. If it is lost, this also locks it out, which has not happened yet
 * if the new laptop came in by an invite or a plain approval.
 *
 * @throws ApiError
 */
export async function reportOldLaptop(
  cluster: Cluster,
  tag: string,
  isLost: boolean,
  timeoutMs: number,
): Promise<void> {
  const { self, notes, directory, own, deletionWatch, events } = cluster.parts;
  const old = laptopWithTag(notes, tag);
  if (old === undefined || old === self) return;
  if (isLost && cluster.canExpel(old) && !directory.isGuest(self)) await cluster.expel([old], timeoutMs);
  await own.answer(old, true);
  await deletionWatch.refresh();
  events.updateStatus();
}
