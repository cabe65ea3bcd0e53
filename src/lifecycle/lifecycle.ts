/** The `lifecycle` module: opens a member, and takes it into, between and out of clusters. */
import { basename } from 'node:path';
import type { ClusterStatus, InvitationLine, Phase } from '../api/contract.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { requireDiskSpace } from '../replica/disk/disk-trial.ts';
import { ApiError, damagedError, noClusterError, observerError, readOnlyError, rejoiningError } from '../rpc/errors.ts';
import { Emitter } from '../system/emitter.ts';
import { readInvitation } from './joining/join-by-invite.ts';
import type { Approval } from './joining/join-by-request.ts';
import { JoinCoordinator, type ClusterEntry } from './joining/join-coordinator.ts';
import type { ReadOnlyNotes } from './repair/read-only-notes.ts';
import { SelfRepair } from './repair/self-repair.ts';
import { createEmptyLog, emptyBootstrap } from './cluster-bootstrap.ts';
import { ClusterOpener } from './cluster-opener.ts';
import { CurrentCluster, type ClusterPolicies, type MemberParts } from './current-cluster.ts';
import { ClusterCreator, type NewCluster } from './cluster-creator.ts';
import { LeaveCoordinator, type Departure } from './leave-coordinator.ts';
import { Migration } from './migration.ts';
import { SoloRecovery } from './solo-recovery.ts';
import { RejoinByInvite } from './rejoin-by-invite.ts';
import { StrandedRejoin } from './rejoin/stranded-rejoin.ts';
import { discardStaged } from './staged-cluster.ts';

/**
 * Moves this laptop into and out of clusters: creating, joining, leaving, repairing, recovering and rejoining.
 *
 * Transitions run one at a time, through `CurrentCluster.transitions`. Those that move files record their progress in
 * `member.json`, so that `resume` can finish them after a crash. A cluster's old files are archived rather than
 * deleted.
 */
export class Lifecycle implements ClusterEntry {
  /** Emitted when someone starts a new, empty group on this laptop. */
  readonly starting = new Emitter<void>();
  readonly current: CurrentCluster;
  readonly joining: JoinCoordinator;
  readonly leaving: LeaveCoordinator;
  readonly repair: ClusterOpener;
  readonly recovery: SoloRecovery;
  readonly migration: Migration;
  readonly #parts: MemberParts;
  readonly #selfRepair: SelfRepair;
  readonly #founding: ClusterCreator;
  readonly #stranded: StrandedRejoin;
  readonly #rejoinByInvite: RejoinByInvite;

  constructor(parts: MemberParts, policies: ClusterPolicies) {
    this.#parts = parts;
    this.current = new CurrentCluster(parts, policies);
    this.#selfRepair = new SelfRepair(parts);
    this.joining = new JoinCoordinator({ ...parts, entry: this, transitions: this.current.transitions });
    this.leaving = new LeaveCoordinator(parts, this.current, this.#selfRepair);
    this.#founding = new ClusterCreator(parts, this.current, this.leaving);
    this.repair = new ClusterOpener(parts, this.current, this.#selfRepair, this.leaving);
    this.#rejoinByInvite = new RejoinByInvite(parts, this.current, this.#selfRepair, this.repair);
    this.#stranded = new StrandedRejoin(parts, this.current, this.repair);
    this.recovery = new SoloRecovery(parts, this.current);
    this.migration = new Migration(parts, this.current);
    this.current.entered.listen(() => this.joining.end());
  }

  phase(): Phase {
    const repairing = this.#selfRepair.phase();
    if (repairing !== null) return repairing;
    if (this.readOnly !== null) return this.readOnly.phase();
    if (this.cluster !== null) return { type: 'member' };
    const joining = this.joining.phase();
    if (joining !== null) return joining;
    const { removed, copied, kept } = this.#parts.record.file;
    if (copied !== undefined) {
      const copy = kept?.find(({ folder }) => folder === basename(copied))?.folder ?? null;
      return { type: 'copied', keptIn: copied, copy };
    }
    if (removed === null) return { type: 'alone' };
    return { type: 'removed', ...removed, copy: kept?.at(-1)?.folder ?? null };
  }

  /** This laptop's cluster, even while a repair is still downloading it. */
  get cluster(): Cluster | null {
    return this.current.cluster;
  }

  /**
   * Hides this laptop's vote until a repair is complete, so that a client that sees the vote can use the notes. The
   * vote itself returns slightly earlier, before any recovered text has been saved.
   */
  clusterStatus(): ClusterStatus | null {
    const status = this.cluster?.status() ?? null;
    if (status === null || this.#selfRepair.phase() === null) return status;
    return { ...status, members: status.members.map((line) => (line.self ? { ...line, vote: false } : line)) };
  }

  /** The readable notes of a damaged cluster without other members. */
  get readOnly(): ReadOnlyNotes | null {
    return this.current.readOnly;
  }

  /** The cluster, unless a repair is in progress. */
  get readyCluster(): Cluster | null {
    return this.phase().type === 'member' ? this.cluster : null;
  }

  /** Throws ApiError `not-a-member`, or `damaged` during a repair. */
  requireCluster(): Cluster {
    const cluster = this.readyCluster;
    if (cluster !== null) return cluster;
    if (this.readOnly !== null) throw readOnlyError();
    const { type } = this.phase();
    throw type === 'repairing' ? damagedError() : type === 'rejoining' ? rejoiningError() : noClusterError();
  }

  /** Returns the cluster if its notes may be shown. Throws like `requireCluster`, or with `diverged`. */
  requireNotes(): Cluster {
    const cluster = this.requireCluster();
    cluster.requireSound();
    return cluster;
  }

  /** Returns the cluster if this laptop may manage its members. Throws like `requireCluster`, or with `refused`. */
  requireFullMember(): Cluster {
    const cluster = this.requireCluster();
    if (cluster.isObserver()) throw observerError();
    return cluster;
  }

  requireNoCluster(): void {
    if (this.#selfRepair.phase() !== null) throw damagedError();
    if (this.readOnly !== null) throw readOnlyError();
    if (this.cluster !== null) {
      throw new ApiError('already-a-member', 'This laptop is already in a cluster. Leave it first.');
    }
  }

  /** Runs at startup: finishes any interrupted transition, and opens the cluster in the data directory. */
  async resume(): Promise<void> {
    await discardStaged(this.#parts.directory);
    await this.leaving.finish();
    const { cluster, anew } = this.#parts.record.file;
    if (cluster !== null) await this.repair.open();
    else if (anew !== undefined) await this.#founding.resumeStartAnew(anew);
  }

  async stop(): Promise<void> {
    this.#stranded.stop();
    this.cancelJoin();
    this.#selfRepair.cancel();
    await this.current.transitions.idle();
    this.#selfRepair.cancel(); // a cancelled invite has resumed the repair
    await this.current.stop();
  }

  /** Throws ApiError. */
  readInvite(link: string): InvitationLine {
    const line = this.joining.readInvite(link);
    return this.#rejoinByInvite.targetOf(readInvitation(link)) === null ? line : { ...line, rejoins: true };
  }

  /** Resolves when this laptop is a member. Throws ApiError. */
  async joinByInvite(link: string, name: string | undefined): Promise<void> {
    const invitation = readInvitation(link);
    if (this.#rejoinByInvite.targetOf(invitation) === null) await this.joining.byInvite(link, name);
    else await this.#rejoinByInvite.join(invitation);
  }

  cancelJoin(): void {
    this.joining.cancel();
    this.#rejoinByInvite.cancel();
  }

  /** Creates a cluster with this laptop as its only member. Throws ApiError. */
  create(
    clusterName: string,
    name: string | undefined,
    bootstrap = emptyBootstrap(),
    origin?: NewCluster['origin'],
  ): Promise<void> {
    return this.current.transitions.run(async () => {
      this.requireNoCluster();
      await this.#founding.found({ clusterName, name, bootstrap, origin }, () => {
        if (origin === undefined) this.starting.emit();
        return Promise.resolve(this.joining.end());
      });
    });
  }

  /** Like `create`, but leaves the current cluster once the new one is ready. Returns the archived copy's folder. */
  replace(cluster: NewCluster, departure: Departure): Promise<string> {
    return this.current.transitions.run(() => this.#founding.found(cluster, () => this.leaving.leaveNow(departure)));
  }

  /** Creates a cluster from the readable notes of the damaged one. Returns the folder with the damaged files. Throws ApiError. */
  startAnew(clusterName: string | undefined): Promise<string> {
    return this.current.transitions.run(() => this.#founding.startAnew(clusterName));
  }

  /** Throws ApiError `storage-failed` unless a cluster's files can be written to the disk. */
  requireRoom(): Promise<void> {
    return requireDiskSpace(this.#parts.directory);
  }

  /** Enters the cluster whose members have approved this laptop. */
  async join({ clusterId: id, clusterName: name, configurationIndex, term, epoch, members }: Approval): Promise<void> {
    const { directory, record, diskWait } = this.#parts;
    await diskWait.retry(() => this.leaving.clearAway());
    // The log must exist before `member.json` refers to the cluster, or a restart would treat it as lost.
    await diskWait.retry(() => createEmptyLog(directory, epoch));
    await diskWait.retry(() =>
      record.save({
        cluster: {
          id,
          name,
          introduction: { configurationIndex, term, epoch, atMs: this.#parts.clock.dateMs(), members },
        },
        epoch,
        recovery: undefined,
        removed: null,
        copied: undefined,
        members,
      }),
    );
    await this.current.enter();
  }

  /** Dismisses the notice about a failed join or, if there is none, about a removal or a copied directory. */
  async dismiss(): Promise<void> {
    const { record, events } = this.#parts;
    const { removed, copied } = record.file;
    if (!this.joining.dismissFailure() && (removed !== null || copied !== undefined)) {
      await record.save({ removed: null, copied: undefined });
    }
    await this.migration.dismiss();
    events.updateStatus();
  }
}
