import { afterAll, beforeAll, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { appendText, notesOf, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
let ana: MemberProcess;
beforeAll(async () => {
  [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
});
afterAll(() => laptops.close());

async function write(title: string, text = '.'): Promise<string> {
  const { note } = await ana.call('notes.create', { title });
  await appendText(ana, note, text);
  return note;
}

const textOf = async (note: string): Promise<string> => (await ana.call('notes.read', { note, local: true })).text;

it('the tag index is updated after edits and deletions', async () => {
  const first = await write('A', '#Travel #food');
  const second = await write('B');
  expect((await ana.call('tags.notes', { tag: 'TRAVEL' })).notes).toEqual([first]);
  await appendText(ana, second, ' #travel');
  expect((await ana.call('tags.list', {})).tags).toEqual([
    { tag: 'travel', notes: 2 },
    { tag: 'food', notes: 1 },
  ]);
  await ana.call('notes.delete', { note: first });
  expect((await ana.call('tags.notes', { tag: 'travel' })).notes).toEqual([second]);
});

it('two quick renames update the links in many notes, and keep headings, labels and code', async () => {
  const note = await write('Trip');
  const linking = await Promise.all(
    Array.from({ length: 80 }, () => write('Day', '[[trip#Food|eat]] `[[Trip]]` [[Trips]]')),
  );
  await Promise.all(['Journey', 'Tour [1]'].map((title) => ana.call('notes.rename', { note, title })));
  for (const each of linking) expect(await textOf(each)).toBe('[[Tour ［1］#Food|eat]] `[[Trip]]` [[Trips]]');
  expect((await ana.call('notes.backlinks', { note })).links).toHaveLength(80);
});

const targetOf = async (title: string): Promise<string | undefined> =>
  (await ana.call('links.targets', { title })).targets[0]?.note;

it('renaming a note to a title with quotation marks keeps the front matter of notes that link to it valid', async () => {
  const target = await write('Outline');
  const linking = await write('Linking', '---\nup: "[[Outline]]"\n---\n[[Outline]]');
  await ana.call('notes.rename', { note: target, title: 'The "big" one' });
  expect(await textOf(linking)).toBe('---\nup: "[[The ＂big＂ one]]"\n---\n[[The "big" one]]');
});

it('links keep pointing to the note that had the title first', async () => {
  const older = await write('Kiosk');
  const linking = await write('C', 'See [[Kiosk]]');
  const newer = await write('Kiosk');
  expect([await targetOf('KIOSK'), (await ana.call('notes.backlinks', { note: newer })).links]).toEqual([older, []]);
  await ana.call('notes.rename', { note: newer, title: 'Kiosk B' });
  expect((await ana.call('notes.backlinks', { note: older })).links).toEqual([
    { note: linking, title: 'C', place: [4, 13] },
  ]);
});

it('links keep their targets when a title is duplicated, corrected or swapped', async () => {
  const budget = await write('Budget');
  const plan = await write('Plan');
  const linking = await write('D', '[[Plan]] [[Budget]]');
  for (const title of ['Budget', 'Plan', 'Budget']) {
    await ana.call('notes.rename', { note: plan, title });
    expect([await textOf(linking), await targetOf('Plan'), await targetOf('Budget')]).toEqual([
      '[[Plan]] [[Budget]]',
      plan,
      budget,
    ]);
  }
  await ana.call('notes.rename', { note: budget, title: 'Plan' });
  expect([await textOf(linking), await targetOf('Budget')]).toEqual(['[[Budget]] [[Plan]]', plan]);
});

it('updating a link inserts no bidi marks, and does not move its note in the list', async () => {
  const note = await write('Fees');
  const linking = await write('E', 'See [[Fees]] and pay 120');
  const facts = async (): Promise<unknown> => {
    const line = (await ana.call('notes.list', {})).notes.find((each) => each.note === linking)!;
    return [line.changedIndex, line.changedAtMs];
  };
  const before = await facts();
  await ana.call('notes.rename', { note, title: '\u202eFees B' });
  expect([await textOf(linking), await targetOf('Fees B'), await facts()]).toEqual([
    'See [[Fees B]] and pay 120',
    note,
    before,
  ]);
});

it('an offline rename restores no deleted notes, and merges with other edits to the linking lines', async () => {
  const [eva, bo] = (await laptops.cluster('Eva', 'Bo', 'Chen')) as [MemberProcess, MemberProcess];
  const map = await writeNote(eva, 'Map', 'North');
  const codes = await writeNote(eva, 'Codes', '[[Map]]');
  const old = await writeNote(eva, 'Old', '[[Map]]');
  const minutes = await writeNote(eva, 'Minutes', 'nine, see [[Map]]');
  const own = await writeNote(eva, 'Own', 'Top');
  await bo.call('notes.list', { linearizable: true });
  await bo.call('unplug', {});
  await bo.call('notes.edit', { note: own, splices: [{ from: 3, to: 3, insert: ' [[Map]]' }] });
  await bo.call('notes.rename', { note: map, title: 'Route', timeoutMs: 100 });
  for (const title of ['Map', 'Route']) expect((await bo.call('links.targets', { title })).targets[0]?.note).toBe(map);
  await bo.end('SIGKILL');
  await eva.call('notes.edit', {
    note: minutes,
    splices: [{ from: 0, to: 4, insert: 'ten' }],
    committed: true,
    timeoutMs: 60_000,
  });
  await eva.call('notes.delete', { note: codes });
  await eva.call('bin.erase', { notes: [codes] });
  await eva.call('notes.delete', { note: old });
  await laptops.restart(bo);
  await laptops
    .poll(() => notesOf(eva))
    .toEqual([
      ['Minutes', 'ten, see [[Route]]'],
      ['Own', 'Top [[Route]]'],
      ['Route', 'North'],
    ]);
});
