import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import type { PersonLine } from '../../../src/api/contract.ts';
import { idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { localNotesOf, notesOf, readText, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { VirtualMember } from '../../support/members/virtual-member.ts';

type Five = [MemberProcess, MemberProcess, MemberProcess, MemberProcess, MemberProcess];

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const pollOn = <T>(laptop: MemberProcess, read: () => Promise<T>) =>
  laptop instanceof VirtualMember ? laptops.poll(read) : expect.poll(read);

const shown = (laptop: MemberProcess, note: string): Promise<string | null> =>
  laptop.call('notes.read', { note, local: true }).then(
    ({ text }) => text,
    () => null,
  );

const untilShown = (laptop: MemberProcess, note: string, text: string): Promise<void> =>
  pollOn(laptop, () => shown(laptop, note)).toBe(text);

/** Replaces the first `old` in the local text. */
async function replace(laptop: MemberProcess, note: string, old: string, insert: string): Promise<void> {
  const from = (await shown(laptop, note))!.indexOf(old);
  await laptop.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] });
}

async function crash(victims: readonly MemberProcess[], ...left: readonly MemberProcess[]): Promise<void> {
  await Promise.all(victims.map((victim) => victim.end('SIGKILL')));
  for (const laptop of left)
    await laptop.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
}

async function untilCommitted(...all: readonly MemberProcess[]): Promise<void> {
  const waits = async (laptop: MemberProcess): Promise<boolean> =>
    (await laptop.call('notes.list', {})).notes.some(({ waiting }) => waiting);
  for (const laptop of all) await pollOn(laptop, () => waits(laptop)).toBe(false);
}

async function untilHeld(laptop: MemberProcess, note: string, count: number): Promise<void> {
  const holders = async () =>
    (await laptop.call('notes.list', {})).notes.find((line) => line.note === note)?.draftHolders;
  await pollOn(laptop, holders).toHaveLength(count);
}

it('two of five laptops write together, and one commits the drafts while their author is away', async () => {
  const [ana, bo, ...others] = (await realLaptops.cluster('Ana', 'Bo', 'Chen', 'Dee', 'Eli')) as Five;
  const plan = await writeNote(ana, 'Plan', 'Monday\n');
  await readText(bo, plan);
  const mirror = await realLaptops.folder();
  await bo.call('mirror.start', { path: mirror });
  await crash(others, ana, bo);

  await replace(ana, plan, 'Monday', 'Monday #trip');
  await untilShown(bo, plan, 'Monday #trip\n');
  await replace(bo, plan, '\n', '\nTuesday\n');
  await untilShown(ana, plan, 'Monday #trip\nTuesday\n');
  await ana.call('notes.rename', { note: plan, title: 'Week' });
  const { note: food } = await ana.call('notes.create', { title: 'Food' });
  await replace(ana, food, '', 'Soup for the [[Week]]');
  await untilShown(bo, food, 'Soup for the [[Week]]');
  for (const note of [plan, food]) await untilHeld(ana, note, 2);

  expect((await bo.call('notes.list', {})).notes).toMatchObject([
    { title: 'Food', preview: 'Soup for the [[Week]]', changedBy: 'Ana', waiting: true },
    { title: 'Week', waiting: true },
  ]);
  const { ranges } = await bo.call('history.authors', { note: plan, to: 14 });
  expect(ranges.map(({ by }) => by?.name)).toEqual(['Ana', 'Bo']);
  expect((await bo.call('history.authors', { note: food })).ranges).toMatchObject([{ by: { name: 'Ana' } }]);
  expect((await bo.call('search', { text: 'soup' })).hits).toMatchObject([{ line: { note: food } }]);
  expect(await bo.call('tags.notes', { tag: 'trip' })).toEqual({ notes: [plan] });
  expect((await bo.call('notes.backlinks', { note: plan })).links).toMatchObject([{ note: food }]);
  const { folder } = await bo.call('notes.export', { path: await realLaptops.folder() });
  expect(await readFile(join(folder, 'Week.md'), 'utf8')).toBe('Monday #trip\nTuesday\n');
  await bo.call('mirror.check', {});
  expect(await readFile(join(mirror, 'Food.md'), 'utf8')).toBe('Soup for the [[Week]]');

  // A draft is not committed.
  expect(await bo.call('notes.read', { note: plan })).toMatchObject({ title: 'Plan', text: 'Monday\n' });
  expect((await bo.now()).waitingEdits).toBe(1);
  const { index } = (await bo.call('history.list', { note: plan })).versions[0]!;
  await expect(bo.call('history.restore', { note: plan, index, timeoutMs: 600_000 })).rejects.toThrow('no-majority');
  const splices = [{ from: 0, to: 0, insert: 'On ' }];
  await expect(ana.call('notes.edit', { note: plan, splices, committed: true, timeoutMs: 300 })).rejects.toThrow(
    'timeout',
  );
  await untilHeld(ana, plan, 2);

  await crash([ana, bo]);
  const boAgain = await realLaptops.restart(bo);
  expect(await shown(boAgain, plan)).toBe('On Monday #trip\nTuesday\n');
  const end = [{ from: 24, to: 24, insert: 'Friday\n' }];
  const waiting = boAgain.call('notes.edit', { note: plan, splices: end, committed: true, timeoutMs: 60_000 });
  const [chen] = await Promise.all(others.slice(0, 2).map((other) => realLaptops.restart(other)));
  expect((await waiting).index).toBeGreaterThan(0);
  await untilCommitted(boAgain);
  const notes = [
    ['Food', 'Soup for the [[Week]]'],
    ['Week', 'On Monday #trip\nTuesday\nFriday\n'],
  ];
  expect(await notesOf(chen!)).toEqual(notes);
  expect((await chen!.call('history.list', { note: food })).versions[0]?.authors).toMatchObject([{ name: 'Ana' }]);

  const anaAgain = await realLaptops.restart(ana);
  await untilCommitted(anaAgain);
  expect(await notesOf(anaAgain)).toEqual(notes);
  expect([anaAgain, boAgain].flatMap(({ notices }) => notices)).toEqual([]);
});

it('a returning laptop gets notes and cursors from its only neighbour, and keeps the drafts when it leaves', async () => {
  const [ana, bo, away] = (await realLaptops.cluster('Ana', 'Bo', 'Chen')) as Five;
  await ana.call('setVotes', { votes: 'shrink' });
  await away.end('SIGTERM');
  await ana.until('two vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
  const long = Array.from({ length: 20_000 }, (_, i) => `第 ${i} 行 of a long note\n`).join('');
  const plan = await writeNote(ana, 'Plan', 'Monday\n');
  const book = await writeNote(ana, 'Book', long);
  await crash([bo], ana);
  const chen = await realLaptops.restart(away);
  await untilShown(chen, plan, 'Monday\n');
  await expect.poll(async () => (await shown(chen, book)) === long).toBe(true);

  let people: readonly PersonLine[] = [];
  ana.client.on('presence', (presence) => (people = presence.people));
  await ana.call('subscribe', { topics: ['status', 'presence'] });
  await ana.call('notes.open', { note: plan });
  await replace(chen, plan, '', 'On ');
  await untilShown(ana, plan, 'On Monday\n');
  const { epoch, version } = await chen.call('notes.open', { note: plan });
  await chen.call('presence.show', { selection: { note: plan, epoch, version, anchor: 3, head: 9 } });
  await expect.poll(() => people).toMatchObject([{ member: idOf(chen), selection: { anchor: 3, head: 9 } }]);
  await replace(ana, plan, '', 'Rain\n');
  await expect.poll(() => people).toMatchObject([{ selection: { anchor: 8, head: 14 } }]);
  await untilHeld(ana, plan, 2);

  await chen.call('leave', { force: true, timeoutMs: 1 });
  const found = (await chen.call('found.list', {})).texts.find(({ title }) => title === 'Plan');
  expect(await chen.call('found.read', { id: found!.id })).toEqual({ text: 'Rain\nOn Monday\n' });
  const { copy } = (await chen.call('copies.list', {})).copies[0]!;
  expect(await chen.call('copies.read', { copy, note: plan })).toMatchObject({
    title: 'Plan',
    text: 'Rain\nOn Monday\n',
  });
  expect((await chen.call('copies.open', { copy })).notes.map(({ title }) => title).sort()).toEqual(['Book', 'Plan']);
});

it("a recovery commits the drafts, including text that was never in the recovering laptop's log", async () => {
  const [ana, bo, away] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Five;
  const plan = await writeNote(ana, 'Plan', 'Monday\n');
  await readText(away, plan);
  await ana.call('setVotes', { votes: 'shrink' });
  await away.end('SIGTERM');
  await ana.until('two vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
  await ana.call('notes.edit', { note: plan, splices: [{ from: 7, to: 7, insert: 'Tuesday\n' }], committed: true });
  await crash([bo], ana);
  await replace(ana, plan, 'Monday', 'Sunday');
  const chen = await laptops.restart(away);
  await untilShown(chen, plan, 'Sunday\nTuesday\n');
  await untilHeld(ana, plan, 2);
  await crash([ana], chen);
  await chen.call('recover', { clusterName: 'Field team', lost: [] });
  await untilCommitted(chen);
  expect(await localNotesOf(chen)).toEqual([['Plan', 'Sunday\nTuesday\n']]);
});

it('edits from two disconnected laptops are merged word by word, and both users are notified', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as Five;
  const word = await writeNote(ana, 'Word', 'Drop the carousel\n');
  const line = await writeNote(ana, 'Line', 'We meet at nine. We are back on Sunday.\n');
  await readText(bo, line);
  await replace(bo, line, '', ''); // persists the commit index
  await crash([bo], ana);
  await replace(ana, word, 'Drop', 'Redesign');
  await replace(ana, line, 'nine', 'ten');
  await crash([ana]);
  const boAgain = await laptops.restart(bo);
  await replace(boAgain, word, 'Drop', 'Keep');
  await replace(boAgain, line, 'Sunday', 'Monday');
  for (const note of [word, line]) await untilHeld(boAgain, note, 1);
  const anaAgain = await laptops.restart(ana);
  await untilCommitted(anaAgain, boAgain);
  expect(await readText(anaAgain, line)).toBe('We meet at ten. We are back on Monday.\n');
  expect((await readText(anaAgain, word)).match(/\w+ the carousel/g)?.sort()).toEqual([
    'Keep the carousel',
    'Redesign the carousel',
  ]);
  const notices = () => [anaAgain, boAgain].flatMap((laptop) => laptop.notices);
  await laptops.poll(notices).toContainEqual(expect.objectContaining({ type: 'two-versions', note: word }));
});
