import { Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { diffText, longDifferences } from '../../src/text/text-diff.ts';
import { sampleSize } from '../support/thorough.ts';

const text = (value: string): Text => Text.of(value.split('\n'));
const changed = (before: string, after: string): readonly unknown[] => diffText(text(before), text(after)).toJSON();

describe('the text diff', () => {
  test('transforms any random text into any other', async () => {
    const pieces = fc.constantFrom('a', 'b', '\n', '😀', '😁', '二', 'word ');
    const texts = fc.array(pieces, { maxLength: 60 }).map((each) => each.join(''));
    await fc.assert(
      fc.property(texts, texts, (before, after) => {
        expect(diffText(text(before), text(after)).apply(text(before)).toString()).toBe(after);
      }),
      { numRuns: sampleSize(10_000) },
    );
  });

  test('contains only the changed parts', () => {
    expect(changed('one\ntwo\nthree\nfour', 'one\n2\nthree\n4our')).toEqual([4, [3, '2'], 7, [1, '4'], 3]);
    expect(changed('same', 'same')).toEqual([4]);
    expect(changed('the cat sat', 'the big cat sat now')).toEqual([4, [0, 'big '], 7, [0, ' now']]);
  });

  test('does not split a surrogate pair', () => {
    expect(changed('😀', '😁')).toEqual([[2, '😁']]);
  });

  test('is not quadratic for two long, completely different texts', () => {
    const before = Array.from({ length: 20_000 }, (_, line) => `left ${line}`).join('\n');
    const after = Array.from({ length: 20_000 }, (_, line) => `right ${line}`).join('\n');
    const start = process.cpuUsage();
    expect(diffText(text(before), text(after)).apply(text(before)).toString()).toBe(after);
    expect(process.cpuUsage(start).user / 1_000).toBeLessThan(20_000); // quadratic work would take minutes
  });
});

test('longDifferences returns null unless the changes span a long stretch of text', () => {
  const middle = '[[Plan]]\n'.repeat(30_000);
  expect(longDifferences(`a\n${middle}`, `b\n${middle}`)).toBeNull();
  const end = middle.length + 2;
  expect(longDifferences(`a\n${middle}x`, `b\n${middle}y`)).toEqual([
    { fromA: 0, toA: 1, fromB: 0, toB: 1 },
    { fromA: end, toA: end + 1, fromB: end, toB: end + 1 },
  ]);
});
