import { Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { describeEdit } from '../../../src/text/describe.ts';
import { changesFromSplices } from '../../../src/notes/text/splices.ts';

describe('splices', () => {
  it('are converted to a change with normalised line breaks', () => {
    const result = changesFromSplices(
      [
        { from: 0, to: 1, insert: 'A\r\nB\r' },
        { from: 3, to: 3, insert: '!' },
        { from: 3, to: 3, insert: '?' },
      ],
      3,
    );
    if (result.type !== 'changes') throw new Error(result.message);
    expect(result.changes.apply(Text.of(['abc'])).toString()).toBe('A\nB\nbc!?');
  });

  it.each([
    [{ from: 2, to: 1, insert: '' }, /not a range/],
    [{ from: -1, to: 1, insert: '' }, /not a range/],
    [{ from: 0, to: 4, insert: '' }, /exceeds the text/],
    [{ from: 0, to: 0, insert: '\ud83d' }, /surrogate/],
  ])('that are invalid are rejected with the reason (%#)', (splice, message) => {
    expect(changesFromSplices([splice], 3)).toEqual({ type: 'invalid', message: expect.stringMatching(message) });
  });

  it('must be in ascending order without overlap', () => {
    const splices = [
      { from: 1, to: 3, insert: '' },
      { from: 2, to: 2, insert: 'x' },
    ];
    expect(changesFromSplices(splices, 3)).toMatchObject({
      type: 'invalid',
      message: expect.stringContaining('ascending'),
    });
  });
});

describe('an edit in the log view', () => {
  it('shows the inserted text and the length of deleted text', () => {
    expect(describeEdit([3, [2, 'a', 'b'], 1, [1], [0, 'c']])).toEqual({ inserted: 'a\nb … c', deletedLength: 3 });
  });

  it('is truncated to 80 characters without splitting an emoji', () => {
    expect(describeEdit([[0, 'x'.repeat(80)]]).inserted).toBe('x'.repeat(80));
    expect(describeEdit([[0, `${'x'.repeat(78)}😀yz`]]).inserted).toBe(`${'x'.repeat(78)}…`);
  });
});
