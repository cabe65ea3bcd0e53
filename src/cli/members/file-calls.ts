import type { BackupWork, Method, Params, Results } from '../../api/contract.ts';
import { CommandFailure } from '../shared/failure.ts';
import type { Terminal } from '../shared/terminal.ts';
import { keyAdvice } from './backup-key.ts';
import type { RunningMember } from './running-member.ts';

export const filePermissionsAdvice =
  'The member opens the path itself. A service can access only its own folders, such as /var/lib/raftpad-files.';

const adviceByCode: Readonly<Record<string, string>> = {
  'file-unreadable': filePermissionsAdvice,
  'file-unwritable': filePermissionsAdvice,
  'backup-locked': keyAdvice,
};

const verbs: Readonly<Record<BackupWork['type'], string>> = {
  saving: 'Saving',
  reading: 'Reading',
  importing: 'Importing',
  exporting: 'Exporting',
};

/** Calls a method that reads or writes files, and shows its progress. Throws CommandFailure. */
export async function callWithFile<M extends Method>(
  member: RunningMember,
  terminal: Terminal,
  method: M,
  params: Params<M>,
): Promise<Results[M]> {
  let isRunning = true;
  await member.watch('status', ({ backup }) => {
    if (isRunning && backup !== null) terminal.progress(progressOf(backup));
  });
  try {
    return await member.call(method, params);
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error;
    const advice = adviceByCode[String(error.details['code'])];
    throw advice === undefined ? error : new CommandFailure(error.reason, `${error.message}\n${advice}`, error.details);
  } finally {
    isRunning = false;
  }
}

function progressOf({ type, done, total }: BackupWork): string {
  if (total === 0) return `${verbs[type]}…`;
  return `${verbs[type]}: ${type === 'reading' ? `${Math.floor((100 * done) / total)} %` : `${done} of ${total} notes`}`;
}
