import { logger } from '../system/logger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { requireDiskSpace, nothingChangedError } from '../replica/disk/disk-trial.ts';
import { damagedError, messageOf, noClusterError } from '../rpc/errors.ts';
import { recoverOnDisk } from './repair/recover-on-disk.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';

/** Continues the cluster on this laptop alone, after the majority was lost. */
export class SoloRecovery {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  /** The `Cluster` instance that has already proposed the recovery record. */
  #proposedIn: Cluster | null = null;

  constructor(parts: MemberParts, current: CurrentCluster) {
    this.#parts = parts;
    this.#current = current;
    current.entered.listen((cluster) => {
      cluster.parts.events.statusChanged.listen(() => {
        // Retried on the next status change.
        this.#recordInLog(cluster).catch((error: unknown) => {
          logger.warn(`the end of the recovery could not be recorded: ${messageOf(error)}`);
        });
      });
    });
  }

  /**
   * Performs the recovery, atomically with respect to crashes.
   *
   * @param clusterName typed by the user as confirmation
   * @throws ApiError `refused` if a majority is available, either directly or to a neighbour
   */
  recover(clusterName: string): Promise<void> {
    const { directory, record, events } = this.#parts;
    return this.#current.transitions.run(async () => {
      const { cluster } = this.#current;
      if (record.file.cluster !== null && record.file.repair !== undefined) throw damagedError();
      if (cluster === null) throw noClusterError();
      // Check once up front to fail fast, because the neighbours may take several seconds to answer.
      cluster.planRecovery(clusterName);
      await cluster.parts.neighboursWithLeader.answered();
      const plan = cluster.planRecovery(clusterName);
      await requireDiskSpace(directory);
      const { epoch } = cluster.parts.recovery;
      await cluster.parts.noteSync.prepareRecovery(epoch);
      let failure: unknown;
      const beginEpoch = (): Promise<void> =>
        recoverOnDisk(directory, record, plan, this.#parts.random.fraction).catch((error: unknown) => {
          failure = error;
        });
      const next = await this.#current.reopen(cluster, beginEpoch).catch((error: unknown) => {
        events.halt(error);
        throw error;
      });
      // A failed write may still have reached the disk, so let the reopened log decide.
      if (next.parts.recovery.epoch === epoch) throw nothingChangedError(failure);
    });
  }

  /** Proposes a log entry that describes the recovery, so that returning laptops know about it. */
  async #recordInLog(cluster: Cluster): Promise<void> {
    const { record } = this.#parts;
    const { recovery } = record.file;
    if (recovery === undefined || this.#current.cluster !== cluster) return;
    // If the log has another epoch, the recovery did not take place.
    const isDone = recovery.epoch !== cluster.parts.recovery.epoch || cluster.parts.recovery.facts() !== null;
    if (isDone) return await record.save({ recovery: undefined });
    if (this.#proposedIn === cluster) return;
    this.#proposedIn = cluster;
    cluster.parts.recovery.record(recovery);
  }
}
