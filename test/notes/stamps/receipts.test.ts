import { expect, it } from 'vitest';
import { mergeWithReceipts } from '../../../src/notes/stamps/receipts.ts';

it('a merge keeps replayed edits and only the eight newest receipts', () => {
  const receipts = Array.from({ length: 40 }, (_, atMs) => ({
    edit: { editor: `editor ${atMs}`, sequence: 1, atMs },
    wasProposed: false,
    lines: [],
  }));
  const replayed = { edit: { editor: 'ana', sequence: 1, atMs: 0 }, wasProposed: true, lines: [1] };
  expect(mergeWithReceipts([replayed, ...receipts.slice(0, 20)], receipts.slice(20))).toEqual([
    ...receipts.slice(-8),
    replayed,
  ]);
});
