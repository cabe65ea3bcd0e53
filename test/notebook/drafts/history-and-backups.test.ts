import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { addImage, imageFiles, namesOf } from '../../support/members/images.ts';
import { notesOf, readText, writeNote } from '../../support/members/notes.ts';

type Two = [MemberProcess, MemberProcess];
const minutes = 'We decided something that matters.\nThe hall is booked.\n'.repeat(4) + 'End of the minutes';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const shown = async (laptop: MemberProcess, note: string): Promise<string> =>
  (await laptop.call('notes.read', { note, local: true })).text;

async function overwrite(laptop: MemberProcess, note: string, insert: string): Promise<void> {
  await laptop.call('notes.edit', { note, splices: [{ from: 0, to: (await shown(laptop, note)).length, insert }] });
}

async function versionTexts(laptop: MemberProcess, note: string, local: boolean): Promise<string[]> {
  const { versions } = await laptop.call('history.list', { note, local });
  const read = versions.map(({ index }) => laptop.call('history.read', { note, index, local }));
  return (await Promise.all(read)).map(({ text }) => text);
}

async function loseMajority(left: MemberProcess, gone: MemberProcess): Promise<void> {
  await gone.end('SIGKILL');
  await left.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
}

async function draftHolders(laptop: MemberProcess, note: string): Promise<unknown> {
  return (await laptop.call('notes.list', {})).notes.find((each) => each.note === note)?.draftHolders;
}

it('text wiped without a majority is kept in the local history, and can be restored after a restart', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as Two;
  const plan = await writeNote(ana, 'Plan', 'Monday\n');
  await loseMajority(ana, bo);
  const { note } = await ana.call('notes.create', { title: 'Minutes' });
  for (const text of [minutes, 'x']) await overwrite(ana, note, text);
  await overwrite(ana, plan, 'Friday\n');
  expect(await versionTexts(ana, note, true)).toEqual(['x', minutes]);
  await laptops.poll(() => draftHolders(ana, note)).toHaveLength(1);
  await ana.end('SIGKILL');

  const again = await laptops.restart(ana);
  expect(await versionTexts(again, plan, true)).toEqual(['Friday\n', 'Monday\n']);
  expect(await versionTexts(again, plan, false)).toEqual(['Monday\n']);
  const { versions } = await again.call('history.list', { note, local: true });
  expect(versions).toMatchObject([
    { waiting: true, authors: [{ name: 'Ana' }], what: { type: 'changed', removed: { lines: 9 } } },
    { waiting: true, what: { type: 'began' } },
  ]);
  await again.call('history.restore', { note, index: versions[1]!.index, local: true });
  expect(await versionTexts(again, note, true)).toEqual([minutes, 'x', minutes]);

  await laptops.restart(bo);
  await again.until('all is committed', ({ waitingEdits }) => waitingEdits === 0);
  expect(await versionTexts(again, note, false)).toEqual([minutes, 'x', minutes]);
});

it('a local backup contains everything the user sees, and restores with its attachments and history', async () => {
  const [ana, bo] = (await realLaptops.cluster('Ana', 'Bo')) as Two;
  const plan = await writeNote(ana, 'Plan', 'Monday\n');
  const old = await writeNote(ana, 'Old', 'Over\n');
  const binned = await writeNote(ana, 'Binned', 'Needed after all\n');
  await ana.call('notes.delete', { note: binned });
  await loseMajority(ana, bo);
  const image = await addImage(ana);
  const { note } = await ana.call('notes.create', { title: 'Minutes' });
  const withImage = `![](attachments/${image.name})`;
  for (const text of [minutes, withImage]) await overwrite(ana, note, text);
  await overwrite(ana, plan, 'Friday\n');
  await expect.poll(() => draftHolders(ana, plan)).toHaveLength(1);
  await ana.call('notes.rename', { note: plan, title: 'Week' });
  await ana.call('notes.pin', { note: plan, pinned: true });
  await ana.call('notes.delete', { note: old });
  await ana.call('bin.restore', { note: binned });

  const path = join(await realLaptops.folder(), 'camp.raftpad');
  expect(await ana.call('backup.save', { path })).toMatchObject({ notes: 3, waiting: 0 });
  expect(await ana.call('notes.read', { note: plan })).toMatchObject({ title: 'Plan', text: 'Monday\n' });

  const chen = await realLaptops.start({ name: 'Chen' });
  await chen.call('backup.restore', { path });
  expect(await notesOf(chen)).toEqual([
    ['Binned', 'Needed after all\n'],
    ['Minutes', withImage],
    ['Week', 'Friday\n'],
  ]);
  expect((await chen.call('notes.list', {})).notes.find(({ pinned }) => pinned)?.note).toBe(plan);
  expect(await versionTexts(chen, note, false)).toEqual([withImage, minutes]);
  expect(await imageFiles(chen.dataDirectory)).toEqual(namesOf(image));
  await chen.call('notes.edit', { note: plan, splices: [{ from: 0, to: 0, insert: 'On ' }], committed: true });
  expect(await readText(chen, plan)).toBe('On Friday\n');
});

it.each(['', 'x', 'The hall'])(
  'two laptops that restore the same version over "%s" do not duplicate its text',
  async (accident) => {
    const both = (await laptops.cluster('Ana', 'Bo')) as Two;
    const [ana, bo] = both;
    const note = await writeNote(ana, 'Minutes', minutes);
    await readText(bo, note);
    await bo.call('notes.edit', {
      note,
      splices: [{ from: 0, to: minutes.length, insert: accident }],
      committed: true,
    });
    await readText(ana, note);
    const { index } = (await ana.call('history.list', { note })).versions[1]!;
    await Promise.all(both.map((laptop) => laptop.call('history.restore', { note, index })));
    for (const laptop of both) await laptop.until('all is committed', ({ waitingEdits }) => waitingEdits === 0);
    for (const laptop of both) await laptops.poll(() => readText(laptop, note)).toBe(minutes);
  },
);
