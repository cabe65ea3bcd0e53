import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { rebaseVersions } from '../../../src/text/history/rebase-versions.ts';
import { changeBetweenTexts } from '../../../src/notes/stamps/difference.ts';

const textOf = (text: string): Text => Text.of(text.split('\n'));

/** Returns the text of a version that changed `base` to `own`, once it includes the changes that led to `theirs`. */
function rebased(base: string, own: string, theirs: string): string | undefined {
  const before = textOf(base);
  const after = textOf(own);
  const origin = { index: 1, atMs: 0, durationMs: 0, isRestore: false, authors: [] };
  const version = { ...origin, before, after, back: changeBetweenTexts(after, before) };
  const steps = rebaseVersions([version], before, textOf(theirs));
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value[0]?.after.toString();
}

it.each([
  ['alone', 'Tent', 'Tent\nRope', 'Tent\nRope', 'Tent\nRope'],
  ['among their own', 'Tent', 'Tent\nMaps\nRope\n', 'Tent\nRope\n\nOil', 'Tent\nMaps\nRope\n\nOil'],
  ['at the start', 'Tent', 'Rope\nMaps\nTent', 'Oil\nRope\nTent', 'Oil\nRope\nMaps\nTent'],
  ['next to a changed line', 'A tent', 'A tent\nRope\nMaps', 'A red tent\nRope', 'A red tent\nRope\nMaps'],
  ['below a blank line', 'Tent\n', 'Tent\n\nRope\nMaps', 'Tent\n\nRope\n', 'Tent\n\nRope\n\nMaps'],
])('a line that both sides have added %s appears once', (_, base, own, theirs, expected) => {
  expect(rebased(base, own, theirs)).toBe(expected);
});

it('equal lines in different sections are both kept', () => {
  expect(rebased('# Mon\n# Tue', '# Mon\nRun\nEat\n# Tue', '# Mon\n# Tue\nRun')).toBe('# Mon\nRun\nEat\n# Tue\nRun');
});

it('new blocks that have only their punctuation in common stay apart', () => {
  expect(rebased('Code', 'Code\n```\na\n```', 'Code\n```\nb\n```')).toBe('Code\n```\nb\n```\n```\na\n```');
});
