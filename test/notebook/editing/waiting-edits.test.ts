import { afterEach, expect, it } from 'vitest';
import { CallError, type MemberProcess } from '../../support/members/harness.ts';
import { appendText, localNotesOf, notesOf, readText } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

it('text that is typed without a majority survives a crash and is committed later', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const { note } = await ana.call('notes.create', { title: 'Field trip' });
  await appendText(ana, note, 'Together. ');
  await readText(chen, note);
  // With a graceful shutdown, Chen alone would be a majority.
  await Promise.all([ana.end('SIGKILL'), bo.end('SIGKILL')]);
  await chen.until('it is alone', ({ cluster }) => cluster?.reachable === 1);
  const kept = await chen.call('notes.edit', { note, splices: [{ from: 10, to: 10, insert: 'Alone. ' }] });
  expect(kept.index).toBeNull();
  await chen.until('an edit waits', ({ waitingEdits }) => waitingEdits === 1);
  await chen.end('SIGKILL');

  const chenBack = await laptops.restart(chen);
  expect(chenBack.status.waitingEdits).toBe(1);
  expect((await chenBack.call('notes.read', { note, local: true })).text).toBe('Together. Alone. ');
  expect((await chenBack.call('notes.read', { note })).text).toBe('Together. ');
  const boBack = await laptops.restart(bo);
  await chenBack.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
  expect(await readText(boBack, note)).toBe('Together. Alone. ');
});

it('notes that are created, edited, renamed and deleted without a majority survive a crash and reach the others once', async () => {
  const [ana, bo, [minutes = '', old = '']] = await withoutMajority('Minutes', 'Old');
  expect(await ana.call('notes.rename', { note: minutes, title: 'Minutes of Friday' })).toEqual({ index: null });
  await write(ana, minutes, 'typed alone');
  const { note: fresh, index } = await ana.call('notes.create', { title: 'Fresh' });
  expect(index).toBeNull();
  await write(ana, fresh, 'in a new note');
  await ana.call('notes.rename', { note: fresh, title: 'Fresh ideas' });
  const { note: mistake } = await ana.call('notes.create', { title: 'Mistake' });
  await write(ana, mistake, 'not needed');
  for (const note of [mistake, old]) await ana.call('notes.delete', { note });

  const shown = [
    ['Fresh ideas', true],
    ['Minutes of Friday', true],
  ];
  expect((await listed(ana)).sort()).toEqual(shown);
  await ana.end('SIGKILL');
  const again = await laptops.restart(ana);
  expect((await listed(again)).sort()).toEqual(shown);
  expect(await again.call('notes.read', { note: fresh, local: true })).toMatchObject({
    title: 'Fresh ideas',
    text: 'in a new note',
  });
  await expect(again.call('notes.edit', { note: old, splices: [{ from: 0, to: 0, insert: 'x' }] })).rejects.toThrow(
    CallError,
  );

  const back = await laptops.restart(bo);
  await allSent(again);
  const expected = [
    ['Fresh ideas', 'in a new note'],
    ['Minutes of Friday', 'typed alone'],
  ];
  expect(await notesOf(back)).toEqual(expected);
  expect(await localNotesOf(again)).toEqual(expected);
  expect((await listed(again)).sort()).toEqual(shown.map(([title]) => [title, false]));
  expect(again.notices).toEqual([]);
});

it('deleted notes have no pending edits after a restart', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  for (let i = 0; i < 40; i++) {
    const { note } = await ana.call('notes.create', { title: `Note ${i}` });
    await appendText(ana, note, 'Text.');
    if (i % 2 === 0) await ana.call('notes.delete', { note });
  }
  for (const { note } of (await ana.call('notes.list', {})).notes) await ana.call('notes.delete', { note });
  await ana.end('SIGKILL');
  expect((await laptops.restart(ana)).status.waitingEdits).toBe(0);
});

/** Creates a cluster of two with these notes, and then stops Bo. */
async function withoutMajority(
  ...titles: readonly string[]
): Promise<[ana: MemberProcess, bo: MemberProcess, notes: string[]]> {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const notes: string[] = [];
  for (const title of titles) notes.push((await ana.call('notes.create', { title })).note);
  for (const note of notes) await bo.call('notes.read', { note, linearizable: true });
  await bo.end('SIGKILL');
  await ana.until('the majority is lost', ({ cluster }) => cluster !== null && cluster.lostMajority !== null);
  return [ana, bo, notes];
}

const write = (member: MemberProcess, note: string, insert: string): Promise<unknown> =>
  member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });

const listed = async (member: MemberProcess): Promise<[title: string, waiting: boolean][]> =>
  (await member.call('notes.list', {})).notes.map(({ title, waiting }) => [title, waiting]);

const allSent = (member: MemberProcess): Promise<unknown> =>
  member.until('nothing waits', ({ waitingEdits, cluster }) => waitingEdits === 0 && cluster?.leader !== null, 60_000);
