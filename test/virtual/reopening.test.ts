import { expect, it, onTestFinished, vi } from 'vitest';
import { NotesState } from '../../src/notes/state/state-machine.ts';
import { memberFormatOf } from '../../src/storage/identity/member-file.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

it.each([100, 500, 900, 1_100, 1_500, 2_100])(
  'a note opens and accepts an edit after a crash %i ms into the slow sync of an applied entry',
  async (afterMs) => {
    const office = await Office.open({ laptops: 3 });
    onTestFinished(() => office.close());
    const { time, laptops } = office;
    const note = await office.createNote('tents');
    const [slow, other] = laptops.filter(({ member }) => member.status().cluster?.role === 'follower') as [
      Laptop,
      Laptop,
    ];
    const window = await time.finish(slow.open(note));
    await time.pass(2_000);

    slow.hardware.syncMs = () => 1_000;
    await time.finish(other.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Two ' }] }));
    expect(await time.until(() => window.text === 'Two tents', 500)).toBe(true);
    office.arrange();
    window.replace({ from: 9, to: 9, insert: '!' });
    await time.pass(afterMs);
    slow.crash();

    await time.finish(slow.start());
    await time.pass(100);
    await time.finish(slow.call('notes.append', { note, text: 'Maps' }));
    expect((await office.gather())[0]!.text.trimEnd()).toBe('Two tents!\nMaps');
  },
);

it('member.json records the new format each time the feature level rises', async () => {
  const office = await Office.open({ laptops: 1 });
  onTestFinished(() => office.close());
  const bo = await office.addLaptop();
  const level = vi.spyOn(NotesState.prototype, 'featureLevel', 'get');
  onTestFinished(() => level.mockRestore());
  const savedFormat = () => JSON.parse(Buffer.from(bo.disk.contentOf('/data/member.json')).toString()).formatVersion;

  level.mockReturnValue(6);
  await office.time.finish(bo.call('create', { clusterName: 'Home' }));
  await office.time.pass(1_000);
  expect(savedFormat()).toBe(memberFormatOf(6));
  level.mockReturnValue(7);
  await office.time.finish(bo.call('setName', { name: 'Bob' }));
  await office.time.pass(1_000);
  expect(savedFormat()).toBe(memberFormatOf(7));
});
