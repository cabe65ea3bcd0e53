import { ChangeSet, Text } from '@codemirror/state';
import type { ChangeSpec } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { joinEdits, RecentInsertions } from '../../../src/text/recent-insertions.ts';
import { rebaseAll, rebaseOver } from '../../../src/notes/text/rebase.ts';
import type { Edit } from '../../../src/notes/text/rebase.ts';
import { Random, seeds } from '../support/random.ts';
import { sampleSize } from '../../support/thorough.ts';

const task = Text.of(['- [ ] tents']);
const edit = (changes: ChangeSpec, text = task, continues = false): Edit => ({
  changes: ChangeSet.of(changes, text.length),
  continues,
});

/** Returns the text after `accepted` and the rebased `own`. */
function merged(text: Text, accepted: Edit, own: Edit): string {
  return rebaseOver(own, accepted).changes.apply(accepted.changes.apply(text)).toString();
}

describe('two concurrent edits', () => {
  it('keep a word intact if one of them continues it, in either order', () => {
    const text = Text.of(['- mi']);
    const word = edit({ from: 4, insert: 'lk' }, text, true);
    const item = edit({ from: 4, insert: '\n- tea' }, text);
    expect([merged(text, word, item), merged(text, item, word)]).toEqual(['- milk\n- tea', '- milk\n- tea']);
  });

  it('at the same position are ordered by the log if neither or both continue a word', () => {
    const one = edit({ from: 6, insert: 'one ' });
    const two = edit({ from: 6, insert: 'two ' });
    expect(merged(task, one, two)).toBe('- [ ] one two tents');
    expect(merged(task, { ...one, continues: true }, { ...two, continues: true })).toBe('- [ ] one two tents');
  });

  it('that make the same replacement apply it only once, even among other changes', () => {
    const tick = { from: 3, to: 4, insert: 'x' };
    expect(merged(task, edit(tick), edit(tick))).toBe('- [x] tents');
    const more = edit([{ from: 0, insert: '* ' }, tick, { from: 6, to: 11, insert: 'stove' }]);
    expect(merged(task, edit(tick), more)).toBe('* - [x] stove');
    expect(merged(task, more, edit([tick, { from: 11, insert: '!' }]))).toBe('* - [x] stove!');
  });

  it('count as the same replacement even if it was typed as a deletion and an insertion', () => {
    const keys = ChangeSet.of({ from: 3, to: 4 }, 11).compose(ChangeSet.of({ from: 3, insert: 'x' }, 10));
    const typed = { changes: keys, continues: false };
    expect(merged(task, typed, typed)).toBe('- [x] tents');
    expect(merged(task, edit({ from: 3, to: 4, insert: 'x' }), typed)).toBe('- [x] tents');
  });

  it('that make the same replacement converge on the order of adjacent insertions', () => {
    const text = Text.of(['teh']);
    const own = { changes: ChangeSet.fromJSON([1, [2], [0, 'he']]), continues: false };
    const accepted = { changes: ChangeSet.fromJSON([1, [0, 'he'], [2], [0, ' end']]), continues: false };
    expect(merged(text, accepted, own)).toBe('the end');
    expect(rebaseAll([own], accepted).accepted.changes.apply(own.changes.apply(text)).toString()).toBe('the end');
  });

  it('that make the same replacement can both be undone by one later edit', () => {
    const tick = edit({ from: 3, to: 4, insert: 'x' });
    const { edits } = rebaseAll([tick, edit({ from: 3, to: 4, insert: ' ' })], tick);
    expect([tick, ...edits].reduce((text, { changes }) => changes.apply(text), task).toString()).toBe('- [ ] tents');
  });

  it.each(seeds(1))('give the same text in either order (RAFTPAD_SEED=%i)', (seed) => {
    const random = new Random(seed);
    for (let run = 0; run < sampleSize(25_000); run += 1) {
      const text = Text.of(['abcdefgh'.slice(random.below(8))]);
      const own = [randomEdit(random, text.length)];
      while (random.chance(0.3)) own.push(randomEdit(random, own.at(-1)!.changes.newLength));
      // Often partly identical, so that the edits have common replacements.
      const accepted = random.chance(0.3) ? own[0]! : randomEdit(random, text.length);
      const rebased = rebaseAll(own, accepted);
      const textOf = (edits: readonly Edit[]): string =>
        edits.reduce((sum, { changes }) => changes.apply(sum), text).toString();
      const one = textOf([accepted, ...rebased.edits]);
      const other = textOf([...own, rebased.accepted]);
      if (one !== other) expect.fail(`${one} and ${other}: ${JSON.stringify({ text, own, accepted })}`);
    }
  });
});

describe('the text that an editor has just typed', () => {
  const typed = RecentInsertions.empty.afterOwn(ChangeSet.of({ from: 4, insert: 'mil' }, 4));

  it('is continued only by insertions inside it or directly after it', () => {
    const isContinued = (from: number, to = from): boolean =>
      typed.isContinuedBy(ChangeSet.of({ from, to, insert: 'k' }, 7));
    expect([3, 4, 5, 7].map((from) => isContinued(from))).toEqual([false, false, true, true]);
    const [behind, elsewhere] = [7, 0].map((from) => ({ from, insert: 'k' }));
    expect(typed.isContinuedBy(ChangeSet.of([elsewhere!, behind!], 7))).toBe(false);
  });

  it('is still tracked after remote edits around it, and after deleting a character', () => {
    const moved = typed.afterOther(
      ChangeSet.of(
        [
          { from: 0, insert: 'ab' },
          { from: 7, insert: 'cd' },
        ],
        7,
      ),
    );
    expect(moved.isContinuedBy(ChangeSet.of({ from: 9, insert: 'k' }, 11))).toBe(true);
    expect(moved.isContinuedBy(ChangeSet.of({ from: 11, insert: 'k' }, 11))).toBe(false);
    const shorter = typed.afterOwn(ChangeSet.of({ from: 6, to: 7 }, 7));
    expect(shorter.isContinuedBy(ChangeSet.of({ from: 6, insert: 'k' }, 6))).toBe(true);
    const none = typed.afterOther(ChangeSet.of({ from: 4, to: 7 }, 7));
    expect(none.isContinuedBy(ChangeSet.of({ from: 4, insert: 'k' }, 4))).toBe(false);
  });

  it("includes a deleted word's position, so that its replacement stays ahead of a line that a colleague starts there", () => {
    const text = Text.of(['Back on Monday']);
    const deletion = edit({ from: 8, to: 14 }, text);
    const word = ChangeSet.of({ from: 8, insert: 'Friday' }, 8);
    const continues = RecentInsertions.empty.afterOwn(deletion.changes).isContinuedBy(word);
    const colleague = edit({ from: 14, insert: '\nBring soup' }, text);
    const { edits } = rebaseAll([deletion, { changes: word, continues }], colleague);
    const result = edits.reduce((sum, { changes }) => changes.apply(sum), colleague.changes.apply(text));
    expect(result.toString()).toBe('Back on Friday\nBring soup');
  });

  it('stops an edit that continues a word from being coalesced with one that starts a word elsewhere', () => {
    const word = edit({ from: 11, insert: 's' }, task, true);
    const behind = edit({ from: 12, insert: '!' }, Text.of(['- [ ] tentss']), true);
    const elsewhere = edit({ from: 0, insert: '* ' }, Text.of(['- [ ] tentss']));
    expect(joinEdits(word, behind)).toMatchObject({ continues: true });
    expect(joinEdits(word, elsewhere)).toBeNull();
    expect(joinEdits(word, edit({ from: 3, to: 4, insert: 'x' }, Text.of(['- [ ] tentss'])))).toMatchObject({
      continues: true,
    });
    expect(joinEdits(edit({ from: 11, insert: 's' }), behind)).toMatchObject({ continues: false });
  });
});

/** Changed ranges may be adjacent, as they can be after a rebase. */
function randomEdit(random: Random, length: number): Edit {
  const sections: (number | [number, ...string[]])[] = [];
  for (let left = length; left > 0 || random.chance(0.3);) {
    const covered = Math.min(left, random.below(3));
    const insertedLines = random.pick([[], ['x'], ['yz'], ['', '']]);
    if (covered > 0 && random.chance(0.4)) sections.push(covered);
    else if (covered > 0 || insertedLines.length > 0) sections.push([covered, ...insertedLines]);
    left -= covered;
  }
  return { changes: ChangeSet.fromJSON(sections), continues: random.chance(0.5) };
}
