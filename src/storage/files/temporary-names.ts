/**
 * Names for hidden temporary files in the user's folders. They never include the target's name, which may already be as
 * long as the file system allows.
 */
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';

/** Returns an unused path for a mirror or a Markdown export. */
export function temporaryPathIn(folder: string): string {
  return join(folder, `.raftpad-${randomBytes(6).toString('hex')}.tmp`);
}

/** Returns true for a name from `temporaryPathIn`. */
export function isTemporaryName(name: string): boolean {
  return /^\.raftpad-[0-9a-f]{12}\.tmp$/.test(name);
}

/**
 * Returns an unused path next to a file being saved. Its distinct prefix stops a mirror in that folder from treating it
 * as a leftover.
 */
export function temporaryPathBeside(file: string): string {
  return join(dirname(file), `.raftpad-saving-${randomBytes(6).toString('hex')}.tmp`);
}
