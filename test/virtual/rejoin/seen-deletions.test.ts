import { expect, it } from 'vitest';
import { clusterOf, notesOn, SplitGroup } from './split-group.ts';

it('an author is told of a deletion that has the same log index as her own in the abandoned epoch', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.create(ana, 'Plan', 'We leave on Monday.');
  await group.office.gather();
  await group.arrange('AB');
  await group.recover(chen);
  await group.office.time.pass(5_000);
  while (clusterOf(ana).lastIndex !== clusterOf(chen).lastIndex) {
    const behind = clusterOf(ana).lastIndex < clusterOf(chen).lastIndex ? ana : chen;
    await group.call(behind, 'registers.set', { name: 'filler', value: '' });
  }
  for (const laptop of [ana, chen]) await group.call(laptop, 'notes.delete', { note });
  await group.office.time.pass(1_000);
  expect(notesOn(bo).inBin(note)?.deletion.index ?? null).toBe(notesOn(chen).inBin(note)?.deletion.index ?? null);

  await group.arrange('ABC');
  await group.rejoin(ana);
  const { lines } = (await group.call(ana, 'inbox.list', {})).deletions;
  expect(lines).toMatchObject([{ type: 'deleted', note, isNew: true, origin: { by: 'Chen' } }]);
});
