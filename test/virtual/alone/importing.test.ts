import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { importedId, originOf } from '../../../src/import-export/import/imported-ids.ts';
import { DraftLink } from '../../../src/sync/drafts/link.ts';
import { seedOf } from '../../../src/sync/drafts/seed.ts';
import type { Laptop } from '../support/laptop.ts';
import { ScatteredGroup } from './support.ts';

const group = new ScatteredGroup();
const boats = { title: 'Boats', text: 'Two boats.\n\n- oars\n- rope\n', dateMs: Date.UTC(2021, 4, 1) };
const files = [boats, { title: 'Blank', text: '', dateMs: Date.UTC(2019, 4, 1) }];
const datedRows = ['Boats 2021', 'Blank 2019'];

async function rowsOn(laptop: Laptop): Promise<string[]> {
  const lines = await group.list(laptop);
  return lines.map(({ title, dated, changedAtMs }) =>
    dated ? `${title} ${new Date(changedAtMs).getUTCFullYear()}` : title,
  );
}

describe('an import without a majority', () => {
  it('survives a power cut, is not repeated, and reaches the others with its dates', async () => {
    const [ana, bo] = await group.open();
    await group.rooms('BC');
    expect(await group.import(ana, files)).toEqual({ imported: 2, skipped: 0, waiting: 2 });
    await group.cutPower(ana);
    expect(await rowsOn(ana)).toEqual(datedRows);
    expect(await group.import(ana, files)).toEqual({ imported: 0, skipped: 2 });
    await group.office.gather();
    expect(await rowsOn(bo)).toEqual(datedRows);
  });

  it('keeps its dates when a neighbour commits it', async () => {
    const [ana, , chen] = await group.open({ laptops: 5 });
    await group.rooms('AB', 'CDE');
    await group.import(ana, files);
    await group.rooms('AB', 'CDE');
    await group.rooms('BCDE');
    expect(await rowsOn(chen)).toEqual(datedRows);
  });

  it.each(['AB', 'ABC'])("gives one note per file with both people's edits, when they meet as %s", async (room) => {
    const [ana, bo] = await group.open({ laptops: 5 });
    await group.rooms();
    await group.import(ana, [boats]);
    await group.import(bo, [{ ...boats, dateMs: boats.dateMs + 5_000 }]);
    const note = await group.noteTitled(ana, 'Boats');
    await group.call(ana, 'notes.edit', { note, splices: [{ from: 0, to: 3, insert: 'Three' }] });
    await group.call(bo, 'notes.edit', { note, splices: [{ from: 12, to: 19, insert: '' }] });
    await group.rooms(room);
    expect(await group.office.gather()).toMatchObject([{ text: 'Three boats.\n\n- rope\n' }]);
  });

  it.each([
    ['deleted', ['Boats']],
    ['erased', []],
  ])('does not bring back the same file that a colleague has imported and %s', async (fate, binned) => {
    const [ana, bo] = await group.open();
    await group.rooms('BC');
    await group.import(ana, [boats]);
    await group.import(bo, [boats]);
    const note = await group.noteTitled(bo, 'Boats');
    await group.call(bo, 'notes.delete', { note });
    if (fate === 'erased') await group.call(bo, 'bin.erase', { notes: [note] });
    expect(await group.office.gather()).toEqual([]);
    expect((await group.call(ana, 'bin.list', {})).notes.map(({ title }) => title)).toEqual(binned);
    expect((await group.call(ana, 'found.list', {})).texts).toEqual([]);
  });

  it('does not wait for each note in turn when the loss has not been noticed yet', async () => {
    const [ana] = await group.open();
    const many = Array.from({ length: 200 }, (_, i) => ({ title: `Note ${i}`, text: 'Text' }));
    const beganAtMs = group.office.time.nowMs;
    group.office.arrange('BC');
    expect(await group.import(ana, many)).toMatchObject({ imported: 200, waiting: 200 });
    expect(group.office.time.nowMs - beganAtMs).toBeLessThan(15_000);
  });

  it('is offered to a neighbour in slices, because encoding thousands of drafts would block the member', async () => {
    const [ana, bo] = await group.open({ laptops: 5 });
    // The laptop with the smaller ID becomes the sequencer.
    const [sequencer, importer] = ana.member.self < bo.member.self ? [ana, bo] : [bo, ana];
    const many = Array.from({ length: 500 }, (_, i) => ({ title: `Note ${i}`, text: 'Text' }));
    await group.rooms();
    await group.import(importer, many);
    const packs = vi.spyOn(DraftLink.prototype, 'pack');
    onTestFinished(() => packs.mockRestore());
    group.office.arrange('AB');
    while (packs.mock.calls.length === 0) await group.office.time.pass(1);
    expect(packs.mock.calls.length).toBeLessThanOrEqual(200);
    await group.rooms('AB');
    expect(await group.list(sequencer)).toHaveLength(500);
  });

  it('keeps a note with carriage returns and a date before 1970, which a draft cannot store', async () => {
    const [ana] = await group.open();
    await group.rooms('BC');
    await group.import(ana, [{ title: 'Diary', text: 'Rain\r\nSun\r', dateMs: Date.UTC(1960, 0, 1) }]);
    await group.cutPower(ana);
    expect(await group.office.gather()).toMatchObject([{ text: 'Rain\nSun\n' }]);
  });

  it('adds nothing with `committed`', async () => {
    const [ana] = await group.open();
    await group.rooms('BC');
    await expect(group.import(ana, files, true)).rejects.toMatchObject({ code: 'timeout' });
    expect(await rowsOn(ana)).toEqual([]);
  });

  it('skips a note that 0.10 imported, whose ID names its laptop', async () => {
    const [ana] = await group.open();
    const note = `${importedId(originOf('Boats.md', Buffer.from(boats.text)), boats).slice(0, 22)}0123456789`;
    await group.call(ana, 'notes.create', { note, title: boats.title });
    await group.call(ana, 'notes.edit', { note, splices: [{ from: 0, to: 0, insert: boats.text }], committed: true });
    await group.rooms('BC');
    expect(await group.import(ana, [boats])).toEqual({ imported: 0, skipped: 1 });
  });

  it('keeps the links between its notes, even if another note once had the title', async () => {
    const [ana] = await group.open();
    const note = await group.office.createNote('Old', 'Boats');
    await group.call(ana, 'notes.rename', { note, title: 'Ships' });
    await group.office.gather();
    await group.rooms('BC');
    await group.import(ana, [{ title: 'Index', text: 'See [[Boats]].' }, boats]);
    await group.rooms('BC');
    expect(await group.office.gather()).toContainEqual(expect.objectContaining({ text: 'See [[Boats]].' }));
  });

  it("adds a backup's notes with their pins, and their history and closed comments once it is repeated with a majority", async () => {
    const [ana, bo] = await group.open();
    const note = await group.office.createNote('First');
    const path = '/stick/a.raftpad';
    await group.call(ana, 'notes.pin', { note, pinned: true });
    await group.rooms('ABC');
    await group.call(bo, 'notes.append', { note, text: 'Second', committed: true });
    const remark = { from: 0, to: 0, insert: '{>>Which boat?<<}' };
    for (const splice of [remark, { from: 0, to: remark.insert.length, insert: '' }])
      await group.call(bo, 'notes.edit', { note, splices: [splice], committed: true });
    await group.office.gather();
    await ana.disk.makeDirectory('/stick');
    await group.call(ana, 'backup.save', { path });
    await group.call(ana, 'notes.append', { note, text: 'Third', committed: true });
    await group.rooms('BC');
    await expect(group.call(ana, 'backup.import', { path, history: true })).rejects.toMatchObject({
      code: 'no-majority',
    });
    const params = { path, mark: ' (imported)' };
    expect(await group.call(ana, 'backup.import', params)).toMatchObject({ imported: 1, withoutHistory: true });
    await group.office.gather();
    const copy = (await group.list(bo)).find(({ title }) => title === 'Plan (imported)')!;
    expect(copy).toMatchObject({ pinned: true, dated: true });
    const authors = async () => JSON.stringify((await group.call(ana, 'history.list', { note: copy.note })).versions);
    expect(await authors()).not.toContain('"Bo"');
    expect(await group.call(ana, 'backup.import', params)).toEqual({ imported: 0, skipped: 1 });
    expect(await authors()).toContain('"Bo"');
    await group.call(ana, 'backup.import', params);
    const { threads } = await group.call(ana, 'threads.closed', { note: copy.note });
    expect(threads).toMatchObject([{ comments: [{ text: 'Which boat?' }] }]);
  });
});

it('recovered text becomes a note without a majority', async () => {
  const [ana] = await group.open();
  await group.rooms('BC');
  const { id } = await group.call(ana, 'found.keep', { note: 'a'.repeat(32), title: 'Nests', text: '37 nests' });
  await group.call(ana, 'found.add', { id });
  await group.cutPower(ana);
  expect(await group.office.gather()).toMatchObject([{ title: 'Nests', text: '37 nests' }]);
  expect((await group.call(ana, 'found.list', {})).texts).toEqual([]);
});

it("a seed's stamps and line IDs never change, because laptops on different releases must agree on them", async () => {
  await group.open();
  const { vector, runs } = seedOf('a'.repeat(32), { title: 'Plan', text: 'Tents\nRope', atMs: 1 }, 'Ana');
  expect([...vector.keys(), runs.slice()[0]?.id]).toMatchInlineSnapshot(`
    [
      "seed-1v5tlf1vp6se43mz7rs",
      "seed-ukrcfrqn644guzc11x",
      269946880101163,
    ]
  `);
});
