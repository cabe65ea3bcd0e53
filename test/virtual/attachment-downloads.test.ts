import { randomBytes } from 'node:crypto';
import { setImmediate as nextRealTurn } from 'node:timers/promises';
import { afterEach, assert, expect, it } from 'vitest';
import { attachmentMarkdown, fileMarkdown } from '../../src/api/attachments/attachments.ts';
import { png } from '../support/members/images.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';
import { SharedWifi, WifiEndpoint } from './support/shared-wifi.ts';

let office: Office;
let wifi: SharedWifi;
let ana: Laptop;
let bo: Laptop;
afterEach(() => office.close());

async function openOffice(mbit: number, laptops = 2): Promise<void> {
  office = await Office.open({ laptops, network: SharedWifi, endpoint: WifiEndpoint });
  assert(office.network instanceof SharedWifi);
  wifi = office.network;
  wifi.mbit = mbit;
  ana = office.laptops[0]!;
  bo = office.laptops[1]!;
}

const partsOf = (laptop: Laptop) => laptop.member.lifecycle.requireCluster().parts;
const has = (laptop: Laptop, name: string): boolean => partsOf(laptop).attachmentStore.get(name) !== undefined;
const hasAll = (laptop: Laptop, names: readonly string[]): boolean => names.every((name) => has(laptop, name));
const terms = (): number[] => office.laptops.map((laptop) => partsOf(laptop).consensus.status().term);
const linkMs = (bytes: number): number => (8 * bytes) / (1_000 * wifi.mbit);

/** Returns how long it took. Gives the real event loop regular turns, because hashing a large file waits for them. */
async function until(isDone: () => boolean, limitMs = 120_000): Promise<number> {
  const startMs = office.time.nowMs;
  while (!(await office.time.until(isDone, 1_000 / wifi.mbit))) {
    if (office.time.nowMs - startMs > limitMs) throw new Error(`Not within ${limitMs} ms: ${isDone.toString()}`);
    await nextRealTurn();
  }
  return office.time.nowMs - startMs;
}

async function finish<Result>(work: Promise<Result>): Promise<Result> {
  let isDone = false;
  void Promise.allSettled([work]).then(() => (isDone = true));
  await until(() => isDone);
  return await work;
}

/** Ana adds photos. Nobody downloads them until a note shows them. */
async function addPhotos(count: number, bytes: number): Promise<string[]> {
  const add = async (): Promise<string> => (await partsOf(ana).attachments.addImage(png(4, 3, bytes).content)).name;
  return await finish(Promise.all(Array.from({ length: count }, add)));
}

async function addFile(bytes: number): Promise<string> {
  return (await finish(partsOf(ana).attachments.addFile(randomBytes(bytes), 'Survey.zip'))).name;
}

async function show(names: readonly string[]): Promise<string> {
  const { note } = await finish(ana.call('notes.create', { title: 'Site' }));
  const lines = names.map((name) => (name.endsWith('.png') ? attachmentMarkdown : fileMarkdown)(name, 'Site'));
  await finish(ana.call('notes.append', { note, text: lines.join('\n'), committed: true }));
  return note;
}

/** Bo types until `isDone`. Returns the slowest commit. */
async function typeUntil(note: string, isDone: () => boolean): Promise<number> {
  let slowestMs = 0;
  do {
    const startMs = office.time.nowMs;
    await finish(bo.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'x' }], committed: true }));
    slowestMs = Math.max(slowestMs, office.time.nowMs - startMs);
  } while (!isDone());
  return slowestMs;
}

it.each([
  { mbit: 200, delayMs: 5, count: 30, bytes: 1e6, share: 0.85 },
  { mbit: 200, delayMs: 5, count: 100, bytes: 2e5, share: 0.85 },
  { mbit: 50, delayMs: 20, count: 15, bytes: 1e6, share: 0.75 },
  { mbit: 2, delayMs: 5, count: 3, bytes: 5e5, share: 0.95 },
])(
  '$count photos fill a link of $mbit Mbit/s with a delay of $delayMs ms',
  async ({ mbit, delayMs, count, bytes, share }) => {
    await openOffice(mbit);
    wifi.delayMs = delayMs;
    const photos = await addPhotos(count, bytes);
    await show(photos);
    await until(() => wifi.attachmentBytes > 0);
    const tookMs = await until(() => hasAll(bo, photos));
    expect(linkMs(count * bytes) / tookMs).toBeGreaterThan(share);
  },
);

it('a bulk download delays commits by at most 30 ms', async () => {
  await openOffice(200);
  const note = await office.createNote('');
  const idleMs = await typeUntil(note, () => true);
  const photos = await addPhotos(10, 3e6);
  await show(photos);
  expect((await typeUntil(note, () => hasAll(bo, photos))) - idleMs).toBeLessThan(30);
});

it.each([
  { mbit: 200, bytes: 1e6 },
  { mbit: 2, bytes: 2e5 },
])('four laptops that download at once over $mbit Mbit/s cause no election', async ({ mbit, bytes }) => {
  await openOffice(mbit, 5);
  const before = terms();
  const photos = await addPhotos(4, bytes);
  await show(photos);
  await until(() => {
    if (office.laptops.some((laptop) => partsOf(laptop).consensus.status().leader === null))
      throw new Error('A laptop has lost its leader.');
    return office.laptops.every((laptop) => hasAll(laptop, photos));
  });
  expect(terms()).toEqual(before);
});

it('a link that drops from 200 to 10 Mbit/s during a download causes no election', async () => {
  await openOffice(200);
  const before = terms();
  const photos = await addPhotos(4, 3e6);
  await show(photos);
  await until(() => has(bo, photos[1]!));
  wifi.mbit = 10;
  await until(() => hasAll(bo, photos));
  expect(terms()).toEqual(before);
});

it('opening a note interrupts a large download for its photo, and nothing is sent twice', async () => {
  await openOffice(50);
  const file = await addFile(12e6);
  const others = await addPhotos(3, 1e6);
  const [photo = ''] = await addPhotos(1, 1e6);
  await show([file, ...others]);
  const note = await show([file, photo]);
  await until(() => wifi.attachmentBytes > 2e6);
  await finish(bo.open(note));
  expect(await until(() => has(bo, photo))).toBeLessThan(2 * linkMs(1e6));
  await until(() => wifi.attachmentBytes > 13e6);
  expect(others.filter((name) => has(bo, name))).toEqual([]);
  await until(() => hasAll(bo, [file, ...others]));
  expect(wifi.attachmentBytes).toBeLessThan(16e6 + 1_000);
});

it('a download that is cut off resumes where it stopped', async () => {
  await openOffice(50);
  const file = await addFile(8e6);
  await show([file]);
  await until(() => wifi.attachmentBytes > 5e6);
  office.arrange();
  await office.time.pass(10_000);
  expect(has(bo, file)).toBe(false);
  office.arrange('AB');
  await until(() => has(bo, file));
  expect(wifi.attachmentBytes).toBeLessThan(8.3e6);
  expect(await finish(partsOf(bo).attachmentStore.check(file))).toBe(true);
});

it('a photo that keeps arriving damaged is never stored, and does not hold up the others even if it is on screen', async () => {
  await openOffice(50);
  const { content, name: damaged } = png(4, 3, 100_000);
  await finish(partsOf(ana).attachments.addImage(content));
  const others = await addPhotos(20, 100_000);
  let isDamaging = true;
  wifi.onChunk = (chunk) => {
    if (isDamaging && content.subarray(-8).equals(chunk.subarray(-8))) chunk.fill(0, -8);
  };
  await finish(bo.open(await show([damaged])));
  await show(others);
  await until(() => hasAll(bo, others), 8_000);
  expect(has(bo, damaged)).toBe(false);
  expect(bo.notices).toContainEqual(expect.objectContaining({ type: 'peer-misbehaves' }));
  isDamaging = false;
  await until(() => has(bo, damaged));
});

it.each([
  { count: 20, bytes: 1e5, heldBytes: 8 * 1e5 },
  { count: 4, bytes: 12e6, heldBytes: 2 * 12e6 },
])('a laptop whose disk stalls holds only a few of $count downloads in memory', async ({ count, bytes, heldBytes }) => {
  await openOffice(200);
  const photos = await addPhotos(count, bytes);
  await show(photos);
  const { syncMs } = bo.hardware;
  bo.hardware.syncMs = () => 4_000;
  const startMs = office.time.nowMs;
  await until(() => office.time.nowMs > startMs + 3_000);
  expect(wifi.attachmentBytes / heldBytes).toBeCloseTo(1, 1);
  bo.hardware.syncMs = syncMs;
  await until(() => hasAll(bo, photos));
});
