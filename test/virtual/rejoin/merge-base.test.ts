import { describe, expect, it } from 'vitest';
import { foldersWith } from '../support/decoded-files.ts';
import { readWholeFile } from '../../../src/storage/files/file-layer.ts';
import { writeFileDurably } from '../../../src/storage/files/durable-file.ts';
import { Reader } from '../visitors/reader.ts';
import type { Laptop } from '../support/laptop.ts';
import { mergeBasesOn, notesOn, SplitGroup, textsOn } from './split-group.ts';

const plan = 'We leave on Monday.\n\nThe bus costs 10 euros.\n';

/** Chen recovers alone, and both sides change the first line. */
async function split() {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote(plan);
  const secret = await group.office.createNote('The salary is 4000 euros.', 'Salaries');
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, 'We', 'They');
  await group.replace(ana, note, 'Monday', 'Friday');
  const expectMerged = async () => {
    expect([await group.read(ana, note), group.copies()]).toEqual([plan.replace(/.*/, 'They leave on Friday.'), []]);
  };
  return { group, ana, bo, chen, note, secret, expectMerged };
}

describe('The merge base', () => {
  it('is saved at startup if the group was split under an earlier release', async () => {
    const { group, ana, chen, expectMerged } = await split();
    await group.loseMergeBases(chen);
    for (const laptop of [ana, chen]) await group.compact(laptop);
    await group.arrange('ABC');
    await group.rejoin(chen);
    await expectMerged();
  });

  it('is fetched by a newcomer, which may be the first to rejoin', async () => {
    const { group, ana, chen } = await split();
    for (const laptop of [ana, chen]) await group.compact(laptop);
    const dee = await group.addLaptop();
    await group.arrange('AB', 'CD');
    await group.call(dee, 'joinByInvite', { link: (await group.call(chen, 'createInvite', {})).link });
    await group.office.time.pass(5_000);
    expect(mergeBasesOn(dee)).toHaveLength(1);
  });

  it('is passed on by a laptop that has fetched it', async () => {
    const { group, ana, bo, chen, note } = await split();
    for (const laptop of [ana, chen]) await group.compact(laptop);
    await group.arrange('AC');
    await group.rejoin(ana);
    await group.loseMergeBases(chen);
    await group.replace(bo, note, '10', '15');
    await group.arrange('ABC');
    await group.rejoin(bo);
    expect([ana, bo, chen].map((laptop) => mergeBasesOn(laptop).length)).toEqual([1, 1, 0]);
    expect(await group.read(chen, note)).toBe('They leave on Friday.\n\nThe bus costs 15 euros.\n');
  });

  it('loses the text and title of a purged note, including an edit that was uncommitted at the fork', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [, , chen] = group.laptops;
    const secret = await group.office.createNote('4000 euros', 'Salaries');
    await group.lead(chen);
    group.office.arrange('AB');
    await group.replace(chen, secret, 'euros', 'euros plus a bonus');
    await group.arrange('AB');
    await group.recover(chen);
    expect(await foldersWith('plus a bonus', chen.disk)).toContain('/data/snapshots/merge-bases');
    await group.purge(chen, secret);
    await group.office.time.pass(6_000);
    for (const text of ['4000 euros', 'Salaries', 'plus a bonus'])
      expect(await foldersWith(text, chen.disk)).toEqual([]);
    expect(mergeBasesOn(chen)).toHaveLength(1);
  });

  it('is redacted at startup if an earlier release has emptied the bin', async () => {
    const { group, ana, chen, secret, expectMerged } = await split();
    const path = mergeBasesOn(chen)[0]!;
    const unredacted = await readWholeFile(path, chen.disk);
    await group.purge(chen, secret);
    await group.compact(ana);
    await group.restart(chen, () => writeFileDurably(path, unredacted, chen.disk));
    expect(await foldersWith('4000 euros', chen.disk)).toEqual([]);
    await group.arrange('ABC');
    await group.rejoin(chen);
    await expectMerged();
  });

  it('is rebuilt from the log if its file is damaged', async () => {
    const { group, ana, chen, expectMerged } = await split();
    await group.restart(chen, () => writeFileDurably(mergeBasesOn(chen)[0]!, Buffer.from('noise'), chen.disk));
    for (const laptop of [ana, chen]) await group.compact(laptop);
    await group.arrange('ABC');
    await group.rejoin(chen);
    await expectMerged();
  });

  it('is deleted once everyone is back and 30 days have passed, but not after one wrong date', async () => {
    const { group, ana, bo, chen } = await split();
    const countAfter = async (days: number) => {
      chen.setDate(days * 24 * 60 * 60_000);
      await group.restart(chen);
      return mergeBasesOn(chen).length;
    };
    expect([await countAfter(400), await countAfter(0)]).toEqual([1, 1]);
    await group.arrange('ABC');
    for (const laptop of [ana, bo]) await group.rejoin(laptop);
    expect([await countAfter(29), await countAfter(400), await countAfter(31)]).toEqual([1, 1, 1]);
    for (const laptop of [ana, bo, chen]) laptop.closeLid();
    await group.office.time.pass(24 * 60 * 60_000);
    for (const laptop of [ana, bo, chen]) laptop.openLid();
    await group.office.gather();
    await group.compact(chen);
    expect(mergeBasesOn(chen)).toEqual([]);
  });
});

describe('After compaction, an entry that was uncommitted at the fork', () => {
  it.each([
    ['a new line', '10 euros.\nBring a tent.'],
    ['a changed word', '15 euros.'],
  ])('is kept if only the recovering leader had it (%s)', async (_kind, ending) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, , chen, , eva] = group.laptops;
    const note = await group.office.createNote(plan);
    await group.lead(chen);
    group.office.arrange('ABD', 'CE');
    await group.replace(eva, note, '10 euros.', ending);
    await group.arrange('ABD');
    await group.recover(chen);
    await group.replace(ana, note, 'We', 'They');
    for (const laptop of [ana, chen]) await group.compact(laptop);
    await group.arrange('ABCD');
    await group.rejoin(chen);
    expect(textsOn(ana)).toEqual([`They leave on Monday.\n\nThe bus costs ${ending}\n`]);
  });

  it.each(['Ana', 'Bo'])('is not applied again if the team, now led by %s, has committed it too', async (leader) => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote(plan);
    await group.lead(ana);
    const { consensus } = chen.member.lifecycle.requireCluster().parts;
    const { lastIndex } = consensus.status();
    void ana.call('notes.append', { note, text: 'Bring a tent.\nCancel the hotel.' });
    await group.until('Chen has the entry', () => consensus.status().lastIndex > lastIndex, 1);
    await group.arrange('AB');
    expect(textsOn(chen)).toEqual([plan]);
    await group.recover(chen);
    if (leader === 'Bo') await group.lead(bo);
    await group.replace(bo, note, 'tent.\nCancel the hotel.', 'rope.');
    await group.replace(chen, note, 'We', 'They');
    for (const laptop of [ana, chen]) await group.compact(laptop);
    await group.arrange('ABC');
    await group.rejoin(chen);
    expect(textsOn(ana)).toEqual(['They leave on Monday.\n\nThe bus costs 10 euros.\nBring a rope.\n']);
  });

  describe.each(['complete', 'compacted'])('is not repeated after the team has undone it (own log %s)', (log) => {
    type Change = (laptop: Laptop, note: string) => Promise<unknown>;
    const pin: Change = (laptop, note) => laptop.call('notes.pin', { note, pinned: true });
    const unpin: Change = (laptop, note) => laptop.call('notes.pin', { note, pinned: false });
    const remove: Change = (laptop, note) => laptop.call('notes.delete', { note });
    const restore: Change = (laptop, note) => laptop.call('bin.restore', { note });

    it.each([
      ['a pin', pin, unpin],
      ['an unpin', unpin, pin],
      ['a deletion', remove, restore],
      ['a restore', restore, remove],
    ])('if it is %s', async (_kind, change, undo) => {
      const snapshots = { everyEntries: 10, everyBytes: Infinity, trailingEntries: 0 };
      const group = await SplitGroup.open({ laptops: 3, snapshots });
      const [ana, bo, chen] = group.laptops;
      const note = await group.office.createNote(plan);
      if (change === unpin || change === restore) await group.office.time.finish(undo(ana, note));
      await group.lead(ana);
      const { consensus } = chen.member.lifecycle.requireCluster().parts;
      const { lastIndex } = consensus.status();
      void change(ana, note);
      await group.until('Chen has the entry', () => consensus.status().lastIndex > lastIndex, 1);
      await group.arrange('AB');
      await group.recover(chen);
      await group.lead(bo);
      await group.office.time.finish(undo(ana, note));
      for (const laptop of log === 'compacted' ? [ana, chen] : [ana])
        for (let count = 0; count < 12; count++) await group.create(laptop, 'Filler', '');
      await group.arrange('ABC');
      const summary = notesOn(ana).summary(note);
      await group.rejoin(chen);
      expect(notesOn(ana).summary(note)).toEqual(summary);
    });
  });
});

it.each(['kept', 'lost'])('a removed tag hides its note from visitors when the merge base is %s', async (base) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const note = await group.office.createNote('- Budget\n\nSalaries follow.\n\n#clients\n');
  const { visit } = await group.call(ana, 'visits.create', { scope: { type: 'tag', tag: 'clients' } });
  await group.office.gather();
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, '#clients', 'Internal');
  await group.replace(ana, note, '- Budget', '- Budget\n- Holidays #team');
  for (const laptop of [ana, chen]) await group.compact(laptop);
  if (base === 'lost') await group.loseMergeBases(chen);
  await group.arrange('ABC');
  await group.rejoin(chen);
  const mia = new Reader(ana, visit);
  await group.office.time.finish(mia.connect());
  expect([mia.titles, group.copies()]).toEqual([[], base === 'lost' ? ['Plan'] : []]);
  expect(await group.read(ana, note)).toContain('Holidays #team');
});
