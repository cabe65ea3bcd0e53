import { expect, it } from 'vitest';
import { spaceOf } from '../../../src/storage/files/file-layer.ts';

it('free space is counted in fragments if Node reports their size, and otherwise in blocks', () => {
  const share = { bavail: 10, blocks: 100, bsize: 1_048_576 };
  expect(spaceOf({ ...share, frsize: 4_096 })).toEqual({ freeBytes: 40_960, totalBytes: 409_600 });
  for (const stats of [share, { ...share, frsize: 0 }]) expect(spaceOf(stats).freeBytes).toBe(10_485_760);
});
