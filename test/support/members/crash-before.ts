import { vi } from 'vitest';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';

/** Which file operations count as crash points: only those that change directory entries, or writes as well. */
type Counted = 'names' | 'writes';

/**
 * Runs the task, and simulates a crash just before file operation number `dieBefore`. Returns false if the task
 * finishes first.
 */
export async function crashBefore(dieBefore: number, run: () => Promise<void>, counted: Counted): Promise<boolean> {
  let changes = 0;
  const count = (): void => {
    changes += 1;
    if (changes >= dieBefore) throw new Error('died');
  };
  for (const name of ['rename', 'syncDirectory', 'makeDirectory'] as const) {
    const real: (...args: string[]) => Promise<void> = nodeFiles[name].bind(nodeFiles);
    vi.spyOn(nodeFiles, name).mockImplementation(async (...args: string[]) => {
      count();
      await real(...args);
    });
  }
  const open = nodeFiles.open.bind(nodeFiles);
  vi.spyOn(nodeFiles, 'open').mockImplementation(async (path, access) => {
    const file = await open(path, access);
    if (counted === 'names') return file;
    for (const name of ['write', 'writeDurably'] as const) {
      const real = file[name].bind(file);
      file[name] = async (bytes, position) => {
        count();
        await real(bytes, position);
      };
    }
    return file;
  });
  try {
    await run();
    return false;
  } catch (error) {
    // The store wraps the disk failure in its own error.
    if (!String(error).includes('died') && !(error instanceof Error && String(error.cause).includes('died')))
      throw error;
    return true;
  } finally {
    vi.restoreAllMocks();
  }
}
