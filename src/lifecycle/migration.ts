import { join } from 'node:path';
import type { MemberId } from '../raft/types.ts';
import { parseArchiveFolderName } from '../storage/archive.ts';
import { logger } from '../system/logger.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { messageOf } from '../rpc/errors.ts';
import { ClusterFile, migrationFile } from './cluster-file.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';
import { mergeAbandonedEpoch } from './rejoin/merge-abandoned-epoch.ts';
import { waitUntil } from './rejoin/wait-until.ts';

/**
 * Completes the move to a new laptop. A copied data directory joins its cluster as a new member, with the usual approval. It then
 * counts the previous laptop as the user's own, merges the work that it had not sent, and offers to remove it.
 */
export class Migration {
  readonly #parts: MemberParts;
  readonly #file: ClusterFile<{ readonly previousLaptop: MemberId; readonly isMerged: boolean }>;
  #offer: { readonly cluster: Cluster; readonly previousLaptop: MemberId } | null = null;

  constructor(parts: MemberParts, current: CurrentCluster) {
    this.#parts = parts;
    this.#file = new ClusterFile(parts, migrationFile);
    current.entered.listen((cluster) => {
      this.#complete(cluster).catch((error: unknown) => {
        if (cluster.parts.events.isOver) return;
        logger.error(
          `the previous laptop's unsent work stays in its archived copy until the next start: ${messageOf(error)}`,
        );
      });
    });
  }

  /** The old laptop that we are offering to remove, or null. */
  get previousLaptop(): MemberId | null {
    if (this.#offer === null) return null;
    const { cluster, previousLaptop } = this.#offer;
    return !cluster.parts.events.isOver && cluster.members().includes(previousLaptop) ? previousLaptop : null;
  }

  /** Keeps the previous laptop in the cluster, and ends the offer. */
  async dismiss(): Promise<void> {
    if (this.#offer !== null) await this.#file.save(this.#offer.cluster.id, null);
    this.#offer = null;
  }

  /** Whether the folder in `left/` has unsent work of the previous laptop that is still to be merged. */
  async awaitsMerge(folder: string, cluster: Cluster): Promise<boolean> {
    return isCopiedFrom(folder, cluster) && (await this.#file.read(cluster.id))?.isMerged === false;
  }

  async #complete(cluster: Cluster): Promise<void> {
    const { directory, record, events } = this.#parts;
    const copy = record.file.kept?.findLast(({ folder }) => isCopiedFrom(folder, cluster));
    const saved = copy && (await this.#file.read(cluster.id));
    if (!copy || !saved) return;
    const { own } = cluster.parts;
    if (!own.isAnswered(saved.previousLaptop)) await own.answer(saved.previousLaptop, true);
    if (!saved.isMerged) {
      await waitUntil(cluster.parts, () => record.file.repair === undefined && cluster.hasFinalRole());
      const folder = join(directory.leftPath, copy.folder);
      // This laptop is a new member, so the removals recorded in the copy are not carried over.
      if ((await mergeAbandonedEpoch(this.#parts, cluster, folder, { needsApproval: true })) === null) return;
      // The log rejects lines from a removed laptop, so only offer the removal once they are committed.
      await waitUntil(cluster.parts, () => cluster.parts.documents.waitingNotes().length === 0);
      await this.#file.save(cluster.id, { ...saved, isMerged: true });
      events.archiveMerged.emit();
    }
    if (!cluster.isObserver()) this.#offer = { cluster, previousLaptop: saved.previousLaptop };
    events.updateStatus();
  }
}

function isCopiedFrom(folder: string, cluster: Cluster): boolean {
  const { clusterId, copiedAtMs } = parseArchiveFolderName(folder);
  return copiedAtMs !== null && clusterId === cluster.id;
}
