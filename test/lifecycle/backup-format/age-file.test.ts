import { expect, it } from 'vitest';
import { codecFor, readWithCodec } from '../../../src/lifecycle/backup-format/backup-codec.ts';
import { SimulatedDisk } from '../../../src/virtual/simulated-disk.ts';
import { backupKey } from '../../support/backup-keys.ts';

const path = '/stick/scan.age';
const codec = codecFor(backupKey);
const chunkBytes = 65_536;

async function diskWith(plainBytes: number): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  await disk.makeDirectory('/stick');
  await using file = await disk.open(path, 'create');
  await codec.write(file, [new Uint8Array(plainBytes)]);
  return disk;
}

it.each([0, 1, chunkBytes, chunkBytes + 1])('a file of %i bytes is read whole', async (bytes) => {
  expect(await readWithCodec(codec, path, await diskWith(bytes))).toHaveLength(bytes);
});

it.each([0, 1, 15, 16, 17])('a file that is cut %i bytes after its first chunk is damaged', async (extra) => {
  const disk = await diskWith(2 * chunkBytes);
  disk.setContent(path, disk.contentOf(path).subarray(0, codec.storedBytes(chunkBytes) + extra));
  await expect(readWithCodec(codec, path, disk)).rejects.toMatchObject({ problem: 'damaged' });
});
