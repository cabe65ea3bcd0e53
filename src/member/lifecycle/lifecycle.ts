import type { ClusterStatus, InvitationLine, Phase } from '../../api/contract.ts';
import { archiveCluster, hasClusterFiles } from '../../storage/archive.ts';
import type { MemberFile } from '../../storage/types.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { ApiError, damagedError, noClusterError, observerError, readOnlyError, rejoiningError } from '../errors.ts';
import { readInvitation } from './joining/join-by-invite.ts';
import type { Approval } from './joining/join-by-request.ts';
import { Joining, type ClusterEntry } from './joining/joining.ts';
import { bootstrapFromBackup, type ReadOnlyNotes } from './repair/read-only-notes.ts';
import { SelfRepair } from './repair/self-repair.ts';
import { requireName } from '../shared/names.ts';
import { createEmptyLog, emptyBootstrap, type ClusterBootstrap } from './cluster-bootstrap.ts';
import { OpenOrRepair } from './open-or-repair.ts';
import { CurrentCluster, type ClusterPolicies, type MemberParts } from './current-cluster.ts';
import { Leaving } from './leaving.ts';
import { RecoverAlone } from './recover-alone.ts';
import { RejoinByInvite } from './rejoin-by-invite.ts';

/** The way of this laptop into a cluster, and out of it. Creates clusters, and enters them after an approval. */
export class Lifecycle implements ClusterEntry {
  readonly current: CurrentCluster;
  readonly joining: Joining;
  readonly leaving: Leaving;
  readonly repair: OpenOrRepair;
  readonly recovery: RecoverAlone;
  readonly #parts: MemberParts;
  readonly #selfRepair: SelfRepair;
  readonly #rejoinByInvite: RejoinByInvite;

  constructor(parts: MemberParts, policies: ClusterPolicies) {
    this.#parts = parts;
    this.current = new CurrentCluster(parts, policies);
    this.#selfRepair = new SelfRepair(parts);
    this.joining = new Joining({ ...parts, entry: this, transitions: this.current.transitions });
    this.leaving = new Leaving(parts, this.current, this.#selfRepair);
    this.repair = new OpenOrRepair(parts, this.current, this.#selfRepair, this.leaving);
    this.#rejoinByInvite = new RejoinByInvite(parts, this.current, this.#selfRepair, this.repair);
    this.recovery = new RecoverAlone(parts, this.current);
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
    if (copied !== undefined) return { type: 'copied', keptIn: copied };
    if (removed === null) return { type: 'alone' };
    return { type: 'removed', ...removed, copy: kept?.at(-1)?.folder ?? null };
  }

  /** The cluster of this laptop, even while it is still receiving data for a repair. */
  get cluster(): Cluster | null {
    return this.current.cluster;
  }

  /**
   * A repair ends a moment after the vote is back, when the texts that only this laptop has are saved. The status shows the
   * vote only then, so that a client that sees it can use the notes.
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

  /** Returns the cluster if its notes may be shown. Throws the errors of `requireCluster`, and `diverged`. */
  requireNotes(): Cluster {
    const cluster = this.requireCluster();
    cluster.requireSound();
    return cluster;
  }

  /** Returns the cluster, if this laptop may decide about its members. Throws the errors of `requireCluster`, and `refused`. */
  requireFullMember(): Cluster {
    const cluster = this.requireCluster();
    if (cluster.isObserver()) throw observerError();
    return cluster;
  }

  requireNoCluster(): void {
    if (this.#selfRepair.phase() !== null) throw damagedError();
    if (this.readOnly !== null) throw readOnlyError();
    if (this.cluster !== null) {
      throw new ApiError('already-a-member', 'This laptop is in a cluster already. Leave it first.');
    }
  }

  /** Continues after a start: finishes interrupted changes, and opens the cluster in the data directory. */
  async resume(): Promise<void> {
    await this.leaving.finish();
    const { cluster, anew } = this.#parts.record.file;
    if (cluster !== null) await this.repair.open();
    else if (anew !== undefined) await this.#resumeStartAnew(anew);
  }

  async stop(): Promise<void> {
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
  create(clusterName: string, name: string | undefined, bootstrap = emptyBootstrap()): Promise<void> {
    return this.current.transitions.run(async () => {
      this.requireNoCluster();
      requireName(clusterName);
      if (name !== undefined) requireName(name);
      this.joining.end();
      await this.#create(clusterName, name, bootstrap);
    });
  }

  async #create(clusterName: string, name: string | undefined, bootstrap: ClusterBootstrap): Promise<void> {
    const { directory, record, network } = this.#parts;
    await this.#archiveUnfinished();
    await bootstrap(directory, network.self);
    await record.save({
      ...(name === undefined ? {} : { name }),
      cluster: { id: this.#parts.random.bytes(16).toString('hex'), name: clusterName, introduction: null },
      epoch: 0,
      recovery: undefined,
      removed: null,
      copied: undefined,
      members: [{ member: network.self, name: record.file.name, addresses: [] }],
      anew: undefined,
    });
    const cluster = await this.current.enter();
    await cluster.run({ type: 'name-cluster', name: clusterName }, 'The name of the cluster', 10_000);
  }

  /** Enters the cluster whose members have approved this laptop. */
  async join({ clusterId: id, clusterName: name, configurationIndex, term, epoch, members }: Approval): Promise<void> {
    const { directory, record } = this.#parts;
    await this.#archiveUnfinished();
    // The log must exist before `member.json` names the cluster. Otherwise the next start would treat it as lost.
    await createEmptyLog(directory, epoch);
    await record.save({
      cluster: { id, name, introduction: { configurationIndex, term, epoch, members } },
      epoch,
      recovery: undefined,
      removed: null,
      copied: undefined,
      members,
    });
    await this.current.enter();
  }

  /** A crash before `member.json` was written leaves the files of an unfinished entry. */
  async #archiveUnfinished(): Promise<void> {
    const { directory } = this.#parts;
    if (await hasClusterFiles(directory)) await archiveCluster(directory, 'unfinished', this.#parts.clock.dateMs());
  }

  /**
   * Creates a new cluster from the readable notes of the damaged one. Returns the folder with the damaged files.
   *
   * @throws ApiError `refused`, if this laptop is not read-only
   */
  startAnew(clusterName: string | undefined): Promise<string> {
    return this.current.transitions.run(async () => {
      const { directory, record } = this.#parts;
      if (this.readOnly === null) throw new ApiError('refused', 'The cluster of this laptop is not damaged.');
      if (clusterName !== undefined) requireName(clusterName);
      const backup = await this.readOnly.backUp(directory, this.#parts.clock.dateMs());
      const anew = { ...backup, clusterName: clusterName ?? backup.clusterName };
      // A crash before this line leaves the laptop read-only. After it, the next start continues with the backup.
      await record.save({ cluster: null, removed: null, members: undefined, anew });
      this.current.readOnly = null;
      await this.#createFromBackup(anew);
      return anew.keptIn;
    });
  }

  async #resumeStartAnew(anew: NonNullable<MemberFile['anew']>): Promise<void> {
    try {
      await this.#createFromBackup(anew);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      // The backup is gone or unreadable, so this laptop starts without a cluster.
      console.error(`raftpad: ${error.message} The damaged files are in ${anew.keptIn}.`);
      await this.#parts.record.save({ anew: undefined });
    }
  }

  async #createFromBackup(anew: NonNullable<MemberFile['anew']>): Promise<void> {
    await this.#create(anew.clusterName, undefined, await bootstrapFromBackup(this.#parts.directory, anew));
  }

  /** Clears the notice of a failed attempt to join, or else that of a removal or a copied directory. */
  async dismiss(): Promise<void> {
    const { record, events } = this.#parts;
    const { removed, copied } = record.file;
    if (!this.joining.dismissFailure() && (removed !== null || copied !== undefined)) {
      await record.save({ removed: null, copied: undefined });
    }
    events.updateStatus();
  }
}
