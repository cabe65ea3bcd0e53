import { basename, join } from 'node:path';
import { messageOf } from '../../rpc/errors.ts';
import { listArchiveFolders, parseArchiveFolderName } from '../../storage/archive.ts';
import { readMemberFile } from '../../storage/identity/member-file.ts';
import type { Timer } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import type { MemberParts } from '../current-cluster.ts';
import type { Lifecycle } from '../lifecycle.ts';
import { isInUse } from './archived-copy-deletion.ts';
import type { ArchivedCopies } from './archived-copies.ts';

const retryMs = 60_000;

/**
 * Keeps erased notes out of `left/`. It deletes the archives that a rejoin has merged completely, and removes the
 * current group's erased notes from its other archives.
 */
export class ArchiveCleaner {
  readonly #parts: Pick<MemberParts, 'clock' | 'directory' | 'events' | 'record'>;
  readonly #lifecycle: Pick<Lifecycle, 'cluster' | 'current' | 'migration'>;
  readonly #copies: ArchivedCopies;
  readonly #queue = new SerialQueue();
  #isQueued = false;
  #isStopped = false;
  #retry: Timer | null = null;

  constructor(
    parts: Pick<MemberParts, 'clock' | 'directory' | 'events' | 'record'>,
    lifecycle: Pick<Lifecycle, 'cluster' | 'current' | 'migration'>,
    copies: ArchivedCopies,
  ) {
    this.#parts = parts;
    this.#lifecycle = lifecycle;
    this.#copies = copies;
    for (const event of [parts.events.binChanged, parts.events.archiveMerged]) event.listen(() => this.#schedule());
    lifecycle.current.entered.listen(() => this.#schedule());
  }

  /** Resolves once all file operations have finished. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#retry?.cancel();
    return this.#queue.idle();
  }

  #schedule(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    void this.#queue.run(async () => {
      this.#isQueued = false;
      this.#retry?.cancel();
      await this.#orRetry(() => this.#cleanAll());
    });
  }

  async #cleanAll(): Promise<void> {
    const { directory, record } = this.#parts;
    for (const { folder, isRedundant } of record.file.kept ?? [])
      if (isRedundant === true) await this.#orRetry(() => this.#copies.deleteFolder(folder));
    const { cluster, migration } = this.#lifecycle;
    const purged = cluster?.parts.notes.purgedNotes() ?? [];
    if (cluster === null || purged.length === 0) return;
    for (const path of await listArchiveFolders(directory))
      await this.#orRetry(async () => {
        const folder = basename(path);
        if ((await this.#clusterIdOf(path)) !== cluster.id) return;
        // A merge keeps the changes that the eraser had not seen, so it needs the whole note.
        if (isInUse(record.file, folder) || (await migration.awaitsMerge(folder, cluster))) return;
        await this.#copies.erase(folder, purged);
      });
  }

  /** Up to 0.6, the name of a copied directory did not contain its cluster's ID. */
  async #clusterIdOf(path: string): Promise<string | undefined> {
    const { files, memberFilePath } = this.#parts.directory;
    const { clusterId } = parseArchiveFolderName(basename(path));
    if (clusterId !== '') return clusterId;
    return (await readMemberFile(join(path, basename(memberFilePath)), files))?.cluster?.id;
  }

  async #orRetry(step: () => Promise<unknown>): Promise<void> {
    if (this.#isStopped) return;
    await step().catch((error: unknown) => {
      logger.warn(`cleaning up an archived copy will be retried: ${messageOf(error)}`);
      this.#retry?.cancel();
      if (!this.#isStopped) this.#retry = this.#parts.clock.after(retryMs, () => this.#schedule()).unref();
    });
  }
}
