import { mkdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { nodeFiles } from '../../storage/files/file-layer.ts';
import { acquireLock } from '../../storage/identity/lock.ts';
import { hashedMachineId } from '../../storage/identity/machine-id.ts';
import { threadPoolCompression } from '../../storage/snapshot/compression.ts';
import { defaultStateDirectory } from '../../storage/witness.ts';
import type { DiskOptions } from '../api/node.ts';
import { invalidError } from '../machine/machine-errors.ts';
import type { NodeFolder } from '../node/ports.ts';

/** A node that has just stopped may still be closing its files. */
const lockWaitMs = 1_000;

/** Creates the folder if necessary, and locks it. */
export async function openDisk(folder: string, { witness = defaultWitness() }: DiskOptions): Promise<NodeFolder> {
  if (!isPath(folder)) throw invalidError('disk needs the path of a folder.');
  if (witness !== false && !isPath(witness)) throw invalidError('witness must be the path of a folder, or false.');
  const path = resolve(folder);
  await makeFolderDurably(path);
  const watched = witness === false ? null : { folder: resolve(witness), computer: await hashedMachineId() };
  const lock = await acquireLock(path, { waitMs: lockWaitMs });
  return {
    path,
    files: nodeFiles,
    compression: threadPoolCompression,
    logSizes: {},
    witness: watched,
    [Symbol.asyncDispose]: () => lock.release(),
  };
}

/** Beside the app's folder, because each deletes its oldest entries, and a test suite may create thousands of nodes. */
function defaultWitness(): string {
  return `${defaultStateDirectory()}-library`;
}

function isPath(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}

async function makeFolderDurably(path: string): Promise<void> {
  const firstCreated = await mkdir(path, { recursive: true, mode: 0o700 });
  if (firstCreated === undefined) return;
  for (let created = path; created.length >= firstCreated.length; created = dirname(created))
    await nodeFiles.syncDirectory(dirname(created));
}
