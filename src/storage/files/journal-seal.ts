/**
 * A journal that has lost its end looks like one whose last write was torn. So closing a journal records its length in a
 * file beside it. The length stays a lower bound until the journal is rewritten with another salt.
 */
import { z } from 'zod';
import { logger } from '../../system/logger.ts';
import { writeFileDurably } from './durable-file.ts';
import type { FileLayer } from './file-layer.ts';
import { readOptionalJson } from './optional-json.ts';

const sealSchema = z.object({ salt: z.int(), end: z.int() });
type JournalSeal = z.infer<typeof sealSchema>;

const sealPathOf = (journal: string): string => `${journal}.end`;

/** Never rejects, because a full disk must not stop a member from closing. */
export async function sealJournal(journal: string, { salt, end }: JournalSeal, files: FileLayer): Promise<void> {
  await writeFileDurably(sealPathOf(journal), Buffer.from(JSON.stringify({ salt, end })), files).catch(
    (error: unknown) => logger.warn(`the length of ${journal} was not recorded: ${String(error)}`),
  );
}

export function readJournalSeal(journal: string, files: FileLayer): Promise<JournalSeal | null> {
  return readOptionalJson(sealPathOf(journal), sealSchema, files);
}
