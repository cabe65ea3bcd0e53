/**
 * Reads the dumps of Electron's crash reporter. Only they show a crash of a process that Electron has already given up: a
 * closed window, or a member after its `process.exit`.
 */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';

/** Describes each crash since the last call. */
export function takeCrashDumps(dataFolder: string): string[] {
  // Dumps in the folder `new` are still being written.
  return globSync('Crashpad/{pending,completed,reports}/*.dmp', { cwd: dataFolder }).map((name) => {
    const file = join(dataFolder, name);
    const dump = readFileSync(file);
    rmSync(file);
    return `a process of the type ${typeOf(dump)} crashed with ${causeOf(dump)}`;
  });
}

/** The value of an annotation follows its name, after padding and a length. */
function typeOf(dump: Buffer): string {
  return /\0ptype\0[^a-z]{1,8}([a-z-]+)/.exec(dump.toString('latin1'))?.[1] ?? 'unknown';
}

const directoryEntryBytes = 12;
const exceptionStream = 6;

/** Reads the code in the minidump's MINIDUMP_EXCEPTION_STREAM. On Linux, the code is a signal. */
function causeOf(dump: Buffer): string {
  const [count, directory] = [dump.readUInt32LE(8), dump.readUInt32LE(12)];
  const entries = Array.from({ length: count }, (_, index) => directory + index * directoryEntryBytes);
  const entry = entries.find((at) => dump.readUInt32LE(at) === exceptionStream);
  if (entry === undefined) return 'an unknown cause';
  const code = dump.readUInt32LE(dump.readUInt32LE(entry + 8) + 8);
  const [signal] = Object.entries(constants.signals).find(([, number]) => number === code) ?? [];
  return process.platform === 'linux' && signal !== undefined ? signal : `the exception 0x${code.toString(16)}`;
}
