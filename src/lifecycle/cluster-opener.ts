import type { JoinRequest } from '../network/types.ts';
import type { RepairRecord } from '../storage/types.ts';
import { logger } from '../system/logger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { RestoredDirectory } from '../cluster/peer-protocol.ts';
import { ReadOnlyNotes } from './repair/read-only-notes.ts';
import { leaveObserversBehind } from './repair/restored-host.ts';
import type { RepairOutcome } from './repair/repair-request.ts';
import type { RejoinTarget, SelfRepair } from './repair/self-repair.ts';
import { requireDiskSpace, nothingChangedError } from '../replica/disk/disk-trial.ts';
import { openOrDiagnose } from '../replica/disk/open-cluster.ts';
import { ApiError, messageOf, noClusterError } from '../rpc/errors.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';
import type { Approval } from './joining/join-by-request.ts';
import type { LeaveCoordinator } from './leave-coordinator.ts';
import { archivedLog } from './recovered-text/find-texts.ts';
import { mergeAbandonedEpoch } from './rejoin/merge-abandoned-epoch.ts';

/**
 * Opens the cluster in the data directory. If its files are corrupt or stale, or the user rejoins another epoch, all
 * data is downloaded from the other members again.
 */
export class ClusterOpener {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  readonly #selfRepair: SelfRepair;
  readonly #leaving: LeaveCoordinator;
  readonly #finishing = new WeakSet<Cluster>();

  constructor(parts: MemberParts, current: CurrentCluster, selfRepair: SelfRepair, leaving: LeaveCoordinator) {
    this.#parts = parts;
    this.#current = current;
    this.#selfRepair = selfRepair;
    this.#leaving = leaving;
    current.entered.listen((cluster) => {
      cluster.peers.restored.listen((restored) => this.#restored(cluster, restored));
      cluster.parts.events.statusChanged.listen(() => this.#finishIfCaughtUp(cluster));
      // A rejoin fetches the merge bases itself.
      if (!cluster.parts.consensus.status().hasJoined && parts.record.file.repair?.over === undefined)
        fetchMergeBasesOnceCaughtUp(cluster);
    });
  }

  /** Opens the cluster specified in `member.json`, or starts repairing it. */
  async open(): Promise<void> {
    const { directory, record, network } = this.#parts;
    if (this.#selfRepair.awaitsAdmission) {
      await this.#selfRepair.completeArchive();
      return this.#requestAdmission();
    }
    if (await this.#repairIfRestored()) return;
    const opened = await openOrDiagnose(network.self, this.#parts);
    switch (opened.type) {
      case 'sound':
        await this.#current.enter(opened.state);
        return;
      case 'repairable':
        logger.error(`${opened.damage.file ?? opened.damage.what}: ${opened.damage.detail}`);
        await this.#selfRepair.begin(opened.damage, opened.others);
        return this.#requestAdmission();
      case 'alone':
        logger.error(opened.error.message);
        this.#current.readOnly = await ReadOnlyNotes.read(opened, directory, record.file);
        return;
      default:
        opened satisfies never;
    }
  }

  /**
   * Starts a repair if the data directory was restored from an older copy, which lacks this laptop's later votes and
   * acknowledged entries.
   */
  async #repairIfRestored(): Promise<boolean> {
    const { record, network } = this.#parts;
    const { restored, cluster, voters = [], members = cluster?.introduction?.members ?? [] } = record.file;
    if (restored === undefined) return false;
    const others = members.filter(({ member }) => member !== network.self);
    if (others.length === 0) {
      // No other laptop can repair this one, and the outbox is as old as the log.
      await leaveObserversBehind(this.#parts);
      await record.save({ restored: undefined, hadObservers: undefined });
      return false;
    }
    // Two voters need no repair: both have stored every committed entry, and neither can be elected without the other.
    // Nor could the other one readmit this laptop on its own.
    if (voters.length === 2 && voters.includes(network.self)) return false;
    const detail = 'An older copy of the data directory was restored.';
    await this.#selfRepair.begin({ what: 'restored', file: null, detail }, others);
    this.#requestAdmission();
    return true;
  }

  /** Called when another member has seen a later session of this laptop than the data directory has. */
  #restored(cluster: Cluster, { session, from, isPair }: RestoredDirectory): void {
    const { network, record, events, diskWait } = this.#parts;
    const members = cluster.parts.directory.admitters();
    // Stop immediately, so that this laptop acknowledges nothing meanwhile.
    network.setMembers(new Map());
    void cluster.stop();
    this.#current.transitions
      .run(async () => {
        if (this.#current.cluster !== cluster) return;
        await this.#current.exit(cluster);
        await diskWait.retry(() =>
          record.save((file) => ({
            session: Math.max(session, file.session),
            restored: true,
            members,
            voters: isPair ? [network.self, from] : [],
          })),
        );
        await diskWait.retry(() => this.open());
        this.#current.left.emit();
      })
      .catch((error: unknown) => events.halt(error));
  }

  /** Asks to be readmitted. Runs in the background, because the other members may be offline for days. */
  #requestAdmission(): void {
    this.#selfRepair
      .requestAdmission()
      .then((outcome) => this.#current.transitions.run(() => this.#answered(outcome)))
      .catch((error: unknown) => this.#parts.events.halt(error));
  }

  async #answered(outcome: RepairOutcome): Promise<void> {
    const { cluster } = this.#parts.record.file;
    if (!this.#selfRepair.awaitsAdmission || cluster === null) return;
    switch (outcome.type) {
      case 'cancelled':
        return;
      case 'removed':
        await this.#leaving.archiveAfterRemoval(cluster.name, outcome);
        return;
      case 'approved':
        return await this.enterAdmitted(outcome.approval).catch((error: unknown) => {
          if (!(error instanceof ApiError)) throw error;
          this.#parts.events.notice({ type: 'storage-failed', detail: error.message });
        });
      default:
        outcome satisfies never;
    }
  }

  /**
   * Replaces this laptop's files once the others have admitted it. If the disk fails before a rejoin has moved any
   * files, the rejoin is cancelled, so that the user gets their notes back.
   *
   * @throws ApiError in that case, and system errors otherwise
   */
  async enterAdmitted(approval: Approval): Promise<void> {
    try {
      await this.#selfRepair.admitted(approval);
    } catch (error) {
      if (this.#parts.record.file.repair?.over?.decided !== false) throw error;
      await this.abortRejoin();
      throw nothingChangedError(error);
    }
    await this.#current.enter();
  }

  /** The repair is complete once this laptop is a voter or observer again. */
  #finishIfCaughtUp(cluster: Cluster): void {
    const { record, events } = this.#parts;
    const { repair } = record.file;
    if (repair?.letIn !== true || !cluster.hasFinalRole() || this.#finishing.has(cluster)) return;
    this.#finishing.add(cluster);
    this.#finish(cluster, repair).catch((error: unknown) => {
      if (!cluster.parts.events.isOver) events.halt(error);
    });
  }

  async #finish(cluster: Cluster, { over, keptIn }: RepairRecord): Promise<void> {
    const { events } = this.#parts;
    // The merge may wait for other people, so it must not block other transitions. It is repeated at every startup
    // until `finish`.
    const merge =
      over === undefined
        ? { found: 0, isComplete: true }
        : await this.#parts.diskWait.retry(() => mergeAbandonedEpoch(this.#parts, cluster, keptIn, over));
    const damagedLog = over === undefined ? await archivedLog(keptIn, this.#parts.directory.files) : null;
    await this.#current.transitions.run(async () => {
      if (merge === null || cluster.parts.events.isOver) return;
      const { found, isComplete } = merge;
      await this.#parts.diskWait.retry(() => this.#selfRepair.finish(isComplete));
      events.archiveMerged.emit();
      cluster.restoreEdits();
      if (damagedLog !== null) cluster.parts.linkUpdates.repaired(damagedLog.reachedIndex);
      cluster.parts.attachments.release.repaired();
      events.notice(
        over === undefined
          ? { type: 'repaired', keptIn }
          : { type: 'rejoined', keptIn, found, isArchived: !isComplete },
      );
      events.updateStatus();
    });
  }

  /** Joins another epoch of the cluster that nearby laptops are in. Throws ApiError. */
  rejoin(epoch: number): Promise<void> {
    return this.#current.transitions.run(async () => {
      const { cluster } = this.#current;
      const repairing = this.#selfRepair.phase();
      if (cluster === null && repairing === null) throw noClusterError();
      const all = repairing === null ? (cluster?.parts.recovery.elsewhere() ?? []) : this.#selfRepair.elsewhere();
      const target = all.find((each) => each.epoch === epoch);
      if (target === undefined || repairing?.step.type === 'catching-up') {
        throw new ApiError('unreachable', 'No known laptop from that cluster is on this network now.');
      }
      await this.startRejoin(target);
    });
  }

  /** Like `rejoin`, for a caller within `CurrentCluster.transitions`. */
  async startRejoin(target: RejoinTarget): Promise<void> {
    await requireDiskSpace(this.#parts.directory);
    await this.beginRejoin(target);
    this.#requestAdmission();
  }

  /** Records a rejoin, and only then closes the current cluster. If this throws ApiError, the cluster keeps running. */
  async beginRejoin(target: RejoinTarget): Promise<void> {
    await this.#selfRepair.beginRejoin(target).catch((error: unknown) => {
      throw nothingChangedError(error);
    });
    const { cluster } = this.#current;
    if (cluster !== null) await this.#current.exit(cluster);
    this.#current.left.emit();
  }

  /** Throws ApiError `refused` if the other members have already admitted this laptop. */
  cancelRejoin(): Promise<void> {
    return this.#current.transitions.run(async () => {
      if (this.#selfRepair.phase() === null) {
        throw new ApiError('refused', 'This laptop is not joining a recovered cluster.');
      }
      await this.abortRejoin();
    });
  }

  /**
   * Breaks the deadlock when two sides try to rejoin each other at once. The side with the lower epoch cancels its
   * rejoin (a recovery always raises the epoch).
   */
  async giveWayTo({ peer, epoch }: Pick<JoinRequest, 'peer' | 'epoch'>): Promise<void> {
    const isCrossing = (): boolean => {
      const { repair, epoch: own = 0 } = this.#parts.record.file;
      if (repair?.over?.decided !== false || repair.damage !== null) return false;
      return epoch === own && own < repair.over.epoch && repair.members.some(({ member }) => member === peer);
    };
    if (!isCrossing()) return;
    await this.#current.transitions.run(async () => {
      if (isCrossing()) await this.abortRejoin();
    });
  }

  /** Like `cancelRejoin`, for a caller within `CurrentCluster.transitions`. */
  async abortRejoin(): Promise<void> {
    const { diskWait } = this.#parts;
    if (await diskWait.retry(() => this.#selfRepair.cancelRejoin())) await diskWait.retry(() => this.open());
    else this.#requestAdmission();
    this.#parts.events.updateStatus();
  }
}

/** A newcomer to a recovered cluster needs its merge bases too, in case it is the first to rejoin another epoch. */
function fetchMergeBasesOnceCaughtUp(cluster: Cluster): void {
  const { events, mergeBaseTransfers } = cluster.parts;
  const stopListening = events.statusChanged.listen(() => {
    if (!cluster.hasFinalRole()) return;
    stopListening();
    mergeBaseTransfers.fetchMissing().catch((error: unknown) => logger.warn(messageOf(error)));
  });
}
