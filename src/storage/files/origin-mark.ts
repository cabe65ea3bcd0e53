/**
 * Marks a file as one from another computer, as a browser does with a download. SmartScreen, Gatekeeper and Office's block of
 * macros act only on files with this mark. Linux has no mark that a program checks.
 */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { promisify } from 'node:util';

/** Zone 3 is the internet. Windows trusts the local network, whose zone is 1. */
const zoneOfStrangers = '[ZoneTransfer]\r\nZoneId=3\r\n';
/** The flags of a download that nobody has approved yet. */
const quarantineFlags = '0081';
const toolTimeoutMs = 10_000;

/**
 * Call this before the file gets its name, so that nobody can open it without the mark. The mark follows a rename. Never throws:
 * the FAT of a stick has no place for the mark of Windows, and a person must still be able to save a file there.
 */
export async function markOrigin(file: string): Promise<void> {
  try {
    if (process.platform === 'win32') await writeFile(`${file}:Zone.Identifier`, zoneOfStrangers);
    else if (process.platform === 'darwin') await quarantine(file);
  } catch {
    // The file stays without a mark.
  }
}

/** Node cannot write extended attributes. The tool is part of macOS. */
async function quarantine(file: string): Promise<void> {
  const seconds = Math.floor(Date.now() / 1_000).toString(16);
  const words = ['-w', 'com.apple.quarantine', `${quarantineFlags};${seconds};Raftpad;`, resolve(file)];
  await promisify(execFile)('/usr/bin/xattr', words, { timeout: toolTimeoutMs });
}
