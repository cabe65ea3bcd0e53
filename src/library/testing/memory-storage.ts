import { SimulatedDisk } from '../../virtual/simulated-disk.ts';
import { synchronousCompression } from '../../virtual/synchronous-compression.ts';
import { RaftError } from '../api/errors.ts';
import type { Storage } from '../api/node.ts';
import { asStorage, type NodeFolder } from '../node/ports.ts';

const path = '/node';
const sectorBytes = 512;
/** A simulated file is copied with every write, so the log uses small ones. */
const logSizes = { segmentBytes: 32 * 1024, spareBytes: 8 * 1024 };

/** @param random decides what survives a power cut */
export function newNodeDisk(random?: () => number): SimulatedDisk {
  const disk = new SimulatedDisk(random, sectorBytes);
  disk.recordsOperations = false;
  return disk;
}

/**
 * Returns a storage for one process, which may open it many times.
 *
 * @param turn delays each operation
 */
export function storageOn(disk: SimulatedDisk, turn?: () => Promise<void>): Storage {
  const files = disk.forThisProcess(turn);
  let isOpen = false;
  return asStorage(async (): Promise<NodeFolder> => {
    await files.makeDirectory(path);
    await files.syncDirectory('/');
    if (isOpen) throw new RaftError('storage-in-use', 'no', 'Another node has this storage open.');
    isOpen = true;
    const release = (): Promise<void> => {
      isOpen = false;
      return Promise.resolve();
    };
    return {
      path,
      files,
      compression: synchronousCompression,
      logSizes,
      witness: null,
      [Symbol.asyncDispose]: release,
    };
  });
}
