/**
 * Reads the dumps from Electron's crash reporter. They are the only evidence of a crash in a process that Electron no
 * longer tracks, such as a closed window, or a member that has called `process.exit`.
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
    return `process ${pidOf(dump)} (type ${typeOf(dump)}) crashed with ${causeOf(dump)}`;
  });
}

/**
 * The value of an annotation follows its name, after padding and a length. Dumps of the fallback runtime have no annotations:
 * conda-forge's patching moves the ELF note through which Crashpad finds them.
 */
function typeOf(dump: Buffer): string {
  return /\0ptype\0[^a-z]{1,8}([a-z-]+)/.exec(dump.toString('latin1'))?.[1] ?? 'unknown';
}

const directoryEntryBytes = 12;
const exceptionStream = 6;
const miscInfoStream = 15;

/** Reads a 32-bit field from one of the minidump's streams, or returns null if the stream is missing. */
function readField(dump: Buffer, stream: number, offset: number): number | null {
  const count = dump.readUInt32LE(8);
  const directory = dump.readUInt32LE(12);
  const entries = Array.from({ length: count }, (_, index) => directory + index * directoryEntryBytes);
  const entry = entries.find((at) => dump.readUInt32LE(at) === stream);
  return entry === undefined ? null : dump.readUInt32LE(dump.readUInt32LE(entry + 8) + offset);
}

function pidOf(dump: Buffer): number | null {
  return readField(dump, miscInfoStream, 8);
}

/** On Linux, the exception code is a signal. */
function causeOf(dump: Buffer): string {
  const code = readField(dump, exceptionStream, 8);
  if (code === null) return 'an unknown cause';
  const [signal] = Object.entries(constants.signals).find(([, number]) => number === code) ?? [];
  return process.platform === 'linux' && signal !== undefined ? signal : `the exception 0x${code.toString(16)}`;
}
