import { createHash } from 'node:crypto';
import { lstat, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { attachmentAddress } from '../../api/attachments/attachments.ts';
import { numbered } from '../../api/files/file-names.ts';
import type { NoteId } from '../../notes/types.ts';
import { isIoError, nullIfMissing } from '../../storage/errors.ts';
import { nodeFiles } from '../../storage/files/file-layer.ts';
import type { AttachmentReader } from '../../notebook/attachments/attachment-store.ts';
import { forEachConcurrently, maxConcurrentSyncs } from '../shared/concurrency.ts';
import { normalizeFileName } from '../shared/file-names.ts';
import { copyImages } from '../shared/image-copies.ts';
import type { MirrorLedger, MirrorSettings } from './mirror-ledger.ts';
import { folderIdOf, ensureFolderId } from './mirror-marker.ts';
import { maxNoteBytes, readUserFile, removeUnfinishedFiles, writeUserFile } from '../shared/user-files.ts';

/**
 * A sentinel hash for anything that the mirror cannot have written: a symbolic link, a folder, or a file too large for
 * a note.
 */
const foreign = 'foreign';

export interface MirroredText {
  readonly note: NoteId;
  /** The preferred file name, without its extension. */
  readonly stem: string;
  readonly text: string;
}

interface PlannedWrite extends MirroredText {
  readonly name: string;
  readonly hash: string;
  /** The hash of the file on the disk, or null if there is none. */
  readonly found: string | null;
}

/**
 * Manages the Markdown files in a mirror folder. A file is only replaced or removed if it still has the content that
 * the mirror wrote. All methods throw system errors, and calls must not overlap.
 */
export class MirrorFiles {
  readonly #folder: string;
  readonly #folderId: string;
  readonly #ledger: MirrorLedger;
  readonly #nameOf = new Map<NoteId, string>();
  readonly #takenNames = new Set<string>();
  readonly #changed = new Set<string>();

  constructor({ folder, folderId }: MirrorSettings, ledger: MirrorLedger) {
    this.#folder = folder;
    this.#folderId = folderId;
    this.#ledger = ledger;
    for (const [name, { note }] of ledger.files) {
      this.#takenNames.add(normalizeFileName(name));
      if (note !== null) this.#nameOf.set(note, name);
    }
  }

  notes(): Iterable<NoteId> {
    return this.#nameOf.keys();
  }

  /** Returns the names of externally modified files, as of each note's last `write`. */
  changedFiles(): string[] {
    return [...this.#changed].sort();
  }

  /** Throws unless the mirror's folder is still at its path. An empty mount point or another disk may be there instead. */
  async requireFolder(): Promise<void> {
    if ((await folderIdOf(this.#folder)) !== this.#folderId) throw new Error('The folder of the mirror is absent.');
  }

  /**
   * Recreates a missing marker, for example after `git clean`, provided that a mirrored file proves this is the same
   * folder.
   */
  async restoreMarker(): Promise<void> {
    if ((await folderIdOf(this.#folder)) !== null) return;
    for (const name of await readdir(this.#folder)) {
      const hashes = this.#ledger.files.get(name)?.hashes;
      if (hashes === undefined) continue;
      const found = await hashOfFile(join(this.#folder, name)).catch(nullIfMissing);
      if (found !== null && hashes.includes(found)) return void (await ensureFolderId(this.#folder, this.#folderId));
    }
  }

  /** Cleans up after a crash, and rechecks the modified files of deleted or renamed notes. */
  async checkLeftovers(): Promise<void> {
    await removeUnfinishedFiles(this.#folder);
    await removeUnfinishedFiles(join(this.#folder, attachmentAddress(''))).catch(() => undefined); // there may be no images
    for (const [name, { note }] of this.#ledger.files) {
      // One unreadable file must not hold up all notes. The next check tries it again.
      if (note === null)
        await this.#removeFile(name).catch((error: unknown) => {
          if (!isIoError(error)) throw error;
        });
    }
  }

  /**
   * Writes the files of different notes, which share the syncs of the ledger and the folder. Returns the notes whose files
   * failed.
   */
  async write(texts: readonly MirroredText[]): Promise<Set<NoteId>> {
    const failed = new Set<NoteId>();
    const attempt = (note: NoteId, step: () => Promise<void>): Promise<void> =>
      step().catch(async () => {
        failed.add(note);
        await this.requireFolder();
      });
    const writes: PlannedWrite[] = [];
    for (const each of texts) await attempt(each.note, async () => void writes.push(await this.#plan(each)));

    const outdated = writes.filter(({ name, found, hash }) => found !== hash && !this.#changed.has(name));
    await this.#record(outdated, ({ found, hash }) => (found === null ? [hash] : [found, hash]));
    await forEachConcurrently(outdated, maxConcurrentSyncs, (each) => attempt(each.note, () => this.#replace(each)));

    const current = writes.filter(({ note, name }) => !failed.has(note) && !this.#changed.has(name));
    // Until the rename is durable, a power cut could bring back the old content.
    if (current.some(({ name }) => this.#ledger.files.get(name)?.hashes.length !== 1))
      await nodeFiles.syncDirectory(this.#folder);
    await this.#record(current, ({ hash }) => [hash]);
    return failed;
  }

  /** Returns the names of the images that this laptop does not have. */
  copyImages(text: string, attachments: AttachmentReader): Promise<string[]> {
    const read: AttachmentReader['read'] = async (name) => {
      const content = await attachments.read(name);
      await this.requireFolder(); // the disk may just be unmounted
      return content;
    };
    return copyImages(text, { read }, this.#folder);
  }

  async remove(note: NoteId): Promise<void> {
    const name = this.#nameOf.get(note);
    if (name !== undefined) await this.#removeFile(name);
    this.#nameOf.delete(note);
  }

  /** Names the note's file, and checks whether someone has changed it. */
  async #plan(wanted: MirroredText): Promise<PlannedWrite> {
    const { note, stem, text } = wanted;
    const hash = hashOf(text);
    const former = this.#nameOf.get(note);
    if (former !== undefined && this.#ledger.files.get(former)?.stem !== stem) await this.remove(note);
    const name = this.#nameOf.get(note);
    if (name === undefined) return { ...wanted, hash, name: await this.#reserveName(note, stem), found: null };
    const found = await this.#hashOnDisk(name);
    const isOwn = found === null || found === hash || this.#ledger.files.get(name)?.hashes.includes(found) === true;
    if (isOwn) this.#changed.delete(name);
    else this.#changed.add(name);
    return { ...wanted, hash, name, found };
  }

  async #record(writes: readonly PlannedWrite[], hashesOf: (write: PlannedWrite) => string[]): Promise<void> {
    await Promise.all(
      writes.map((each) =>
        this.#ledger.record(each.name, { note: each.note, stem: each.stem, hashes: hashesOf(each) }),
      ),
    );
  }

  async #replace({ name, text, found }: PlannedWrite): Promise<void> {
    const isUnchanged = async (): Promise<boolean> => (await this.#hashOnDisk(name)) === found;
    if (!(await writeUserFile(join(this.#folder, name), text, { mayReplace: isUnchanged }))) this.#changed.add(name);
  }

  /**
   * Finds an unused name. An existing file is never adopted, even with identical text, because it may be an imported
   * note's original.
   */
  async #reserveName(note: NoteId, stem: string): Promise<string> {
    for (let count = 1; ; count += 1) {
      const name = `${numbered(stem, count)}.md`;
      if (this.#takenNames.has(normalizeFileName(name))) continue;
      if ((await lstat(join(this.#folder, name)).catch(nullIfMissing)) !== null) continue;
      await this.requireFolder(); // on an unmounted disk, every name looks unused
      this.#takenNames.add(normalizeFileName(name));
      this.#nameOf.set(note, name);
      return name;
    }
  }

  async #removeFile(name: string): Promise<void> {
    const file = this.#ledger.files.get(name);
    // The name was reserved, but recording it failed.
    if (file === undefined) return void this.#takenNames.delete(normalizeFileName(name));
    const found = await this.#hashOnDisk(name);
    if (found === null || file.hashes.includes(found)) {
      await rm(join(this.#folder, name), { force: true });
      await nodeFiles.syncDirectory(this.#folder);
      await this.requireFolder(); // the disk may have been unplugged with the file still on it
      this.#changed.delete(name);
      this.#takenNames.delete(normalizeFileName(name));
      await this.#ledger.forget(name);
    } else {
      this.#changed.add(name);
      if (file.note !== null) await this.#ledger.record(name, { ...file, note: null });
    }
  }

  /** Returns null if the file does not exist. */
  async #hashOnDisk(name: string): Promise<string | null> {
    try {
      return await hashOfFile(join(this.#folder, name));
    } catch (error) {
      // Files on an unmounted disk must not count as deleted.
      await this.requireFolder();
      return nullIfMissing(error);
    }
  }
}

async function hashOfFile(path: string): Promise<string> {
  const bytes = (await lstat(path)).isFile() ? await readUserFile(path, maxNoteBytes) : null;
  return bytes === null ? foreign : hashOf(bytes);
}

function hashOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('base64');
}
