import { join } from 'node:path';
import { z } from 'zod';
import { logger } from '../system/logger.ts';
import { crc32c } from './files/crc32c.ts';
import { makeDirectoryDurably, removeTemporaries, writeFileDurably } from './files/durable-file.ts';
import { errorCode, isIoError } from './errors.ts';
import { nodeFiles, readWholeFile, type FileLayer } from './files/file-layer.ts';

/**
 * Recovered text that exists only on this laptop, outside the cluster's notes. The user decides whether to add or
 * discard it.
 */
export interface RecoveredTextRecord {
  /** 32 hexadecimal digits. A note created from this text gets the same ID. */
  readonly id: string;
  /** The original note. */
  readonly note: string;
  readonly title: string;
  readonly text: string;
  /** True for the whole text of the note, false for only the text typed on this laptop. */
  readonly isWhole: boolean;
  readonly clusterName: string;
  /** Unix time in milliseconds at which the text was found. */
  readonly atMs: number;
  /** The names of the removed laptops that wrote the text. If set, other members have a copy too. */
  readonly removed?: readonly string[] | undefined;
  /** The name of whoever has erased the note. It is stored, so that the text stays hidden outside that cluster too. */
  readonly erasedBy?: string | undefined;
}

export type RecoveredTextSummary = Omit<RecoveredTextRecord, 'text'> & {
  readonly length: number;
  /** The beginning of the text. */
  readonly excerpt: string;
};

const excerptLength = 400;

/**
 * The recovered texts in `found/` of a data directory, one file per text. Files are written atomically. Unreadable files
 * are ignored and kept.
 */
export class RecoveredTextStore {
  readonly #path: string;
  readonly #files: FileLayer;
  readonly #summaries = new Map<string, RecoveredTextSummary>();
  #revision = 0;

  static async open(path: string, files: FileLayer = nodeFiles): Promise<RecoveredTextStore> {
    const recovered = new RecoveredTextStore(path, files);
    for (const name of await recovered.#names()) {
      const id = /^([0-9a-f]{32})\.json$/.exec(name)?.[1];
      if (id === undefined) continue;
      try {
        recovered.#addSummary(await recovered.#readFile(id));
      } catch (error) {
        if (isIoError(error)) throw error;
        logger.error(`${join(path, name)} cannot be read: ${String(error)}`);
      }
    }
    return recovered;
  }

  private constructor(path: string, files: FileLayer) {
    this.#path = path;
    this.#files = files;
  }

  get size(): number {
    return this.#summaries.size;
  }

  /** Rises with every change. */
  get revision(): number {
    return this.#revision;
  }

  has(id: string): boolean {
    return this.#summaries.has(id);
  }

  /** Returns a summary of each text, sorted by title. */
  lines(): RecoveredTextSummary[] {
    return [...this.#summaries.values()].sort((a, b) => a.title.localeCompare(b.title) || a.id.localeCompare(b.id));
  }

  /** Returns null if the ID is unknown. */
  async read(id: string): Promise<RecoveredTextRecord | null> {
    return this.#summaries.has(id) ? await this.#readFile(id) : null;
  }

  /** Stores or replaces a text durably. There is no limit, because this may be the only copy. */
  async put(recovered: RecoveredTextRecord): Promise<void> {
    await makeDirectoryDurably(this.#path, this.#files);
    const body = JSON.stringify(recoveredTextSchema.parse(recovered));
    const bytes = Buffer.from(JSON.stringify({ checksum: crc32c(Buffer.from(body)), body }));
    await writeFileDurably(this.#pathOf(recovered.id), bytes, this.#files);
    this.#addSummary(recovered);
    this.#revision += 1;
  }

  async remove(id: string): Promise<void> {
    if (!this.#summaries.delete(id)) return;
    this.#revision += 1;
    await this.#files.remove(this.#pathOf(id));
    await this.#files.syncDirectory(this.#path);
  }

  async #names(): Promise<string[]> {
    try {
      await removeTemporaries(this.#path, '', this.#files);
      return await this.#files.list(this.#path);
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return [];
      throw error;
    }
  }

  async #readFile(id: string): Promise<RecoveredTextRecord> {
    const text = Buffer.from(await readWholeFile(this.#pathOf(id), this.#files)).toString('utf8');
    const { checksum, body } = z.object({ checksum: z.number(), body: z.string() }).parse(JSON.parse(text));
    if (crc32c(Buffer.from(body)) !== checksum) throw new Error('the checksum is wrong');
    return recoveredTextSchema.parse(JSON.parse(body));
  }

  #addSummary({ text, ...record }: RecoveredTextRecord): void {
    const excerpt = text.slice(0, excerptLength);
    this.#summaries.set(record.id, { ...record, length: text.length, excerpt });
  }

  #pathOf(id: string): string {
    return join(this.#path, `${id}.json`);
  }
}

export const recoveredTextSchema = z.strictObject({
  id: z.string().regex(/^[0-9a-f]{32}$/),
  note: z.string(),
  title: z.string(),
  text: z.string(),
  isWhole: z.boolean(),
  clusterName: z.string(),
  atMs: z.int(),
  removed: z.array(z.string()).readonly().optional(),
  erasedBy: z.string().optional(),
});
