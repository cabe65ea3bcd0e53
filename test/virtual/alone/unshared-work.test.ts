import { describe, expect, it } from 'vitest';
import { isOnlyHere, otherHolders } from '../../../src/api/notes/holders.ts';
import type { Laptop } from '../support/laptop.ts';
import { ScatteredGroup } from './support.ts';

const group = new ScatteredGroup();
const dayMs = 24 * 3_600_000;

async function sleep(days: number): Promise<void> {
  const { laptops, time } = group.office;
  for (const laptop of laptops) laptop.closeLid();
  await time.pass(days * dayMs);
  for (const laptop of laptops) laptop.openLid();
  await time.pass(5_000);
}

async function write(laptop: Laptop, note: string): Promise<void> {
  await group.call(laptop, 'notes.append', { note, text: 'More' });
  await group.office.time.pass(5_000);
}

const isReminded = (laptop: Laptop): boolean => laptop.member.status().onlyHereSinceMs !== undefined;

/** Ana has written in a note, with nobody else there. */
async function writtenAlone(laptops = 3): Promise<{ ana: Laptop; note: string }> {
  const [ana] = await group.open({ laptops });
  const note = await group.office.createNote('Tents');
  await group.rooms();
  await write(ana, note);
  return { ana, note };
}

describe('the reminder about work that is only on this laptop', () => {
  it('comes after three days, however often she writes or restarts, and only once', async () => {
    const { ana, note } = await writtenAlone();
    await sleep(2);
    await group.cutPower(ana);
    await write(ana, note);
    expect(isReminded(ana)).toBe(false);
    await sleep(1);
    expect(group.office.laptops.map(isReminded)).toEqual([true, false, false]);
    await group.call(ana, 'dismissReminder', {});
    await group.cutPower(ana);
    await write(ana, note);
    await sleep(4);
    expect(isReminded(ana)).toBe(false);
  });

  it('ends when one colleague has the work, even without a majority, and returns for later work', async () => {
    const { ana, note } = await writtenAlone(5);
    await sleep(3);
    await group.rooms('AB');
    await group.rooms();
    await group.cutPower(ana);
    await sleep(4);
    expect(isReminded(ana)).toBe(false);
    await write(ana, note);
    await sleep(3);
    expect(isReminded(ana)).toBe(true);
  });

  it('counts from the first change after a backup', async () => {
    const { ana, note } = await writtenAlone();
    await ana.disk.makeDirectory('/stick');
    await group.call(ana, 'backup.save', { path: '/stick/a.raftpad' });
    await sleep(4);
    await write(ana, note);
    expect(isReminded(ana)).toBe(false);
    await sleep(3);
    expect(isReminded(ana)).toBe(true);
  });

  it('is not brought on by a corrected clock', async () => {
    const { ana } = await writtenAlone();
    ana.setDate(365 * dayMs);
    expect(isReminded(ana)).toBe(false);
  });

  it('covers what a laptop with the only vote has committed', async () => {
    const [ana, bo] = await group.open({ laptops: 2, votes: 'shrink' });
    const shared = await group.office.createNote('Tents');
    const own = await group.office.createNote('Rope', 'Own');
    await group.office.time.finish(bo.member.lifecycle.requireCluster().parts.shutdown.begin());
    await group.rooms();
    await write(ana, own);
    await group.cutPower(ana);
    await sleep(3);
    const lines = await group.list(ana);
    expect(lines.map((line) => [line.note, line.waiting, isOnlyHere(line, ana.member.status())])).toEqual([
      [own, false, true],
      [shared, false, false],
    ]);
    expect(isReminded(ana)).toBe(true);
  });
});

it('a laptop that wakes and restarts at home still knows who has a note, and when they were last here', async () => {
  const [ana, bo] = await group.open();
  await group.rooms('AB');
  await group.call(ana, 'notes.create', { title: 'Plan' });
  await group.office.time.pass(20 * 60_000);
  const leftAtMs = ana.member.lifecycle.requireCluster().parts.clock.dateMs();
  ana.closeLid();
  group.office.arrange();
  await sleep(2);
  await group.rooms();
  await group.cutPower(ana);
  const status = ana.member.status();
  expect(otherHolders((await group.list(ana))[0]!, status)).toEqual([bo.member.self]);
  const seenAtMs = status.sightings.find(({ member }) => member === bo.member.self)!.atMs!;
  expect(Math.abs(leftAtMs - seenAtMs)).toBeLessThanOrEqual(60_000);
});
