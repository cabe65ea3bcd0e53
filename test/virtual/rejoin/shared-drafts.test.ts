/** Bo recovers while he shares a draft, so that both logs commit its lines. */
import { describe, expect, it } from 'vitest';
import { parseConflicts } from '../support/versions.ts';
import { SplitGroup } from './split-group.ts';

type Replacement = readonly [old: string, insert: string];

async function textAfter(ofAna: Replacement, ofBo: Replacement, { compacts = false } = {}): Promise<string> {
  const group = await SplitGroup.open({ laptops: 4 });
  const [ana, bo] = group.laptops;
  const note = await group.office.createNote('Bring tea. We leave at six.');
  await group.arrange('AB');
  await group.replace(ana, note, 'tea', 'green tea');
  await group.replace(ana, note, 'six.', 'six.\nChen drives. Dee cooks.');
  await group.recover(bo);
  await group.arrange('ACD');
  await group.replace(ana, note, ...ofAna);
  await group.replace(bo, note, ...ofBo);
  if (compacts) for (const laptop of [ana, bo]) await group.compact(laptop);
  await group.arrange('ABCD');
  await group.rejoin(bo);
  expect(group.copies()).toEqual([]);
  return await group.read(ana, note);
}

it.each<[string, Replacement, Replacement, string]>([
  [
    'is not repeated',
    ['six', 'ten'],
    ['green', 'hot green'],
    'Bring hot green tea. We leave at ten.\nChen drives. Dee cooks.',
  ],
  ['stays deleted', ['six', 'ten'], ['green ', ''], 'Bring tea. We leave at ten.\nChen drives. Dee cooks.'],
  [
    'merges by word in a new line',
    ['Chen', 'Ana'],
    ['cooks', 'pays'],
    'Bring green tea. We leave at six.\nAna drives. Dee pays.',
  ],
])('text from a draft that both logs committed %s', async (_name, ofAna, ofBo, expected) => {
  expect(await textAfter(ofAna, ofBo)).toBe(expected);
});

it('if both logs have compacted the draft, its line becomes a conflict instead of repeating words', async () => {
  const text = await textAfter(['six', 'ten'], ['green', 'hot green'], { compacts: true });
  expect(text).toContain('Bring hot green tea.');
  expect(text).toContain('Bring green tea. We leave at ten.');
});

it.each<[string, Replacement, Replacement]>([
  ['the recovered side', ['six', 'ten'], ['green ', '']],
  ['the team', ['green ', ''], ['six', 'ten']],
])('a word of a compacted draft that %s has deleted returns only as a conflict', async (_name, ofAna, ofBo) => {
  const { plain, quoted } = parseConflicts(await textAfter(ofAna, ofBo, { compacts: true }));
  expect([plain[0], quoted[0]].sort()).toEqual(['Bring green tea. We leave at ten.', 'Bring tea. We leave at six.']);
});

describe.each(['Bo', 'Dee'])('Bo recovers with committed lines that he has only in a draft, and %s rejoins', (who) => {
  it.each(['applied', 'uncommitted'])(
    'later changes to them survive if the last entry in Bo’s log was %s',
    async (lastEntry) => {
      const group = await SplitGroup.open({ laptops: 5 });
      const [ana, bo, , dee] = group.laptops;
      const note = await group.office.createNote('Bring tea.');
      await group.lead(ana);
      if (lastEntry === 'uncommitted') {
        const { consensus } = bo.member.lifecycle.requireCluster().parts;
        const { lastIndex } = consensus.status();
        void ana.call('notes.append', { note, text: 'Bring soup.' });
        await group.until('Bo has the entry', () => consensus.status().lastIndex > lastIndex, 1);
      }
      await group.arrange('ACDE');
      await group.replace(ana, note, 'tea.', 'tea.\nBring a tent.\nBring rope.');
      await group.arrange('BD', 'ACE');
      expect(await group.read(bo, note)).toContain('Bring a tent.');
      // A first attempt fails after this step.
      await group.office.time.finish(bo.member.lifecycle.requireCluster().parts.noteSync.prepareRecovery(0));
      await group.recover(bo);
      await group.arrange('ACDE');
      await group.replace(ana, note, '\nBring a tent.', '');
      await group.replace(ana, note, 'rope', 'string');
      const expected = await group.read(dee, note);
      await group.arrange(who === 'Bo' ? 'ABCDE' : 'BD');
      await group.rejoin(who === 'Bo' ? bo : dee);
      expect(await group.read(bo, note)).toBe(expected);
    },
  );
});

describe.each(['a draft', 'the log'])('Bo recovers with a split line that Ana made in %s', (route) => {
  const cases = ['Bo', 'Ana'].flatMap((mover) => [false, true].map((compacts) => ({ mover, compacts })));
  it.each(cases)(
    'no word is lost if $mover moves one half and the other side joins them (compacted: $compacts)',
    async ({ mover, compacts }) => {
      const group = await SplitGroup.open({ laptops: 5 });
      const [ana, bo] = group.laptops;
      const note = await group.office.createNote('- tents rope\n- maps');
      await group.arrange(route === 'a draft' ? 'AB' : 'ACDE');
      await group.replace(ana, note, ' rope', '\n- rope');
      await group.arrange('AB');
      await group.recover(bo);
      await group.arrange('ACDE');
      const [moving, joining] = mover === 'Bo' ? [bo, ana] : [ana, bo];
      await group.replace(moving, note, '- tents\n', '');
      await group.replace(moving, note, 'maps', 'maps\n- tents');
      await group.replace(joining, note, '\n- rope', ' rope');
      if (compacts) for (const laptop of [ana, bo]) await group.compact(laptop);
      await group.arrange('ABCDE');
      await group.rejoin(bo);
      const text = await group.read(ana, note);
      if (compacts) expect(text).toContain('tents rope');
      else expect(text).toBe('- maps\n- tents rope');
    },
  );
});

it.each(['Ana', 'Bo'])(
  'a line that the shared draft left alone stays deleted if %s undoes a change to it',
  async (who) => {
    const group = await SplitGroup.open({ laptops: 4 });
    const [ana, bo] = group.laptops;
    const note = await group.office.createNote('- [ ] tents\n- [ ] maps\n- [ ] soup');
    await group.arrange('AB');
    await group.replace(ana, note, 'tents', 'red tents');
    await group.recover(bo);
    await group.arrange('ACD');
    const [undoing, deleting] = who === 'Ana' ? [ana, bo] : [bo, ana];
    await group.replace(undoing, note, '[ ] soup', '[x] soup');
    await group.replace(undoing, note, '[x] soup', '[ ] soup');
    await group.replace(deleting, note, '\n- [ ] soup', '');
    await group.arrange('ABCD');
    await group.rejoin(bo);
    expect(await group.read(ana, note)).toBe('- [ ] red tents\n- [ ] maps');
  },
);
