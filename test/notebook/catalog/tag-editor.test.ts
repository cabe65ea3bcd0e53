import { utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { writeFolder } from '../../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { appendText, notesOf, longTimeout, readText, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { Writer } from '../../support/members/writer.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
let eva: MemberProcess;
beforeAll(async () => {
  [eva] = (await realLaptops.cluster('Eva')) as [MemberProcess];
});
afterAll(() => Promise.all([laptops.close(), realLaptops.close()]));

const textsOf = (notes: readonly string[]): Promise<string[]> => Promise.all(notes.map((note) => readText(eva, note)));

it('the tag tree counts a note once under each parent tag, and preserves capitalisation', async () => {
  await writeNote(eva, 'Both', '#Work/Plans #work/bills');
  await writeNote(eva, 'One', '---\ntags: [work]\n---');
  const bare = await writeNote(eva, 'Bare', '`#work`');
  const { tags, untagged, isComplete } = await eva.call('tags.tree', {});
  expect(isComplete).toBe(true);
  expect(tags.find(({ tag }) => tag === 'work')).toEqual({
    tag: 'work',
    name: 'work',
    notes: 2,
    children: [
      { tag: 'work/plans', name: 'Work/Plans', notes: 1, children: [] },
      { tag: 'work/bills', name: 'work/bills', notes: 1, children: [] },
    ],
  });
  const { notes } = await eva.call('tags.notes', { tag: null });
  expect([notes.includes(bare), notes.length]).toEqual([true, untagged]);
});

it('a hex colour in prose counts as a tag in the API, but only appears as a folder if it is used deliberately or shared', async () => {
  const poster = await writeNote(eva, 'Poster', 'Letters #1A1A1A on #ffeedd80');
  await writeNote(eva, 'Cafe', 'At #cafe24, #facade\n\n#cafe24');
  const folders = async (colours: boolean): Promise<string[]> =>
    (await eva.call('tags.tree', { colours })).tags
      .map(({ tag }) => tag)
      .filter((tag) => /^[\da-f]+$/.test(tag))
      .sort();
  expect(await folders(true)).toEqual(['1a1a1a', 'cafe24', 'facade', 'ffeedd80']);
  expect(await folders(false)).toEqual(['cafe24', 'facade']);
  expect((await eva.call('tags.notes', { tag: '1a1a1a' })).notes).toEqual([poster]);
  expect((await eva.call('tags.notes', { tag: null })).notes).not.toContain(poster);
  expect((await eva.call('tags.notes', { tag: null, colours: false })).notes).toContain(poster);
  const { visit } = await eva.call('visits.create', { scope: { type: 'tag', tag: '1a1a1a' } });
  expect(await folders(false)).toEqual(['1a1a1a', 'cafe24', 'facade']);
  await eva.call('visits.end', { visit });
});

it('undoing a tag merge reverts only the affected notes, and keeps later edits', async () => {
  const notes = [await writeNote(eva, 'A', 'Rope #old/gear'), await writeNote(eva, 'B', 'Map #new')];
  const { change, changed } = await eva.call('tags.rename', { tag: 'OLD', to: 'new' });
  expect([changed, await textsOf(notes)]).toEqual([1, ['Rope #new/gear', 'Map #new']]);
  await eva.call('notes.edit', { note: notes[0]!, splices: [{ from: 0, to: 0, insert: 'Long ' }] });
  await eva.call('tags.undo', { change });
  expect(await textsOf(notes)).toEqual(['Long Rope #old/gear', 'Map #new']);
  await expect(eva.call('tags.undo', { change })).rejects.toMatchObject({ code: 'refused' });
});

it('removing a tag can be undone, and a deleted note does not block the others', async () => {
  const kept = await writeNote(eva, 'C', 'Tea\n\n#drink\n');
  const deleted = await writeNote(eva, 'D', '#drink');
  const { change } = await eva.call('tags.remove', { tag: 'drink' });
  await appendText(eva, kept, 'and cake');
  await eva.call('notes.delete', { note: deleted });
  expect(await eva.call('tags.undo', { change })).toMatchObject({ changed: 1, skipped: [deleted] });
  expect(await readText(eva, kept)).toBe('Tea\nand cake\n#drink\n');
});

it('an imported note keeps its date when its tag is renamed, and when that is undone', async () => {
  const path = await writeFolder(await realLaptops.folder(), { 'Diary/Spring.md': 'Rain' });
  await utimes(join(path, 'Diary/Spring.md'), new Date(), new Date('2020-03-14'));
  await eva.call('notes.import', { path, folderTags: true });
  const { change } = await eva.call('tags.rename', { tag: 'diary', to: 'past' });
  expect(await eva.call('tags.undo', { change })).toMatchObject({ changed: 1 });
  expect((await eva.call('notes.list', {})).notes.find(({ title }) => title === 'Spring')).toMatchObject({
    dated: true,
    changedAtMs: Date.parse('2020-03-14'),
  });
});

it('an invalid tag name changes nothing', async () => {
  const note = await writeNote(eva, 'E', '#year');
  for (const to of ['2024', 'two words', '#year', ''])
    await expect(eva.call('tags.rename', { tag: 'year', to })).rejects.toMatchObject({ code: 'invalid-request' });
  expect(await readText(eva, note)).toBe('#year');
});

it("renaming a tag works without a majority, syncs later, and does not count as the note's last change", async () => {
  const [dee, eli] = (await laptops.cluster('Dee', 'Eli')) as [MemberProcess, MemberProcess];
  const note = await writeNote(dee, 'Train', 'Seats #trip');
  const { changedIndex, changedAtMs } = (await dee.call('notes.list', { linearizable: true, ...longTimeout }))
    .notes[0]!;
  const beforeRetag = { changedIndex, changedAtMs };
  await eli.end('SIGKILL');
  expect(await dee.call('tags.rename', { tag: 'trip', to: 'travel' })).toMatchObject({ changed: 1 });
  expect(await dee.call('tags.notes', { tag: 'travel' })).toEqual({ notes: [note] });
  expect((await dee.call('notes.list', {})).notes).toMatchObject([{ beforeRetag, waiting: true }]);
  const back = await laptops.restart(eli);
  await laptops.poll(() => readText(back, note)).toBe('Seats #travel');
  await laptops
    .poll(async () => (await back.call('notes.list', {})).notes)
    .toMatchObject([{ beforeRetag, waiting: false }]);
  const renamed = (await back.call('notes.list', {})).notes[0]!;
  expect(renamed.changedIndex).toBeGreaterThan(changedIndex);
  expect(renamed.changedAtMs).toBeGreaterThan(changedAtMs);

  await back.call('notes.append', { note, text: 'Window seat', committed: true, ...longTimeout });
  expect((await back.call('notes.list', {})).notes[0]).not.toHaveProperty('beforeRetag');
});

it('renaming a tag in 500 notes loses no words from colleagues who are typing or offline', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  const notes: string[] = [];
  while (notes.length < 500)
    notes.push(...(await Promise.all(Array.from({ length: 50 }, () => writeNote(ana, 'Day', 'Tents #trip/gear')))));
  expect(await bo.call('tags.tree', { withinMs: 0 })).toMatchObject({ isComplete: false });
  const typed = notes[250]!;
  const shared = notes[100]!;
  const other = await writeNote(ana, 'Other', 'Maps');
  await chen.call('notes.list', { linearizable: true, ...longTimeout });
  await chen.call('unplug', {});
  await chen.call('notes.edit', { note: other, splices: [{ from: 4, to: 4, insert: ' #trip' }] });
  await chen.call('notes.edit', { note: shared, splices: [{ from: 0, to: 0, insert: 'Three ' }] });
  await chen.end('SIGKILL');

  const writer = new Writer(bo.client, typed, 'bo');
  await writer.more(3);
  expect(await ana.call('tags.rename', { tag: 'trip', to: 'travel' })).toMatchObject({ changed: 500, skipped: [] });
  await writer.more(3);
  await writer.stop();
  await laptops.restart(chen);

  const words = [...writer.acknowledged].reverse().join('\n');
  await laptops
    .poll(async () => (await notesOf(bo)).filter(([, text]) => text !== 'Tents #travel/gear'))
    .toEqual([
      ['Day', 'Three Tents #travel/gear'],
      ['Day', `${words}\nTents #travel/gear`],
      ['Other', 'Maps #trip'],
    ]);
  expect(await bo.call('tags.notes', { tag: 'trip' })).toEqual({ notes: [other] });
  expect((await bo.call('tags.notes', { tag: 'travel' })).notes).toHaveLength(500);
});
