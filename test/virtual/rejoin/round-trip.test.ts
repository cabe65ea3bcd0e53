import { describe, expect, it } from 'vitest';
import { notesOn, SplitGroup } from './split-group.ts';

describe.each([
  { hasRivalEntry: true, isCompacted: false, first: 'Ana' },
  { hasRivalEntry: true, isCompacted: true, first: 'Eva' },
  { hasRivalEntry: false, isCompacted: true, first: 'Ana' },
  { hasRivalEntry: false, isCompacted: false, first: 'Eva' },
])("When Ana joins Eva's epoch, and both then rejoin the team (%o)", ({ hasRivalEntry, isCompacted, first }) => {
  it('nothing that Ana carried over is applied again, and their own work is merged', async () => {
    const group = await SplitGroup.open({ laptops: 5 });
    const { office } = group;
    const [ana, bo, , , eva] = group.laptops;
    const plan = await office.createNote('Plan\n\nBus\n\nEnd\n');
    const diary = await office.createNote('Monday\n', 'Diary');
    const list = await office.createNote('Tents\n', 'List');
    const old = await office.createNote('Old\n', 'Old');
    await group.call(ana, 'notes.delete', { note: old });
    await group.lead(hasRivalEntry ? eva : bo);
    office.arrange('ABCD');
    await group.replace(eva, diary, 'Monday', 'Friday');
    await group.arrange('ABCD');
    await group.recover(eva);

    await group.replace(bo, plan, 'Bus', 'Bus\nThe price is 10 euros.');
    await group.replace(bo, plan, 'End', 'End\nCancel the hotel.');
    await group.call(bo, 'notes.rename', { note: plan, title: 'Trip' });
    await group.call(bo, 'notes.pin', { note: diary, pinned: true });
    await group.call(bo, 'notes.delete', { note: list });
    await group.call(bo, 'bin.restore', { note: old });
    const draft = await group.create(bo, 'Draft', 'Scrap this.');
    await group.arrange('AE', 'BCD');
    await group.rejoin(ana);

    await group.replace(eva, plan, 'Plan', 'Our plan');
    await group.replace(bo, plan, '10', '15');
    await group.replace(bo, plan, '\nCancel the hotel.', '');
    await group.call(bo, 'notes.rename', { note: plan, title: 'Tour' });
    await group.call(bo, 'notes.pin', { note: diary, pinned: false });
    await group.call(bo, 'bin.restore', { note: list });
    if (isCompacted) await group.compact(bo);
    for (const note of [old, draft]) await group.call(bo, 'notes.delete', { note });
    await group.arrange('ABCDE');
    for (const laptop of first === 'Ana' ? [ana, eva] : [eva, ana]) await group.rejoin(laptop);

    expect(Object.fromEntries((await office.gather()).map(({ title, text }) => [title, text]))).toEqual({
      Tour: 'Our plan\n\nBus\nThe price is 15 euros.\n\nEnd\n',
      Diary: 'Friday\n',
      List: 'Tents\n',
    });
    expect([notesOn(bo).summary(diary)?.pinned, office.warningsIn(plan), group.copies()]).toEqual([false, [], []]);
  });
});

it('a pin is not repeated if a laptop from a later epoch has already carried it over and undone it', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Plan');
  await group.arrange('AC');
  await group.recover(bo);
  await group.call(chen, 'notes.pin', { note, pinned: true });
  await group.office.time.pass(1_000);
  await group.arrange();
  await group.recover(chen);
  await group.call(chen, 'notes.pin', { note, pinned: false });
  await group.arrange('BC');
  await group.rejoin(chen);
  await group.arrange('ABC');
  await group.rejoin(ana);
  expect(notesOn(bo).summary(note)?.pinned).toBe(false);
});

it("a rename by the team is not mistaken for a reverted pin once the team's log is compacted", async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo, , , eva] = group.laptops;
  const note = await group.office.createNote('Plan');
  await group.arrange('ABCD');
  await group.recover(eva);
  await group.create(bo, 'Diary', 'Rain');
  await group.arrange('AE', 'BCD');
  await group.rejoin(ana);
  await group.call(eva, 'notes.pin', { note, pinned: true });
  await group.call(bo, 'notes.rename', { note, title: 'Trip' });
  await group.compact(bo);
  await group.arrange('BCDE');
  await group.rejoin(eva);
  expect(notesOn(bo).summary(note)).toMatchObject({ title: 'Trip', pinned: true });
});

it.each(['Ana', 'Chen'])(
  'a line stays deleted when two epochs bring it to a third, and %s rejoins first',
  async (first) => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Tents');
    const other = await group.office.createNote('Diary');
    // Bo logs an entry that the others replace, so that the stamps of the two logs can collide.
    await group.lead(bo);
    group.office.arrange('AC');
    void bo.call('notes.pin', { note: other, pinned: true });
    await group.arrange('AC');
    await group.recover(bo);
    await group.replace(ana, note, 'Tents', 'Tents\nRope\nOil\nMaps\nTea');
    await group.arrange();
    await group.recover(chen);
    await group.replace(chen, note, 'Rope\n', '');
    await group.replace(ana, note, 'Maps\n', '');
    let room = 'B';
    for (const laptop of first === 'Ana' ? [ana, chen] : [chen, ana]) {
      room += laptop.name.charAt(0);
      await group.arrange(room);
      await group.rejoin(laptop);
    }
    expect(await group.read(bo, note)).toBe('Tents\nOil\nTea');
  },
);
