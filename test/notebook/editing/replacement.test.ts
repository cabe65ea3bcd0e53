import { ChangeSet, Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { splicesBetween } from '../../../src/notebook/editing/replacement.ts';
import { changeBetweenTexts } from '../../../src/notes/stamps/difference.ts';
import { withoutCriticMarks, writeComment } from '../../../src/notes/text/critic-marks.ts';
import { diffText } from '../../../src/text/text-diff.ts';
import { sampleSize } from '../../support/thorough.ts';

const comment = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);
const comments = [comment('Bo', 'How many chairs?'), comment('Bo', 'How many tables?'), comment('Ana', 'Twenty.')];
const parts = ['How many ', 'chairs', ' soon.', '\n', ...comments, ...comments.map((each) => `{==chairs==}${each}`)];
const notes = fc.array(fc.constantFrom(...parts)).map((chosen) => Text.of(chosen.join('').split('\n')));

const replacement = (before: Text, after: Text): ChangeSet =>
  ChangeSet.of(splicesBetween(before.toString(), after.toString()), before.length);

it.each(Object.entries({ replacement, diffText, changeBetweenTexts }))(
  '%s never cuts into a comment',
  async (_name, diff) => {
    const property = fc.property(notes, notes, (before, after) => {
      const changes = diff(before, after);
      expect(changes.apply(before).toString()).toBe(after.toString());
      changes.iterChanges((from, to, _from, _to, inserted) => {
        for (const piece of [before.slice(0, from), before.slice(from, to), inserted])
          expect(withoutCriticMarks(piece.toString())).not.toMatch(/[{}]/);
      });
    });
    await fc.assert(property, { numRuns: sampleSize(5_000) });
  },
);

it('two concurrent replacements that delete the same word leave one space, whatever else they change', () => {
  const wanted = '# Trip\n\n- rope pegs\n- tea\n';
  const base = '# Trip soon\n\n- rope long pegs\n- tea\n';
  for (const tail of ['', '- maps\n', '- long maps\n']) {
    const deletionIn = (text: string) => splicesBetween(text, wanted).find(({ from }) => from > base.indexOf('rope'));
    expect(deletionIn(base + tail)).toEqual({ from: base.indexOf('long'), to: base.indexOf('pegs'), insert: '' });
  }
});

it('a replacement leaves an unchanged line between two changes alone, so a concurrent tick stays on its task', () => {
  const before = Text.of(['- [ ] tent', '- [ ] rope and pegs', '- [ ] maps']);
  const restore = replacement(before, Text.of(['- [ ] tent', '- [ ] maps', '- [ ] oil', '']));
  const from = before.line(3).from + '- ['.length;
  const tick = ChangeSet.of({ from, to: from + 1, insert: 'x' }, before.length);
  expect(restore.compose(tick.map(restore)).apply(before).toString()).toBe('- [ ] tent\n- [x] maps\n- [ ] oil\n');
});
