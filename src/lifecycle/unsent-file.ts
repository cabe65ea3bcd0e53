import { basename, join } from 'node:path';
import { joinUnsentText } from '../api/notes/unsent-text.ts';
import { unsentInNotes, type UnsentInNote, type UnsentResults } from '../api/notes/unsent.ts';
import { ApiError, messageOf } from '../rpc/errors.ts';
import { fileError } from '../rpc/file-errors.ts';
import { exists } from '../storage/archive.ts';
import type { DataDirectory } from '../storage/data-directory.ts';
import { removeTemporaries, writeFileDurably } from '../storage/files/durable-file.ts';
import { readOptionalJson } from '../storage/files/optional-json.ts';
import type { RecoveredTextRecord } from '../storage/recovered-text-store.ts';
import { recoveredTextIdOf } from '../notebook/editing/rejected-texts.ts';
import type { MemberParts } from './current-cluster.ts';
import { SerialQueue } from '../system/serial-queue.ts';

const maxBytes = 8 * 1024 * 1024;

/**
 * Stores the window's unsent text. The file stays through a repair or a rejoin, and is archived along with its cluster.
 * The window's own storage would outlive the cluster, and takes seconds to reach the disk.
 */
export class UnsentFile {
  readonly #parts: Pick<MemberParts, 'directory' | 'record'>;
  readonly #path: string;
  readonly #writes = new SerialQueue();
  #revision = 0;

  constructor(parts: Pick<MemberParts, 'directory' | 'record'>) {
    this.#parts = parts;
    this.#path = parts.directory.unsentPath;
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

/** Call this at startup. Up to release 0.10, the file was in `outbox/`, which a rejoin sets aside. */
export async function prepareUnsentFile({ path, outboxPath, unsentPath, files }: DataDirectory): Promise<void> {
  await removeTemporaries(path, basename(unsentPath), files);
  const earlier = join(outboxPath, basename(unsentPath));
  if (!(await exists(earlier, files))) return;
  // A power cut may have left both names, and then the new one has been written since.
  await ((await exists(unsentPath, files)) ? files.remove(earlier) : files.rename(earlier, unsentPath));
  for (const folder of [path, outboxPath]) await files.syncDirectory(folder);
}

/** Reads the unsent text in the folder of an archived cluster, from any release. */
export async function archivedUnsent(keptIn: string, { unsentPath, files }: DataDirectory): Promise<UnsentInNote[]> {
  const read = (folder: string) => readOptionalJson(join(folder, basename(unsentPath)), unsentInNotes, files);
  return (await read(keptIn)) ?? (await read(join(keptIn, 'outbox'))) ?? [];
}

/** Unsent comments and titles cannot be put back into their fields without their notes. */
export function asRecoveredTexts(
  notes: readonly UnsentInNote[],
  origin: Pick<RecoveredTextRecord, 'clusterName' | 'atMs'>,
): RecoveredTextRecord[] {
  return notes.flatMap((unsent) => {
    const { note, knownTitle: title } = unsent;
    const text = joinUnsentText(unsent);
    return text.trim() === ''
      ? []
      : { id: recoveredTextIdOf(note, text), note, title, text, isWhole: false, ...origin };
  });
}
