import { join } from 'node:path';
import { z } from 'zod';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { writeFileDurably } from '../../storage/files/durable-file.ts';
import { readOptionalJson } from '../../storage/files/optional-json.ts';
import { logger } from '../../system/logger.ts';
import type { OpenedBackup } from '../../lifecycle/open-backup.ts';
import { messageOf } from '../../rpc/errors.ts';

const fileName = 'predecessor.json';

const schema = z.object({
  /** The ID in its marker. It comes from a backup, and becomes part of a file's name. */
  laptop: z.string().regex(/^\w{1,64}$/),
  replacedAtMs: z.number(),
  /** Whether the user has said so. */
  isLost: z.boolean(),
});

export type ReplacedLaptop = z.infer<typeof schema>;

/** Remembers the laptop from whose automatic backup this one was restored. In a shared folder, it looks like a colleague's. */
export class Predecessor {
  readonly #directory: Pick<DataDirectory, 'path' | 'files' | 'clock'>;

  constructor(directory: Pick<DataDirectory, 'path' | 'files' | 'clock'>) {
    this.#directory = directory;
  }

  /** Never rejects, and neither does `remember`: backups and restores can do without it. */
  read(): Promise<ReplacedLaptop | null> {
    const { path, files } = this.#directory;
    return readOptionalJson(join(path, fileName), schema, files).catch(() => null);
  }

  async remember({ laptop }: Pick<OpenedBackup, 'laptop'>, { isLost = false } = {}): Promise<void> {
    const { path, files, clock } = this.#directory;
    const { data } = schema.safeParse({ laptop, replacedAtMs: clock.dateMs(), isLost });
    if (data === undefined) return;
    await writeFileDurably(join(path, fileName), Buffer.from(JSON.stringify(data)), files).catch((error: unknown) =>
      logger.warn(`${fileName} could not be saved: ${messageOf(error)}`),
    );
  }
}
