import { createHash } from 'node:crypto';
import { lstat, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { NoteId } from '../../notes/types.ts';
import { errorCode } from '../../storage/errors.ts';
import { comparable, numbered } from './file-names.ts';
import type { MirrorLedger } from './mirror-ledger.ts';
import { maxNoteBytes, readUserFile, writeUserFile } from './user-files.ts';

const unreadable = 'unreadable';

/**
 * The Markdown files in the folder of a mirror. Replaces or removes a file only while it has the content that the mirror
 * gave it. All methods throw errors of the system, and calls must not overlap.
 */
export class MirrorFiles {
  readonly #folder: string;
  readonly #ledger: MirrorLedger;
  readonly #nameOf = new Map<NoteId, string>();
  readonly #takenNames = new Set<string>();
  readonly #changed = new Set<string>();

  constructor(folder: string, ledger: MirrorLedger) {
    this.#folder = folder;
    this.#ledger = ledger;
    for (const [name, { note }] of ledger.files) {
      this.#takenNames.add(comparable(name));
      if (note !== null) this.#nameOf.set(note, name);
    }
  }

  notes(): Iterable<NoteId> {
    return this.#nameOf.keys();
  }

  /** Returns the names of the files that someone changed, as of the last `write` of each note. */
  changedFiles(): string[] {
    return [...this.#changed].sort();
  }

  /** Looks again at the changed files of deleted and renamed notes. */
  async checkLeftovers(): Promise<void> {
    for (const [name, { note }] of this.#ledger.files) if (note === null) await this.#removeFile(name);
  }

  /** `stem`: the wanted file name without its ending. */
  async write(note: NoteId, stem: string, text: string): Promise<void> {
    const hash = hashOf(text);
    const former = this.#nameOf.get(note);
    if (former !== undefined && this.#ledger.files.get(former)?.stem !== stem) await this.remove(note);
    const name = this.#nameOf.get(note) ?? (await this.#addFile(note, stem, hash));
    const known = this.#ledger.files.get(name)?.hashes ?? [];
    const found = await this.#hashOnDisk(name);
    if (found !== null && found !== hash && !known.includes(found)) return void this.#changed.add(name);
    this.#changed.delete(name);
    if (found !== hash) {
      await this.#ledger.record(name, { note, stem, hashes: found === null ? [hash] : [found, hash] });
      const isUnchanged = async (): Promise<boolean> => (await this.#hashOnDisk(name)) === found;
      if (!(await writeUserFile(join(this.#folder, name), text, isUnchanged))) return void this.#changed.add(name);
    }
    await this.#ledger.record(name, { note, stem, hashes: [hash] });
  }

  async remove(note: NoteId): Promise<void> {
    const name = this.#nameOf.get(note);
    if (name !== undefined) await this.#removeFile(name);
    this.#nameOf.delete(note);
  }

  /** Finds an unused name. Even a file with the same text is not taken over: it may be the original of an imported note. */
  async #addFile(note: NoteId, stem: string, hash: string): Promise<string> {
    for (let count = 1; ; count += 1) {
      const name = `${numbered(stem, count)}.md`;
      if (this.#takenNames.has(comparable(name))) continue;
      if ((await this.#hashOnDisk(name)) !== null) continue;
      this.#takenNames.add(comparable(name));
      this.#nameOf.set(note, name);
      await this.#ledger.record(name, { note, stem, hashes: [hash] });
      return name;
    }
  }

  async #removeFile(name: string): Promise<void> {
    const file = this.#ledger.files.get(name);
    if (file === undefined) return;
    const found = await this.#hashOnDisk(name);
    if (found === null || file.hashes.includes(found)) {
      await rm(join(this.#folder, name), { force: true });
      this.#changed.delete(name);
      this.#takenNames.delete(comparable(name));
      await this.#ledger.forget(name);
    } else {
      this.#changed.add(name);
      if (file.note !== null) await this.#ledger.record(name, { ...file, note: null });
    }
  }

  /** Null: the file does not exist. */
  async #hashOnDisk(name: string): Promise<string | null> {
    try {
      const bytes = await readUserFile(join(this.#folder, name), maxNoteBytes);
      return bytes === null ? unreadable : hashOf(bytes);
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return null;
      // Fails if the problem is the folder instead of this file.
      await lstat(join(this.#folder, name));
      return unreadable;
    }
  }
}

function hashOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('base64');
}
