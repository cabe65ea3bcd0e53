import { expect, it } from 'vitest';
import { heapGrowthPercent } from '../../src/system/heap-growth.ts';

const megabyte = 1024 * 1024;
const growthMb = (usedMb: number): number => (usedMb * heapGrowthPercent(usedMb * megabyte)) / 100;

it('a large heap may grow by half', () => {
  expect([400, 1_000].map(growthMb)).toEqual([200, 500]);
});

it('a smaller heap may grow by 200 MB', () => {
  expect([80, 100, 200].map(growthMb)).toEqual([200, 200, 200]);
});

it('no heap may grow further than V8 allows by itself', () => {
  expect([10, 50].map(growthMb)).toEqual([30, 150]);
});
