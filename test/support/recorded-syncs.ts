import fs, { open, stat, type FileHandle } from 'node:fs/promises';
import { onTestFinished, vi } from 'vitest';
import { nodeFiles } from '../../src/storage/files/file-layer.ts';
import { replaceBuiltIn } from './replace-built-in.ts';

interface RecordedSyncs {
  /** Returns those of `paths` that nothing has synced, under any name. */
  lacking(paths: readonly string[]): Promise<string[]>;
  /** The most files that were synced at the same time. */
  mostAtOnce: number;
}

/** Records the syncs of files and folders until the end of the test, instead of waiting for the disk. */
export async function recordSyncs(): Promise<RecordedSyncs> {
  const inodes = new Set<number>();
  const syncs: RecordedSyncs = {
    async lacking(paths) {
      const facts = await Promise.all(paths.map((path) => stat(path)));
      return paths.filter((_path, index) => !inodes.has(facts[index]!.ino));
    },
    mostAtOnce: 0,
  };
  let running = 0;
  await using anyFile = await open(import.meta.filename);
  const spies = [
    vi.spyOn(Object.getPrototypeOf(anyFile) as FileHandle, 'sync').mockImplementation(async function (
      this: FileHandle,
    ) {
      syncs.mostAtOnce = Math.max(syncs.mostAtOnce, ++running);
      const { ino } = await this.stat();
      running -= 1;
      inodes.add(ino);
    }),
    vi.spyOn(nodeFiles, 'syncDirectory').mockImplementation(async (path) => void inodes.add((await stat(path)).ino)),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const { writeFile } = fs;
  replaceBuiltIn(fs, 'writeFile', async (path: string, content: Uint8Array, options?: { flush?: boolean }) => {
    await writeFile(path, content, { ...options, flush: false });
    if (options?.flush === true) inodes.add((await stat(path)).ino);
  });
  return syncs;
}
