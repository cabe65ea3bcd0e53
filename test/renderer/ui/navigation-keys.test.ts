import { describe, expect, it } from 'vitest';
import { indexAfterKey } from '../../../renderer/ui/input/navigation-keys.ts';

describe('the navigation keys', () => {
  it.each([
    ['ArrowDown', 3, { list: 4, menu: 4, options: 4 }],
    ['ArrowDown', 24, { list: 24, menu: 0, options: 0 }],
    ['ArrowDown', -1, { list: 0, menu: 0, options: 0 }],
    ['ArrowUp', 0, { list: 0, menu: 24, options: 24 }],
    ['ArrowUp', -1, { list: 0, menu: 24, options: 24 }],
    ['PageDown', 3, { list: 13, menu: 13, options: 13 }],
    ['PageDown', 20, { list: 24, menu: 24, options: 24 }],
    ['PageUp', 3, { list: 0, menu: 0, options: 0 }],
    ['Home', 3, { list: 0, menu: 0, options: undefined }],
    ['End', 3, { list: 24, menu: 24, options: undefined }],
    ['a', 3, { list: undefined, menu: undefined, options: undefined }],
  ])('move with %s from row %i of 25', (key, index, expected) => {
    for (const kind of ['list', 'menu', 'options'] as const)
      expect(indexAfterKey({ key, altKey: false }, index, 25, kind), kind).toBe(expected[kind]);
  });

  it('do nothing with Alt, or in an empty list', () => {
    expect(indexAfterKey({ key: 'ArrowDown', altKey: true }, 3, 25, 'list')).toBeUndefined();
    expect(indexAfterKey({ key: 'ArrowDown', altKey: false }, 0, 0, 'options')).toBeUndefined();
  });
});
