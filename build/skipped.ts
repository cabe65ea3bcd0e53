/** Makes checks and tests that cannot run on this machine visible. `npm test` lists and counts them at its end. */
import { appendFileSync } from 'node:fs';

/** The environment variable with the file in which the processes of `npm test` collect the skipped parts, one on each line. */
export const skippedFileVariable = 'RAFTPAD_SKIPPED';

/** The exit status of a check that could not run, as in Automake. */
export const skippedStatus = 77;

export function reportSkipped(title: string, reason: string): void {
  const line = `${title}: skipped, because ${reason}`.replaceAll('\n', ' ');
  console.log(line);
  const file = process.env[skippedFileVariable];
  if (file !== undefined) appendFileSync(file, `${line}\n`);
}
