import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { carryOver } from '../../../../renderer/state/sync/carry-over.ts';

it('the cursor stays behind the last typed letter after the note is opened again, even next to the same letter of another person', () => {
  const synced = Text.of(['# Camp ']);
  const local = { synced, unconfirmed: [], reversals: [], held: 0, endOfOwnText: 7 };
  const cursorAfter = (end: number): number => carryOver(local, Text.of(['# Camp  ']), end).difference.mapPos(7, -1);
  expect([cursorAfter(7), cursorAfter(8)]).toEqual([7, 8]);
});
