import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** Counts what a cloud drive would upload from a folder: all of each file that is new or has changed. */
export class WrittenBytes {
  readonly #folder: string;
  #seen = new Set<string>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  async sinceLast(): Promise<number> {
    const present = new Set<string>();
    let bytes = 0;
    for (const name of await readdir(this.#folder, { recursive: true })) {
      const stats = await stat(join(this.#folder, name));
      const version = `${name} ${stats.ino} ${stats.mtimeMs}`;
      present.add(version);
      if (stats.isFile() && !this.#seen.has(version)) bytes += stats.size;
    }
    this.#seen = present;
    return bytes;
  }
}
