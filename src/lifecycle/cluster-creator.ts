import { clusterPaths, moveToArchive, unusedDamagedPath } from '../storage/archive.ts';
import type { MemberFile } from '../storage/types.ts';
import { isIoError } from '../storage/errors.ts';
import { logger } from '../system/logger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { nothingChangedError } from '../replica/disk/disk-trial.ts';
import { ApiError, messageOf } from '../rpc/errors.ts';
import { requireName } from '../rpc/names.ts';
import type { ClusterBootstrap } from './cluster-bootstrap.ts';
import { newClusterId, type ClusterOrigin } from './cluster-id.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';
import type { LeaveCoordinator } from './leave-coordinator.ts';
import { saveUnsentInput } from './recovered-text/save-recovered-texts.ts';
import { bootstrapFromBackup } from './repair/read-only-notes.ts';
import { adoptStaged, discardStaged, stageCluster } from './staged-cluster.ts';

export interface NewCluster {
  readonly clusterName: string;
  /** A new name for this laptop. */
  readonly name: string | undefined;
  readonly bootstrap: ClusterBootstrap;
  /** The backup that is being restored, if any. */
  readonly origin?: ClusterOrigin | undefined;
}

type Anew = NonNullable<MemberFile['anew']>;

const namingTimeoutMs = 10_000;

/** Creates clusters with this laptop as their only member. Call the methods within `CurrentCluster.transitions`. */
export class ClusterCreator {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  readonly #leaving: Pick<LeaveCoordinator, 'clearAway'>;

  constructor(parts: MemberParts, current: CurrentCluster, leaving: Pick<LeaveCoordinator, 'clearAway'>) {
    this.#parts = parts;
    this.#current = current;
    this.#leaving = leaving;
  }

  /**
   * Writes the new cluster's files, abandons this laptop's previous state, and then enters the new cluster.
   *
   * @param giveUp the destructive step, whose result is returned
   * @throws ApiError
   */
  async found<T>(wanted: NewCluster, giveUp: () => Promise<T>): Promise<T> {
    const { directory, network } = this.#parts;
    const { clusterName, name, bootstrap } = wanted;
    requireName(clusterName);
    if (name !== undefined) requireName(name);
    try {
      await stageCluster(directory, network.self, bootstrap);
      const result = await giveUp();
      const cluster = await this.#enterStaged(wanted);
      await cluster.run({ type: 'name-cluster', name: clusterName }, 'The name of the cluster', namingTimeoutMs);
      return result;
    } finally {
      await discardStaged(directory);
    }
  }

  /**
   * Returns the folder that the corrupt files were moved to. Throws ApiError, including `refused` if this laptop is not
   * read-only.
   */
  async startAnew(clusterName: string | undefined): Promise<string> {
    const { directory, record, clock } = this.#parts;
    const { readOnly } = this.#current;
    if (readOnly === null) throw new ApiError('refused', "This laptop's cluster is not damaged.");
    const keptIn = await unusedDamagedPath(directory, clock.dateMs());
    const anew = { keptIn, clusterName: clusterName ?? readOnly.phase().clusterName };
    const backup = { isNeeded: false };
    try {
      await readOnly.backUp(directory, keptIn);
      await this.#foundAnew(anew, async () => {
        // A write that fails may still have reached the disk.
        backup.isNeeded = true;
        // A crash before this write leaves the laptop read-only. After it, a restart resumes from the backup.
        await record.save({ cluster: null, removed: null, members: undefined, anew });
        this.#current.readOnly = null;
      });
      return keptIn;
    } catch (error) {
      if (this.#current.readOnly === null) throw record.file.anew === undefined ? error : this.#halt(error);
      if (!backup.isNeeded) await directory.files.removeTree(keptIn).catch(() => undefined); // report the first error
      throw nothingChangedError(error);
    }
  }

  /** Continues `startAnew` after a crash. */
  async resumeStartAnew(anew: Anew): Promise<void> {
    const { directory, record } = this.#parts;
    try {
      await this.#foundAnew(anew, () => Promise.resolve());
    } catch (error) {
      if (!(error instanceof ApiError) || error.code === 'storage-failed' || isIoError(error.cause)) throw error;
      // The backup is gone or damaged, so this laptop starts without a cluster.
      await moveToArchive(directory, clusterPaths(directory), anew.keptIn);
      await saveUnsentInput(this.#parts, anew.keptIn, anew.clusterName);
      logger.error(`${error.message} The damaged files are in ${anew.keptIn}.`);
      await record.save({ anew: undefined });
    }
  }

  async #foundAnew(anew: Anew, decide: () => Promise<void>): Promise<void> {
    const { directory } = this.#parts;
    const bootstrap = await bootstrapFromBackup(anew, directory);
    await this.found({ clusterName: anew.clusterName, name: undefined, bootstrap }, async () => {
      await decide();
      await moveToArchive(directory, clusterPaths(directory), anew.keptIn);
      await saveUnsentInput(this.#parts, anew.keptIn, anew.clusterName);
    });
  }

  async #enterStaged({ clusterName, name, origin }: NewCluster): Promise<Cluster> {
    const { directory, record, network, random } = this.#parts;
    try {
      await this.#leaving.clearAway();
      await adoptStaged(directory);
      await record.save({
        ...(name === undefined ? {} : { name }),
        cluster: { id: newClusterId(random, origin), name: clusterName, introduction: null },
        epoch: 0,
        recovery: undefined,
        removed: null,
        copied: undefined,
        members: [{ member: network.self, name: record.file.name, addresses: [] }],
        anew: undefined,
      });
    } catch (error) {
      const kept =
        'This laptop is no longer in a cluster, but has an archived copy of each one that it has left. Try again.';
      throw new ApiError('storage-failed', `The new cluster could not start: ${messageOf(error)}. ${kept}`);
    }
    return await this.#current.enter().catch((error: unknown) => {
      throw this.#halt(error);
    });
  }

  /** Halts the member. The new cluster is already recorded in `member.json`, so a restart will finish creating it. */
  #halt(error: unknown): ApiError {
    const message = `The new cluster could not start: ${messageOf(error)}. Its notes are safe, and Raftpad will try again at the next startup.`;
    const failure = new ApiError('storage-failed', message);
    this.#parts.events.halt(failure);
    return failure;
  }
}
