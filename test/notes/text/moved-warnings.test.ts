import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import type { MergeWarning } from '../../../src/notes/text/merge-warnings.ts';
import { followWarnings } from '../../../src/notes/text/moved-warnings.ts';

/** Deletes `flagged` from the start of a note and appends `written`, in one change. Returns the text that is flagged afterwards. */
function flaggedAfter(flagged: string, written: string): string | null {
  const before = Text.of(`${flagged}\nLunch is at noon.`.split('\n'));
  const changes = ChangeSet.of(
    [
      { from: 0, to: flagged.length + 1 },
      { from: before.length, insert: written },
    ],
    before.length,
  );
  const side = { editor: null, atMs: 0, text: null };
  const after = changes.apply(before);
  const [warning] = followWarnings<MergeWarning>(
    [{ id: 1, from: 0, text: flagged, sides: [side, side], isCut: false }],
    changes,
    after,
  );
  const { from, text } = warning!;
  return from === null ? null : after.sliceString(from, from + text.length);
}

it.each([
  ['a line', '- Rent 900', '\n- Power\n- Rent 950', '- Rent 950'],
  [
    'a sentence in another paragraph',
    'The red door is shut.',
    ' The blue door is shut. Bring tea.',
    'The blue door is shut.',
  ],
  ['several lines', '- red tent\n- long rope', '\n- maps\n- blue tent\n- long rope\n- tea', '- blue tent\n- long rope'],
  ['Chinese', '大门不可以关闭。', '\n带水。后门不可以关闭。', '后门不可以关闭。'],
])('a warning follows %s that one change moves and rewords', (_name, flagged, written, expected) => {
  expect(flaggedAfter(flagged, written)).toBe(expected);
});

it('a warning is hidden if the change only wrote unrelated text', () => {
  expect(flaggedAfter('The red door is shut.', '\nThe bus leaves at six.')).toBeNull();
});
