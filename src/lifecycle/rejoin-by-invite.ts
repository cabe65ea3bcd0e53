import type { Invitation } from '../network/types.ts';
import { requireDiskSpace } from '../replica/disk/disk-trial.ts';
import { ApiError } from '../rpc/errors.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';
import { JoinByInvite, joiningError } from './joining/join-by-invite.ts';
import type { Approval } from './joining/join-by-request.ts';
import type { ClusterOpener } from './cluster-opener.ts';
import type { RejoinTarget, SelfRepair } from './repair/self-repair.ts';

/** Like `rejoin`, but uses an invite from the epoch that continued without this laptop. */
export class RejoinByInvite {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  readonly #selfRepair: SelfRepair;
  readonly #repair: ClusterOpener;
  #attempt: JoinByInvite | null = null;

  constructor(parts: MemberParts, current: CurrentCluster, selfRepair: SelfRepair, repair: ClusterOpener) {
    this.#parts = parts;
    this.#current = current;
    this.#selfRepair = selfRepair;
    this.#repair = repair;
  }

  /** Returns the other epoch that an invite would lead into, or null. */
  targetOf({ clusterId, inviter }: Invitation): RejoinTarget | null {
    const { cluster, repair } = this.#parts.record.file;
    if (cluster?.id !== clusterId || repair?.letIn === true) return null;
    if (repair?.over !== undefined) return { ...repair.over, laptops: repair.members };
    const all = this.#current.cluster?.parts.recovery.elsewhere() ?? this.#selfRepair.elsewhere();
    return all.find(({ laptops }) => laptops.some(({ member }) => member === inviter.member)) ?? all[0] ?? null;
  }

  /** Resolves once this laptop is a member of the other epoch. If it throws ApiError, nothing has changed. */
  join(invitation: Invitation): Promise<void> {
    return this.#current.transitions.run(async () => {
      const target = this.targetOf(invitation);
      if (target === null)
        throw new ApiError('already-a-member', 'This laptop is already in the cluster that this invite is for.');
      await requireDiskSpace(this.#parts.directory);
      const needsApproval = this.#needsApproval(target);
      // Cancel any request that is awaiting approval, which could admit this laptop a second time.
      this.#selfRepair.cancel();
      const approval = await this.#ask(invitation, target).catch(async (error: unknown) => {
        if (this.#selfRepair.awaitsAdmission) await this.#repair.open();
        throw error;
      });
      await this.#repair.beginRejoin({ ...target, ...(needsApproval && { needsApproval }) });
      await this.#repair.enterAdmitted(approval).catch((error: unknown) => {
        // The rejoin resumes after a restart.
        if (!(error instanceof ApiError)) this.#parts.events.halt(error);
        throw error;
      });
    });
  }

  cancel(): void {
    this.#attempt?.cancel();
  }

  /** Whether the other epoch had excluded this laptop. An invite admits anyone, so only the earlier hellos can tell us. */
  #needsApproval({ laptops }: RejoinTarget): boolean {
    return this.#parts.network
      .nearby()
      .filter(({ peer }) => laptops.some(({ member }) => member === peer))
      .some(({ membership }) => membership.type === 'stranger' && membership.needsApproval === true);
  }

  async #ask(invitation: Invitation, { epoch, laptops }: RejoinTarget): Promise<Approval> {
    const { clock, random, network } = this.#parts;
    // Only ask the other epoch. A member of our own would assume that this laptop had lost its log.
    const only = laptops.map(({ member }) => member);
    const attempt = new JoinByInvite({ clock, random, network }, invitation, only);
    this.#attempt = attempt;
    const outcome = await attempt.run();
    if (outcome.type === 'cancelled') throw new ApiError('refused', 'Joining was cancelled. Nothing was changed.');
    if (outcome.type === 'approved' && outcome.approval.epoch === epoch) return outcome.approval;
    const reason = outcome.type === 'failed' ? outcome.reason : 'not-known';
    throw joiningError(reason, attempt.clusterName, invitation.isForRoom === true);
  }
}
