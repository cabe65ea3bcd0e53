import { join } from 'node:path';
import { unsentInNotes, type UnsentInNote, type UnsentResults } from '../api/notes/unsent.ts';
import { ApiError, messageOf } from '../rpc/errors.ts';
import { fileError } from '../rpc/file-errors.ts';
import { writeFileDurably } from '../storage/files/durable-file.ts';
import { readOptionalJson } from '../storage/files/optional-json.ts';
import type { MemberParts } from './current-cluster.ts';
import { SerialQueue } from '../system/serial-queue.ts';

const maxBytes = 8 * 1024 * 1024;

/**
 * Stores the window's unsent text. The file lives in `outbox/`, so it is archived and deleted along with its cluster.
 * The window's own storage would outlive the cluster, and takes seconds to reach the disk.
 */
export class UnsentFile {
  readonly #parts: Pick<MemberParts, 'directory' | 'record'>;
  readonly #path: string;
  readonly #writes = new SerialQueue();
  #revision = 0;

  constructor(parts: Pick<MemberParts, 'directory' | 'record'>) {
    this.#parts = parts;
    this.#path = join(parts.directory.outboxPath, 'unsent.json');
  }

  /** Grows with every write. */
  get revision(): number {
    return this.#revision;
  }

  /** Throws ApiError `file-unreadable`. */
  async read(): Promise<UnsentResults['unsent.read']> {
    // The previous page may have started a write just before unloading.
    await this.#writes.idle();
    const clusterId = this.#clusterId;
    try {
      const notes = await readOptionalJson(this.#path, unsentInNotes, this.#parts.directory.files);
      return { clusterId, notes: notes ?? [] };
    } catch (error) {
      throw fileError(error, 'file-unreadable');
    }
  }

  /** Throws ApiError. */
  write(clusterId: string, notes: readonly UnsentInNote[]): Promise<void> {
    const bytes = Buffer.from(JSON.stringify(notes));
    return this.#writes.run(async () => {
      if (clusterId !== this.#clusterId)
        throw new ApiError('not-a-member', 'This laptop is not in that cluster. Nothing was changed.');
      if (bytes.length > maxBytes)
        throw new ApiError('too-large', 'Unsent text is limited to 8 MiB. Nothing was changed. Send or discard some.');
      await writeFileDurably(this.#path, bytes, this.#parts.directory.files).catch((error: unknown) => {
        throw new ApiError('file-unwritable', `The unsent text was not saved: ${messageOf(error)}`);
      });
      this.#revision += 1;
    });
  }

  get #clusterId(): string | null {
    return this.#parts.record.file.cluster?.id ?? null;
  }
}
