import { expect, test } from 'vitest';
import { splitByPending } from '../../../renderer/screens/group/read-only/read-only-note.ts';

test('a read-only text marks its uncommitted parts', () => {
  const shown = (text: string, pending: readonly (readonly [number, number])[]): unknown =>
    splitByPending({ text, pending }).map(({ text: part, waits }) => (waits ? `[${part}]` : part));
  expect(shown('tents and pegs', [])).toEqual(['tents and pegs']);
  expect(shown('tents and pegs', [[5, 9]])).toEqual(['tents', '[ and]', ' pegs']);
  expect(shown('tents', [[0, 5]])).toEqual(['[tents]']);
  expect(shown('tents', [[2, 2]])).toEqual(['te', 'nts']);
  expect(shown('', [])).toEqual([]);
});
