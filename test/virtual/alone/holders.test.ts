import { describe, expect, it } from 'vitest';
import { countDeletionsOnlyHere, isOnlyHere, otherHolders } from '../../../src/api/notes/holders.ts';
import { FullEndpoint } from '../support/full-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';
import { loadLazyModules } from '../swarm/actions/files.ts';
import { ScatteredGroup } from './support.ts';

const group = new ScatteredGroup();

async function holdersOn(laptop: Laptop): Promise<string[]> {
  await group.office.time.pass(5_000);
  return otherHolders((await group.list(laptop))[0]!, laptop.member.status());
}

describe('a laptop that has been away since before', () => {
  it('a pin does not have the latest change, even after a restart', async () => {
    const [ana, bo] = await group.open();
    const note = await group.office.createNote('Tents');
    expect(await holdersOn(ana)).toHaveLength(2);
    await group.rooms('AB');
    await group.call(ana, 'notes.pin', { note, pinned: true });
    expect(await holdersOn(ana)).toEqual([bo.member.self]);
    await group.cutPower(ana);
    expect(await holdersOn(ana)).toEqual([bo.member.self]);
  });

  it('a restore does not have the latest change', async () => {
    const [ana, bo] = await group.open();
    const note = await group.office.createNote('Tents');
    await group.call(ana, 'notes.delete', { note });
    await group.office.time.pass(5_000);
    await group.rooms();
    await group.call(ana, 'bin.restore', { note });
    expect(await holdersOn(ana)).toEqual([]);
    await group.rooms('AB');
    expect(await holdersOn(ana)).toEqual([bo.member.self]);
  });
});

it('a colleague who has the draft does not have a pin that waits for a majority', async () => {
  const [ana, bo] = await group.open({ laptops: 5 });
  const note = await group.office.createNote('Tents');
  await group.rooms('AB');
  await group.call(ana, 'notes.append', { note, text: 'More' });
  expect(await holdersOn(ana)).toEqual([bo.member.self]);
  await group.call(ana, 'notes.pin', { note, pinned: true });
  expect(await holdersOn(ana)).toEqual([]);
});

it('a colleague’s note is never only here, until this laptop changes it', async () => {
  const [ana, bo, chen] = await group.open({ laptops: 5 });
  const isOnlyWithBo = async (): Promise<boolean> => isOnlyHere((await group.list(bo))[0]!, bo.member.status());
  await group.rooms('ACDE');
  const { note } = await group.call(chen, 'notes.create', { title: 'Later' });
  await group.call(chen, 'notes.append', { note, text: 'Chen wrote this.' });
  await group.office.time.pass(5_000);
  await group.rooms('AB');
  expect(await group.list(bo)).toMatchObject([{ note, waiting: true }]);
  expect([await isOnlyWithBo(), (await group.list(ana))[0]!.waiting]).toEqual([false, false]);
  await group.rooms();
  await group.cutPower(bo);
  expect(await isOnlyWithBo()).toBe(false);
  await group.call(bo, 'notes.pin', { note, pinned: true });
  expect(await isOnlyWithBo()).toBe(true);
});

it('deletions are only here until another laptop has them', async () => {
  const [ana] = await group.open();
  const count = async (): Promise<number> =>
    countDeletionsOnlyHere((await group.call(ana, 'bin.list', {})).notes, ana.member.status());
  const earlier = await group.office.createNote('Tents');
  const shared = await group.office.createNote('Rope', 'Long');
  await group.call(ana, 'notes.delete', { note: earlier });
  await group.rooms();
  const { note: own } = await group.call(ana, 'notes.create', { title: 'Train' });
  await group.call(ana, 'notes.append', { note: own, text: 'Mine' });
  for (const note of [shared, own]) await group.call(ana, 'notes.delete', { note });
  expect(await count()).toBe(2);
  await group.cutPower(ana);
  expect(await count()).toBe(2);
  await group.rooms('AB');
  expect(await count()).toBe(0);
});

it('a laptop knows who has an attachment after they have left', async () => {
  await loadLazyModules();
  const [ana, bo] = await group.open({ endpoint: FullEndpoint });
  const note = await group.office.createNote('Offer');
  const attach = async (content: string): Promise<string> => {
    const { name } = await group.call(ana, 'files.add', { content: Buffer.from(content), fileName: 'Offer.bin' });
    await group.call(ana, 'notes.append', { note, text: `[Offer](attachments/${name})` });
    await group.office.time.pass(10_000);
    return name;
  };
  await group.rooms('AB');
  const shared = await attach('Four tents');
  await group.rooms();
  const own = await attach('Five tents');
  expect(await group.call(ana, 'files.holders', { names: [shared] })).toEqual({ members: [bo.member.self] });
  expect(await group.call(ana, 'files.holders', { names: [shared, own] })).toEqual({ members: [] });
});

it.each([2, 3, 5])(
  'in a group of %i, a file is only here until it has travelled, even across a restart',
  async (laptops) => {
    await loadLazyModules();
    const [ana, bo] = await group.open({ endpoint: FullEndpoint, laptops, votes: laptops === 2 ? 'shrink' : 'keep' });
    const attach = async (content: string): Promise<string> => {
      const { name } = await group.call(ana, 'files.add', { content: Buffer.from(content), fileName: 'Offer.bin' });
      const { note } = await group.call(ana, 'notes.create', { title: content });
      await group.call(ana, 'notes.append', { note, text: `[Offer](attachments/${name})` });
      await group.office.time.pass(10_000);
      return note;
    };
    await group.rooms('AB');
    await attach('Four tents');
    // In a group of two, this leaves Ana with the only vote.
    if (laptops === 2) await group.office.time.finish(bo.member.lifecycle.requireCluster().parts.shutdown.begin());
    await group.rooms();
    const own = await attach('Five tents');
    await group.cutPower(ana);
    expect(await group.call(ana, 'files.onlyHere', {})).toEqual({ notes: [own] });
    await group.rooms('AB');
    expect(await group.call(ana, 'files.onlyHere', {})).toEqual({ notes: [] });
  },
);
