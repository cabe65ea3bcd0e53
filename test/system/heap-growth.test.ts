import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { heapGrowthPercent, isTimeToCollect } from '../../src/system/heap-growth.ts';

const megabyte = 1024 * 1024;
const growthMb = (usedMb: number): number => (usedMb * heapGrowthPercent(usedMb * megabyte)) / 100;

it('a large heap may grow by half', () => {
  expect([400, 1_000].map(growthMb)).toEqual([200, 500]);
});

it('a smaller heap may grow by 50 MB', () => {
  expect([20, 50, 100].map(growthMb)).toEqual([50, 50, 50]);
});

it('no heap may grow further than V8 allows by itself', () => {
  expect([10, 15].map(growthMb)).toEqual([30, 45]);
});

it.each([
  ['a small heap that has grown and rests is collected', 24, 60, 60.5, true],
  ['a heap that still grows is not', 24, 55, 60, false],
  ['a heap with little garbage is not', 24, 30, 30, false],
  ['a large heap is not, because that would delay heartbeats', 150, 300, 300, false],
])('%s', (_name, survivedMb, earlierMb, usedMb, isCollected) => {
  const sizes = {
    survivedBytes: survivedMb * megabyte,
    earlierBytes: earlierMb * megabyte,
    usedBytes: usedMb * megabyte,
  };
  expect(isTimeToCollect(sizes)).toBe(isCollected);
});

it.each([
  ['objects', 'Array.from({ length: 1_000_000 }, (_, index) => ({ index }))'],
  ['buffers', 'new ArrayBuffer(16_000_000)'],
])('a resting process frees its unused %s', async (_kind, garbage) => {
  const script = `
    import { collectGarbageAtRest } from '${new URL('../../src/system/heap-growth.ts', import.meta.url).href}';
    collectGarbageAtRest(10);
    const garbage = new WeakRef(${garbage});
    // The turns of the loop are counted, so a stalled machine gets as many checks as a fast one.
    for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setTimeout(resolve, 10));
    console.log(garbage.deref() === undefined ? 'freed' : 'kept');`;
  // With this limit, V8 has no reason to collect by itself.
  const options = ['--initial-old-space-size=500', '--input-type=module'];
  const { stdout } = await promisify(execFile)(process.execPath, [...options, '--eval', script]);
  expect(stdout.trim()).toBe('freed');
});

it('a resting process gives back the room between the objects that survive', async () => {
  const script = `
    import { getHeapSpaceStatistics } from 'node:v8';
    import { collectGarbageAtRest } from '${new URL('../../src/system/heap-growth.ts', import.meta.url).href}';
    collectGarbageAtRest(10);
    globalThis.kept = Array.from({ length: 2_000_000 }, (_, index) => ({ index })).filter(({ index }) => index % 4 === 0);
    for (let turn = 0; turn < 20; turn += 1) await new Promise((resolve) => setTimeout(resolve, 10));
    const old = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space');
    console.log(old.space_size / old.space_used_size);`;
  const options = ['--initial-old-space-size=500', '--max-semi-space-size=1', '--input-type=module'];
  const { stdout } = await promisify(execFile)(process.execPath, [...options, '--eval', script]);
  expect(Number.parseFloat(stdout)).toBeLessThan(1.5);
});

it('objects begin young, even if earlier ones from the same code lived long', async () => {
  const script = `
    import { getHeapSpaceStatistics } from 'node:v8';
    import { allocateAllObjectsYoung } from '${new URL('../../src/system/heap-growth.ts', import.meta.url).href}';
    allocateAllObjectsYoung();
    const oldBytes = () => getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space').space_used_size;
    const count = 1_000_000;
    function fill(places) {
      for (let index = 0; index < count; index += 1) places[index % places.length] = { index };
    }
    fill(new Array(count));
    gc({ type: 'minor' });
    gc({ type: 'minor' });
    const bytesBefore = oldBytes();
    fill(new Array(1));
    console.log((oldBytes() - bytesBefore) / count);`;
  // V8 decides about long-lived objects only while the young generation has its full size.
  const sizes = ['--initial-old-space-size=500', '--min-semi-space-size=1', '--max-semi-space-size=1'];
  const options = [...sizes, '--expose-gc', '--input-type=module'];
  const { stdout } = await promisify(execFile)(process.execPath, [...options, '--eval', script]);
  const oldBytesPerObject = Number.parseFloat(stdout);
  expect(oldBytesPerObject).toBeLessThan(4);
});
