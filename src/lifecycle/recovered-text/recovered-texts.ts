import { join } from 'node:path';
import { attachmentsIn, typeOfAttachment } from '../../api/attachments/attachments.ts';
import type { FoundTextLine } from '../../api/contract.ts';
import { limits } from '../../notes/types.ts';
import { surrogateSafeLength } from '../../notes/text/unicode.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import type { RecoveredTextRecord, RecoveredTextStore } from '../../storage/recovered-text-store.ts';
import type { Clock } from '../../system/clock.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { AttachmentStore } from '../../notebook/attachments/attachment-store.ts';
import { identifyAs } from '../../notebook/attachments/identify-image.ts';
import { ApiError } from '../../replica/errors.ts';
import type { MemberEvents } from '../../replica/shared/member-events.ts';
import { committedIndex } from '../../replica/raft/proposals.ts';
import type { TimeLimit } from '../../replica/shared/time-limits.ts';

export interface RecoveredTextsOptions {
  readonly clock: Clock;
  readonly texts: RecoveredTextStore;
  readonly directory: Pick<DataDirectory, 'recoveredTextsPath' | 'files'>;
  readonly events: MemberEvents;
  readonly lifecycle: { requireNotes(): Cluster };
}

/** Recovered text, which only exists on this laptop. The user decides whether to add each item to the notes. */
export class RecoveredTexts {
  readonly #options: RecoveredTextsOptions;
  readonly #adding = new Map<string, Promise<string>>();

  constructor(options: RecoveredTextsOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#options.texts.size;
  }

  list(): FoundTextLine[] {
    return this.#options.texts.lines();
  }

  async read(id: string): Promise<string> {
    return (await this.#recovered(id)).text;
  }

  /** Creates a note from recovered text. It reuses the text's ID, so retrying after a crash creates no duplicate. */
  add(id: string, title: string | null, limit: TimeLimit): Promise<string> {
    const adding = this.#adding.get(id) ?? this.#add(id, title, limit).finally(() => this.#adding.delete(id));
    this.#adding.set(id, adding);
    return adding;
  }

  async discard(id: string): Promise<void> {
    await this.#recovered(id);
    await this.#remove(id);
  }

  async #add(id: string, title: string | null, limit: TimeLimit): Promise<string> {
    const { text, title: own } = await this.#recovered(id);
    const cluster = this.#options.lifecycle.requireNotes();
    const images = new AttachmentStore(this.#attachmentsPath, this.#options.directory.files, this.#options.clock);
    await copyAttachments(text, images, cluster.parts.attachmentStore);
    const chosen = title ?? own;
    const fitting = chosen.slice(0, surrogateSafeLength(chosen, Math.min(limits.titleLength, chosen.length)));
    const create = { type: 'create-note', note: id, title: fitting, atMs: this.#options.clock.dateMs() } as const;
    const created = await cluster.run(create, 'A note', limit);
    const isThere = created.outcome.type === 'no-effect' && created.outcome.reason === 'note-exists';
    if (!isThere) committedIndex(created);
    const { documents } = cluster.parts;
    // An earlier attempt may have left the note empty, and someone may have typed in it since.
    const isMissing = !documents.use(id).text.toString().includes(text);
    await documents.edit(id, [{ from: 0, to: 0, insert: isMissing ? text : '' }], limit, { shares: true });
    await this.#remove(id);
    return id;
  }

  async #remove(id: string): Promise<void> {
    await this.#options.texts.remove(id);
    if (this.size === 0) await this.#options.directory.files.removeTree(this.#attachmentsPath);
    this.#options.events.updateStatus();
  }

  get #attachmentsPath(): string {
    return join(this.#options.directory.recoveredTextsPath, 'attachments');
  }

  async #recovered(id: string): Promise<RecoveredTextRecord> {
    const recovered = await this.#options.texts.read(id);
    if (recovered === null) throw new ApiError('unknown-note', 'This text has already been added or discarded.');
    return recovered;
  }
}

/** Copies a text's attachments, skipping any that `from` lacks. Throws ApiError. */
export async function copyAttachments(text: string, from: AttachmentStore, to: AttachmentStore): Promise<void> {
  for (const name of attachmentsIn(text)) {
    const content = await from.read(name);
    if (content !== null) await to.add(content, await identifyAs(content, typeOfAttachment(name)));
  }
}
