import { describe, expect, it } from 'vitest';
import { scrollAnchorOf } from '../../../renderer/ui/scroll-anchor.ts';

/** The rows from `d` to `g` are visible. */
const rows = Array.from('abcdefghi', (key) => ({ key, isVisible: 'defg'.includes(key) }));

describe('the row that keeps its place', () => {
  it.each([
    ['is the first visible one if rows are added above', 'xyabcdefghi', 'd'],
    ['is the first visible one if the second moves to the top', 'eabcdfghi', 'd'],
    ['is the second visible one if the first moves to the top', 'dabcefghi', 'e'],
    ['is the third visible one if the first two move to the top together', 'deabcfghi', 'f'],
    ['is the second visible one if the first is removed', 'abcefghi', 'e'],
    ['does not exist once the list is sorted differently', 'ihgfedcba', undefined],
    ['does not exist once the list shows other rows', 'xyz', undefined],
  ])('%s', (_claim, keys, expected) => {
    expect(scrollAnchorOf(rows, Array.from(keys))?.key).toBe(expected);
  });
});
