import { afterEach, expect, it } from 'vitest';
import { idOf, type MemberProcess } from '../../support/members/harness.ts';
import { appendText, readText } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

const titles = async (member: MemberProcess): Promise<string[]> =>
  (await member.call('notes.list', { linearizable: true })).notes.map(({ title }) => title).sort();
const noticesOf = ({ notices }: MemberProcess) => notices.filter(({ type }) => type !== 'join-decided');
const binOf = async (member: MemberProcess): Promise<string[]> =>
  (await member.call('bin.list', {})).notes.map(({ title }) => title);

it('text typed offline restores a deleted note, or becomes recovered text if the bin was emptied', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const { note: plan } = await ana.call('notes.create', { title: 'Plan' });
  const { note: list } = await ana.call('notes.create', { title: 'List' });
  for (const note of [plan, list]) {
    await appendText(ana, note, 'Together. ');
    await readText(chen, note);
  }
  await Promise.all([ana.end('SIGKILL'), bo.end('SIGKILL')]);
  await chen.until('it is alone', ({ cluster }) => cluster?.reachable === 1);
  for (const note of [plan, list])
    await chen.call('notes.edit', { note, splices: [{ from: 10, to: 10, insert: 'Alone.' }] });
  await chen.end('SIGKILL');

  const [anaBack] = await Promise.all([laptops.restart(ana), laptops.restart(bo)]);
  await anaBack.until('there is a leader', ({ cluster }) => cluster?.writable === true);
  // A restarted member knows its leader before it has applied the last entries again. A linearizable read waits for them.
  expect(await titles(anaBack)).toEqual(['List', 'Plan']);
  await anaBack.call('notes.delete', { note: list });
  await anaBack.call('bin.erase', { notes: [list] });
  await anaBack.call('notes.delete', { note: plan });
  expect(await binOf(anaBack)).toEqual(['Plan']);

  const chenBack = await laptops.restart(chen);
  await chenBack.until('nothing waits', ({ waitingEdits, cluster }) => waitingEdits === 0 && cluster?.leader !== null);
  expect(await titles(anaBack)).toEqual(['Plan']);
  expect(await binOf(anaBack)).toEqual([]);
  expect(await readText(anaBack, plan)).toBe('Together. Alone.');
  const returned = { type: 'note-returned', note: plan, title: 'Plan', changedBy: 'Chen', deletedBy: 'Ana' };
  expect(noticesOf(anaBack)).toMatchObject([returned]);
  expect(chenBack.notices).toHaveLength(2);
  expect(chenBack.notices).toContainEqual(expect.objectContaining(returned));
  expect(chenBack.notices).toContainEqual({ type: 'erased-text-kept', note: list, erasedBy: 'Ana' });
  await chenBack.until('the text is kept', ({ foundTexts }) => foundTexts === 1);
  const { id } = (await chenBack.call('found.list', {})).texts[0]!;
  expect(await chenBack.call('found.read', { id })).toEqual({ text: 'Together. Alone.' });
});

it('an edit sent before the window learns of the deletion restores the note', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const { note } = await ana.call('notes.create', { title: 'Plan' });
  await readText(bo, note);
  await bo.call('subscribe', { topics: ['status', 'notice', 'document', 'bin'] });
  const { epoch, version } = await bo.call('notes.open', { note });
  const deleted = new Promise<void>((resolve) => {
    bo.client.on('document', (event) => event.type === 'deleted' && resolve());
  });
  const binChanged = new Promise<unknown>((resolve) => bo.client.on('bin', resolve));
  await ana.call('notes.delete', { note });
  await laptops.during(Promise.all([deleted, binChanged]));
  expect(await binOf(bo)).toEqual(['Plan']);
  const updates = [{ clientId: 'window', changes: [[0, 'typed'] as [number, string]], continues: false }];
  await bo.call('notes.push', { note, epoch, version, updates });
  await bo.until('nothing waits', ({ waitingEdits }) => waitingEdits === 0);
  expect(await readText(ana, note)).toBe('typed');
  expect(await titles(ana)).toEqual(['Plan']);
  expect(noticesOf(ana)).toMatchObject([
    { type: 'note-returned', changedByMember: idOf(bo), deletedByMember: idOf(ana) },
  ]);
});

it('notes are deleted and restored without a majority, and everyone sees the result later', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const beforeMs = laptops.dateMs;
  const { note: plan } = await ana.call('notes.create', { title: 'Plan' });
  const { note: list } = await ana.call('notes.create', { title: 'List' });
  await ana.call('notes.delete', { note: plan });
  await readText(bo, list);
  await bo.end('SIGKILL');
  await ana.until('the majority is lost', ({ cluster }) => cluster !== null && cluster.lostMajority !== null);

  expect(await ana.call('bin.restore', { note: plan })).toEqual({ index: null });
  expect(await ana.call('notes.delete', { note: list })).toEqual({ index: null });
  expect((await ana.call('notes.list', {})).notes).toMatchObject([{ title: 'Plan', waiting: true }]);
  const { notes } = await ana.call('bin.list', {});
  expect(notes).toMatchObject([{ title: 'List', deletedBy: 'Ana', deletedByMember: idOf(ana) }]);
  expect(notes[0]?.deletedAtMs).toBeGreaterThanOrEqual(beforeMs);

  const boBack = await laptops.restart(bo);
  await ana.until('nothing waits', ({ waitingEdits, cluster }) => waitingEdits === 0 && cluster?.leader !== null);
  expect(await titles(boBack)).toEqual(['Plan']);
  expect(await binOf(boBack)).toEqual(['List']);
  await boBack.call('bin.restore', { note: list });
  expect(await titles(ana)).toEqual(['List', 'Plan']);
  expect(noticesOf(ana)).toEqual([]);
});

it('every window shows the same colours, times and authors', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const beforeMs = laptops.dateMs;
  const { note } = await bo.call('notes.create', { title: 'Plan' });
  await readText(ana, note);
  const [line] = (await ana.call('notes.list', {})).notes;
  expect(line).toMatchObject({ changedBy: 'Bo', changedByMember: idOf(bo) });
  expect(line?.changedAtMs).toBeGreaterThanOrEqual(beforeMs);
  expect(line?.changedAtMs).toBeLessThanOrEqual(laptops.dateMs);
  for (const member of [ana, bo]) {
    const { cluster } = await member.now();
    const colors = cluster?.members.map(({ name, color }) => [name, color]).sort();
    expect(colors).toEqual([
      ['Ana', 0],
      ['Bo', 1],
    ]);
  }
});
