import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { withViewedTexts, type ViewedText } from '../api/notes/viewed-limits.ts';
import { viewedText } from '../api/notes/viewed.ts';
import { messageOf } from '../rpc/errors.ts';
import { fileError } from '../rpc/file-errors.ts';
import { nullIfMissing } from '../storage/errors.ts';
import { makeDirectoryDurably, removeTemporaries, writeFileDurably } from '../storage/files/durable-file.ts';
import { readOptionalJson } from '../storage/files/optional-json.ts';
import { logger } from '../system/logger.ts';
import { SerialQueue } from '../system/serial-queue.ts';
import type { MemberParts } from './current-cluster.ts';
import type { Lifecycle } from './lifecycle.ts';

const viewedContent = z.object({ clusterId: z.string().nullable(), texts: z.array(viewedText) });
type ViewedContent = z.infer<typeof viewedContent>;

/**
 * Stores the text that the app last showed of each note. It is erased when the note is deleted permanently or the laptop leaves its
 * cluster, even if no window is open. Chromium's own storage would keep deleted values until it happens to compact its database.
 */
export class ViewedFile {
  readonly #parts: Pick<MemberParts, 'directory' | 'record'>;
  readonly #lifecycle: Pick<Lifecycle, 'cluster'>;
  readonly #folder: string;
  readonly #path: string;
  readonly #queue = new SerialQueue();
  readonly #subscriptions: readonly (() => void)[];
  #stored: ViewedContent | null = null;

  constructor(
    parts: Pick<MemberParts, 'directory' | 'record' | 'events'>,
    lifecycle: Pick<Lifecycle, 'cluster' | 'current'>,
  ) {
    this.#parts = parts;
    this.#lifecycle = lifecycle;
    this.#folder = join(parts.directory.path, 'viewed');
    this.#path = join(this.#folder, 'texts.json');
    // Leaving a cluster also emits `binChanged`.
    this.#subscriptions = [
      parts.events.binChanged.listen(() => void this.#erase()),
      lifecycle.current.entered.listen(() => void this.#erase()),
    ];
  }

  /** Throws ApiError. */
  read(): Promise<readonly ViewedText[]> {
    return this.#queue
      .run(async () => this.#remaining(await this.#load()))
      .catch((error: unknown) => {
        throw fileError(error, 'file-unreadable');
      });
  }

  /** Throws ApiError. */
  write(added: readonly ViewedText[]): Promise<void> {
    return this.#queue
      .run(() => this.#update(added))
      .catch((error: unknown) => {
        throw fileError(error, 'file-unwritable');
      });
  }

  /** Erases the text of notes that are gone. A failure is retried at the next write, bin change, shutdown or startup. */
  async #erase(): Promise<void> {
    // Headless members never have the folder.
    if (this.#stored === null && !existsSync(this.#folder)) return;
    await this.write([]).catch((error: unknown) => {
      logger.error(`the viewed text of deleted notes may still be on this disk: ${messageOf(error)}`);
    });
  }

  /** Call this before the cluster stops, because the last change of the bin may not have been reported yet. */
  close(): Promise<void> {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    return this.#erase();
  }

  async #update(added: readonly ViewedText[]): Promise<void> {
    const stored = await this.#load();
    const clusterId = this.#clusterId;
    const texts = withViewedTexts(this.#remaining(stored), this.#remaining({ clusterId, texts: [...added] }));
    if (added.length === 0 && texts.length === stored.texts.length) return;
    const { files } = this.#parts.directory;
    if (stored.texts.length === 0) await makeDirectoryDurably(this.#folder, files);
    await writeFileDurably(this.#path, Buffer.from(JSON.stringify({ clusterId, texts })), files);
    this.#stored = { clusterId, texts };
  }

  async #load(): Promise<ViewedContent> {
    if (this.#stored !== null) return this.#stored;
    const { files } = this.#parts.directory;
    await removeTemporaries(this.#folder, '', files).catch(nullIfMissing);
    const content = await readOptionalJson(this.#path, viewedContent, files);
    // Delete a corrupt file outright, since individual notes cannot be erased from it.
    if (content === null) await files.remove(this.#path).catch(nullIfMissing);
    return (this.#stored = content ?? { clusterId: null, texts: [] });
  }

  #remaining({ clusterId, texts }: ViewedContent): ViewedText[] {
    if (clusterId === null || clusterId !== this.#clusterId) return [];
    const notes = this.#lifecycle.cluster?.parts.notes;
    return texts.filter(({ note }) => notes?.isDeleted(note) !== true || notes.inBin(note) !== null);
  }

  get #clusterId(): string | null {
    return this.#parts.record.file.cluster?.id ?? null;
  }
}
