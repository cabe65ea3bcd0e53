import { ChangeSet, Text, type ChangeSpec } from '@codemirror/state';
import { expect, it } from 'vitest';
import { DuplicateRestores, type EditSource } from '../../src/text/duplicate-restores.ts';

type Step = readonly [source: EditSource, change: ChangeSpec, atMs?: number];

const start = 'Bread\nSoup\nSalt\n';
const accident: Step = ['other', { from: 6, to: 11 }];
const soupAt = (from: number, insert = 'Soup\n'): ChangeSpec => ({ from, insert });

/** Returns the ranges that a laptop deletes as duplicates after these edits. */
function deleted(...steps: readonly Step[]): unknown {
  let text = Text.of(start.split('\n'));
  const duplicateRestores = new DuplicateRestores(text);
  return steps.flatMap(([source, change, atMs = 0]) => {
    const changes = ChangeSet.of(change, text.length);
    text = changes.apply(text);
    duplicateRestores.edited(changes, source, atMs);
    return duplicateRestores.takeSecondCopies();
  });
}

// The second "Soup" in "Bread\nSoup\nSoup\nSalt\n". Removing it restores the text from before the accidental deletion.
const second = [{ from: 12, to: 17 }];

it('when two people restore the same text, both laptops delete the same duplicate', () => {
  expect(deleted(accident, ['own', soupAt(6)], ['other', soupAt(11)])).toEqual(second);
  expect(deleted(accident, ['own', soupAt(6)], ['other', soupAt(6)])).toEqual(second);
  expect(deleted(accident, ['restore', soupAt(5, '\nSoup')], ['other', soupAt(11)])).toEqual(second);
  expect(deleted(accident, ['other', soupAt(7, 'oup\nS')], ['own', soupAt(6)])).toEqual(second);
});

it('a paste is not deduplicated if both copies are local, in different places, or a minute apart', () => {
  expect(deleted(accident, ['own', soupAt(6)], ['own', soupAt(11)])).toEqual([]);
  expect(deleted(accident, ['other', soupAt(0)], ['own', soupAt(11)])).toEqual([]);
  expect(deleted(accident, ['other', soupAt(6)], ['own', soupAt(11), 60_000])).toEqual([]);
});

it('duplicates are kept if nobody had deleted the text, or if they come from a merge', () => {
  expect(deleted(['own', soupAt(0, 'Tea\n')], ['other', soupAt(0, 'Tea\n')])).toEqual([]);
  expect(deleted(accident, ['own', soupAt(6)], ['merge', soupAt(11)])).toEqual([]);
});
