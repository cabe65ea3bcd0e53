/**
 * Temporary files in the folders of the user. A name never contains the name of its target, which may already be as long as
 * the disk allows. File managers hide the names.
 */
import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';

/** Returns an unused path for a mirror or a Markdown export. */
export function temporaryIn(folder: string): string {
  return join(folder, `.raftpad-${randomBytes(6).toString('hex')}.tmp`);
}

/** Returns true for a name from `temporaryIn`. */
export function isTemporaryName(name: string): boolean {
  return /^\.raftpad-[0-9a-f]{12}\.tmp$/.test(name);
}

/** Returns an unused path next to a file that a person saves. A mirror in that folder does not take it for a leftover. */
export function temporaryBeside(file: string): string {
  return join(dirname(file), `.raftpad-saving-${randomBytes(6).toString('hex')}.tmp`);
}
