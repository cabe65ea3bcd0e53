import { Text } from '@codemirror/state';
import { afterEach, expect, it } from 'vitest';
import type { NoteLine } from '../../../src/api/contract.ts';
import { NoteSearch } from '../../../src/notebook/catalog/note-search.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

it("a new search cancels the same client's previous search, but not other clients'", async () => {
  const text = Text.of(Array.from({ length: 10_000 }, () => 'Check the tents for holes'));
  const notes = Array.from({ length: 20 }, (_, i) => ({ note: `${i}`, title: '', text }));
  const search = new NoteSearch({
    clock: systemClock,
    notes: { texts: () => notes },
    documents: { local: () => null, arrivingNotes: () => [] },
    noteList: { line: (note) => ({ note, title: '' }) as NoteLine },
    noteIndex: { withTags: () => Promise.resolve([]) },
    own: { has: () => false },
    versions: { edits: () => expect.fail('A visitor may not search the history.') },
    agenda: { withOpenTasks: () => Promise.resolve(new Set()) },
  });
  const ana = {};
  const bo = {};
  const find = (client: object, text: string, limit = 20) => search.find(client, { text, limit, operators: false });
  const [first, others, all, second] = await Promise.all([
    find(ana, 'umbrella'),
    find(bo, 'umbrella'),
    find(ana, 'umbrella', Infinity),
    find(ana, 'tents'),
  ]);
  expect(all).toEqual([]);
  expect(first).toBeNull();
  expect(others).toEqual([]);
  expect(second).toHaveLength(20);
  const among = new Map([['0', text]]);
  expect(await search.find(bo, { text: 'tents by:Ana', limit: 20, operators: true, among })).toEqual([]);
  search.stop();
});

it('search finds committed and pending text, and reports positions in the local text', async () => {
  const [ana, bo] = await laptops.cluster('Ana', 'Bo');
  if (ana === undefined || bo === undefined) throw new Error('two laptops were started');
  const { note } = await ana.call('notes.create', { title: 'Große Reise' });
  const write = (insert: string): Promise<unknown> =>
    ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
  await write('两把雨伞 und ein Zelt');
  await bo.end('SIGKILL');
  await write('Cafe\u0301 ');
  const { note: fresh } = await ana.call('notes.create', { title: 'Ohne Mehrheit', timeoutMs: 1 });

  const { text } = await ana.call('notes.read', { note, local: true });
  const { hits } = await ana.call('search', { text: '雨伞' });
  expect(hits).toMatchObject([{ line: { note }, match: { context: text, contextMatches: [[8, 10]] } }]);
  expect(text.slice(...hits![0]!.match!.place)).toBe('雨伞');
  expect(await ana.call('search', { text: 'CAFÉ grosse' })).toMatchObject({
    hits: [{ line: { note }, titleMatches: [[0, 5]], match: { place: [0, 5] } }],
  });
  expect(await ana.call('search', { text: 'mehrheit' })).toMatchObject({
    hits: [{ line: { note: fresh }, match: null }],
  });
  await ana.call('notes.delete', { note, timeoutMs: 1 });
  expect(await ana.call('search', { text: '雨伞' })).toEqual({ hits: [] });
});

it('search parses operators only on request, and can return all matches', async () => {
  const [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
  await writeNote(ana, 'Open', '- [ ] Boat #trip/spain');
  await writeNote(ana, 'Done', '- [x] Boat #trip');
  await writeNote(ana, 'Form', '- [ ] Boat #template');
  await writeNote(ana, 'Manual', 'Type tag:trip');
  const titles = async (text: string, more: object = { operators: true }): Promise<string[] | undefined> =>
    (await ana.call('search', { text, ...more })).hits?.map(({ line }) => line.title);

  expect(await titles('tag:trip')).toEqual(['Done', 'Open']);
  expect(await titles('boat is:task')).toEqual(['Open']);
  expect(await titles('boat -is:task -tag:template')).toEqual(['Done']);
  expect(await titles('"tag:trip"')).toEqual(['Manual']);
  expect(await titles('tag:trip', {})).toEqual(['Manual']);
  expect(await titles(' ')).toEqual([]);
  expect(await titles('boat', { limit: 1, all: true })).toHaveLength(3);
});
