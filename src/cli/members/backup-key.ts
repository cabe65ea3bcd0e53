import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { findBackupKey } from '../../api/import-export/backup-key.ts';
import { findBackupKeyInFile, keyFileAdvice } from '../../api/import-export/backup-key-file.ts';
import { CommandFailure } from '../shared/failure.ts';
import type { RunningMember } from './running-member.ts';

export const keyOption = {
  key: { value: 'FILE', help: 'the file with the key of an encrypted backup, or - for standard input' },
} as const;

export const keyAdvice = 'Pass --key FILE, with a file that has the backup key.';

/** Gives the member the key in `file`, if there is one. A key is never an argument, which other users could see. */
export async function unlockBackups(member: RunningMember, file: string | undefined): Promise<void> {
  if (file === undefined) return;
  if (findBackupKey(file) !== null)
    throw new CommandFailure('usage', '--key needs the path of a file, not the key itself.');
  const content = await (file === '-' ? buffer(process.stdin) : readFile(file)).catch(() => {
    throw new CommandFailure('notFound', 'The file after --key cannot be read.');
  });
  const key = await findBackupKeyInFile(content);
  if (key === null) throw new CommandFailure('usage', `--key ${keyFileAdvice}`);
  await member.call('backup.unlock', { key });
}
