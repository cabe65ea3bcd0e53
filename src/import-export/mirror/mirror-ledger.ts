import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { openOutbox } from '../../storage/edit-outbox.ts';
import { closeOnFailure } from '../../storage/files/close-on-failure.ts';
import type { EditOutbox } from '../../storage/types.ts';

const mirrorSettings = z.object({
  folder: z.string(),
  /** Stays the same if the folder is moved. */
  folderId: z.string(),
  /** The cluster being mirrored, so that another cluster's notes never end up in the folder. */
  clusterId: z.string(),
  /** The file name for notes without a title. */
  untitled: z.string(),
  isOn: z.boolean(),
  /** The last permanently deleted note whose traces have been removed from the folder. */
  purged: z.string().optional(),
});
export type MirrorSettings = z.output<typeof mirrorSettings>;

const mirroredFile = z.object({
  /** Null if the note was deleted or renamed, but the file was kept because someone had modified it. */
  note: z.string().nullable(),
  /** The name without its number and extension. */
  stem: z.string(),
  /**
   * The SHA-256 of the content that the mirror wrote. There are two during a write, because a crash could leave either
   * version.
   */
  hashes: z.array(z.string()),
});
export type MirroredFile = z.output<typeof mirroredFile>;

/** All other keys are `<cluster ID>/<folder ID>/<file name>`. */
const settingsKey = 'settings';

/** Persists the mirror's settings and the list of files that it wrote, in the same kind of journal as the outbox. */
export class MirrorLedger {
  readonly #journal: EditOutbox;
  readonly #files = new Map<string, MirroredFile>();
  #settings: MirrorSettings | null = null;
  #prefix = '';

  /** Creates the directory if necessary. Throws if the journal is damaged. */
  static async open(directory: string): Promise<MirrorLedger> {
    const journal = await openOutbox(directory);
    return await closeOnFailure(journal, () => new MirrorLedger(journal));
  }

  private constructor(journal: EditOutbox) {
    this.#journal = journal;
    const settings = journal.entries().get(settingsKey);
    if (settings !== undefined) this.#use(mirrorSettings.parse(jsonOf(settings)));
  }

  get settings(): MirrorSettings | null {
    return this.#settings;
  }

  /** Keyed by file name. */
  get files(): ReadonlyMap<string, MirroredFile> {
    return this.#files;
  }

  /** Returns true if this laptop mirrors to the folder with this ID, or has left files in it. */
  knowsFolder(folderId: string): boolean {
    const keys = [...this.#journal.entries().keys()];
    return folderId === this.#settings?.folderId || keys.some((key) => key.split('/')[1] === folderId);
  }

  /** Keeps the records of earlier folders, so that mirroring can resume if one is chosen again. */
  async configure(settings: MirrorSettings): Promise<void> {
    await this.#journal.put(settingsKey, Buffer.from(JSON.stringify(settings)));
    this.#use(settings);
  }

  async record(name: string, file: MirroredFile): Promise<void> {
    if (isDeepStrictEqual(file, this.#files.get(name))) return;
    await this.#journal.put(this.#prefix + name, Buffer.from(JSON.stringify(file)));
    this.#files.set(name, file);
  }

  forget(name: string): Promise<void> {
    this.#files.delete(name);
    return this.#journal.delete(this.#prefix + name);
  }

  /** Erases forgotten file names, which are note titles, from the journal. */
  compact(): Promise<void> {
    return this.#journal.rewrite();
  }

  close(): Promise<void> {
    return this.#journal.close();
  }

  #use(settings: MirrorSettings): void {
    this.#settings = settings;
    this.#prefix = `${settings.clusterId}/${settings.folderId}/`;
    this.#files.clear();
    for (const [key, bytes] of this.#journal.entries())
      if (key.startsWith(this.#prefix))
        this.#files.set(key.slice(this.#prefix.length), mirroredFile.parse(jsonOf(bytes)));
  }
}

function jsonOf(bytes: Uint8Array): unknown {
  return JSON.parse(Buffer.from(bytes).toString());
}
