import { join } from 'node:path';
import { z } from 'zod';
import { asMemberId } from '../../raft/types.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { removeTemporaries, writeFileDurably } from '../../storage/files/durable-file.ts';
import { readWhole } from '../../storage/files/file-layer.ts';
import type { Newcomer } from '../cluster/membership/peers/newcomers.ts';
import { messageOf } from '../errors.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

const fileName = 'newcomers.json';

const savedNewcomers = z.object({
  cluster: z.string(),
  newcomers: z.array(z.object({ member: z.string().transform(asMemberId), name: z.string() })),
});

/** Keeps the names of `Newcomers` across restarts, because the drafts with their lines stay too. */
export class SavedNewcomers {
  readonly #directory: Pick<DataDirectory, 'path' | 'files'>;
  readonly #writes = new SerialQueue();

  constructor(directory: Pick<DataDirectory, 'path' | 'files'>) {
    this.#directory = directory;
  }

  /** Without a readable file, the names come again from the next neighbour or from the log. */
  async read(cluster: string): Promise<readonly Newcomer[]> {
    const { path, files } = this.#directory;
    await this.written();
    try {
      await removeTemporaries(path, fileName, files);
      const text = Buffer.from(await readWhole(join(path, fileName), files)).toString('utf8');
      const saved = savedNewcomers.parse(JSON.parse(text));
      return saved.cluster === cluster ? saved.newcomers : [];
    } catch {
      return [];
    }
  }

  save(cluster: string, newcomers: readonly Newcomer[]): void {
    const { path, files } = this.#directory;
    const file = join(path, fileName);
    const bytes = Buffer.from(JSON.stringify({ cluster, newcomers }));
    this.#writes
      .run(() => (newcomers.length === 0 ? files.removeTree(file) : writeFileDurably(file, bytes, files)))
      .catch((error: unknown) => console.error(`raftpad: ${fileName} could not be saved: ${messageOf(error)}`));
  }

  /** Resolves when all earlier calls of `save` have ended. */
  written(): Promise<void> {
    return this.#writes.run(() => Promise.resolve());
  }
}
