import type { MemberId } from '../raft/types.ts';
import type { RecoveryFacts } from '../storage/types.ts';
import { logger } from '../system/logger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { requireDiskSpace, nothingChangedError } from '../replica/disk/disk-trial.ts';
import { ApiError, damagedError, messageOf, noClusterError } from '../rpc/errors.ts';
import { recoverOnDisk } from './repair/recover-on-disk.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';

const invitesTimeoutMs = 15_000;

/** Continues the cluster on this laptop alone, after the majority was lost. */
export class SoloRecovery {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  /** The `Cluster` instance that is proposing the recovery record, or has done so. */
  #proposal: { readonly cluster: Cluster; readonly made: Promise<void> } | null = null;

  constructor(parts: MemberParts, current: CurrentCluster) {
    this.#parts = parts;
    this.#current = current;
    current.entered.listen((cluster) => {
      cluster.parts.events.statusChanged.listen(() => void this.#tryToRecord(cluster));
    });
  }

  /** True from a recovery that has blocked a laptop until the end of the open invites is committed. */
  get isEndingInvites(): boolean {
    const { recovery, recoveryEndsInvites } = this.#parts.record.file;
    const present = this.#current.cluster?.parts.recovery;
    return recoveryEndsInvites === true && recovery?.epoch === present?.epoch && present?.facts() === null;
  }

  /**
   * Performs the recovery, atomically with respect to crashes.
   *
   * @param clusterName typed by the user as confirmation
   * @param lost the members or former members to block
   * @throws ApiError `refused` if a majority is available, either directly or to a neighbour
   */
  async recover(clusterName: string, lost: readonly MemberId[]): Promise<void> {
    const cluster = await this.#beginEpoch(clusterName, lost);
    // An invite that the caller creates next must not be ended along with the old ones.
    if (lost.length > 0) await this.#tryToRecord(cluster);
  }

  #beginEpoch(clusterName: string, lost: readonly MemberId[]): Promise<Cluster> {
    const { directory, record, events } = this.#parts;
    return this.#current.transitions.run(async () => {
      const { cluster } = this.#current;
      if (record.file.cluster !== null && record.file.repair !== undefined) throw damagedError();
      if (cluster === null) throw noClusterError();
      // Check once up front to fail fast, because the neighbours may take several seconds to answer.
      cluster.planRecovery(clusterName);
      await cluster.parts.neighboursWithLeader.answered();
      const plan = { ...cluster.planRecovery(clusterName), lost };
      if (!lost.every((laptop) => plan.others.includes(laptop) || cluster.canExpel(laptop)))
        throw new ApiError('unknown-member', 'No other member of this cluster has that id. Nothing was changed.');
      await requireDiskSpace(directory);
      const { epoch } = cluster.parts.recovery;
      await cluster.parts.noteSync.prepareRecovery(epoch);
      let failure: unknown;
      const changeFiles = (): Promise<void> =>
        recoverOnDisk(directory, record, plan, this.#parts.random.fraction).catch((error: unknown) => {
          failure = error;
        });
      const next = await this.#current.reopen(cluster, changeFiles).catch((error: unknown) => {
        events.halt(error);
        throw error;
      });
      // A failed write may still have reached the disk, so let the reopened log decide.
      if (next.parts.recovery.epoch === epoch) throw nothingChangedError(failure);
      return next;
    });
  }

  /** A failure is retried on the next status change. */
  #tryToRecord(cluster: Cluster): Promise<void> {
    return this.#recordInLog(cluster).catch((error: unknown) => {
      logger.warn(`the end of the recovery could not be recorded: ${messageOf(error)}`);
    });
  }

  /** Proposes a log entry that describes the recovery, so that returning laptops know about it. */
  async #recordInLog(cluster: Cluster): Promise<void> {
    const { record } = this.#parts;
    const { recovery, recoveryEndsInvites } = record.file;
    if (recovery === undefined || this.#current.cluster !== cluster) return;
    // If the log has another epoch, the recovery did not take place.
    const isDone = recovery.epoch !== cluster.parts.recovery.epoch || cluster.parts.recovery.facts() !== null;
    if (isDone) return await record.save({ recovery: undefined, recoveryEndsInvites: undefined });
    if (this.#proposal?.cluster !== cluster)
      this.#proposal = { cluster, made: this.#propose(cluster, recovery, recoveryEndsInvites === true) };
    await this.#proposal.made;
  }

  async #propose({ parts }: Cluster, facts: RecoveryFacts, endsInvites: boolean): Promise<void> {
    // The invites go first, because the record marks the recovery as done.
    if (endsInvites)
      await parts.invitations.revokeAll(invitesTimeoutMs).catch((error: unknown) => {
        this.#proposal = null;
        throw error;
      });
    parts.recovery.record(facts);
  }
}
