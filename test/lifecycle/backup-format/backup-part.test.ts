import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { dataOf } from '../../../src/lifecycle/backup-format/backup-part.ts';
import { maxSnapshotBytes } from '../../../src/storage/snapshot/snapshot-format.ts';

it('a backup that expands to more than any notebook is rejected before it fills the memory', async () => {
  const file = { plainBytes: maxSnapshotBytes + 1, data: () => Readable.from([]) };
  expect(
    await dataOf(file).then(
      ({ length }) => length,
      (error: unknown) => error,
    ),
  ).toMatchObject({ problem: 'damaged' });
});
