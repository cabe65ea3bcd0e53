import { expect, test } from 'vitest';
import { TopItems } from '../../../src/notebook/catalog/top-items.ts';

const byDay = (a: { day: number }, b: { day: number }) => a.day - b.day;

test.each([0, 1, 25, 700, 5_000])('the top %i items are the same as with a stable sort', (limit) => {
  const items = Array.from({ length: 2_000 }, (_, arrival) => ({ arrival, day: (arrival * 7_919) % 311 }));
  const first = new TopItems(limit, byDay);
  for (const item of items) first.add(item);
  expect(first.items()).toEqual([...items].sort(byDay).slice(0, limit));
  expect(first.total).toBe(2_000);
});
