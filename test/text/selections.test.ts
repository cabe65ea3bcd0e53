import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { mapSelection } from '../../src/text/selections.ts';

const at = (head: number, anchor = head): { anchor: number; head: number } => ({ anchor, head });
const change = (from: number, to: number, insert: string): ChangeSet => ChangeSet.of({ from, to, insert }, 10);

it("a cursor moves past text that its owner inserts, but stays before other people's", () => {
  expect(mapSelection(at(4), change(4, 4, 'abc'), true)).toEqual(at(7));
  expect(mapSelection(at(4), change(4, 4, 'abc'), false)).toEqual(at(4));
  expect(mapSelection(at(4), change(0, 2, 'abc'), false)).toEqual(at(5));
});

it('a selection does not grow when others write at its ends, and becomes a cursor when its owner replaces it', () => {
  expect(mapSelection(at(2, 6), change(2, 2, 'abc'), false)).toEqual(at(5, 9));
  expect(mapSelection(at(2, 6), change(6, 6, 'abc'), false)).toEqual(at(2, 6));
  expect(mapSelection(at(6, 2), change(2, 6, 'a'), true)).toEqual(at(3));
});

it('positions past the end of the text are clamped', () => {
  expect(mapSelection(at(2 ** 47, 3), change(0, 1, ''), false)).toEqual(at(9, 2));
});
