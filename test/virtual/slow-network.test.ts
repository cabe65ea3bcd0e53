import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextRealTurn } from 'node:timers/promises';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { writeFolder } from '../support/members/folders.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

/** Long enough to take more than ten seconds to replicate to a majority. */
const longText = Array.from({ length: 9_000 }, (_, line) => `${line} ${'minutes '.repeat(11)}\n`).join('');

/** Starts three laptops whose links carry 640 kbit/s. Returns one of them, and an empty note. */
async function slowGroup(role: 'leader' | 'follower'): Promise<[Laptop, string]> {
  office = await Office.open({ laptops: 3 });
  const note = await office.createNote('');
  office.network.bytesPerMs = 80;
  return [office.laptops.find(({ member }) => member.status().cluster?.role === role)!, note];
}

it('a long draft is committed over a slow link, and a waiting call does not time out', async () => {
  const [laptop, note] = await slowGroup('follower');
  office.arrange();
  await office.time.finish(laptop.call('notes.append', { note, text: longText }));
  await office.time.pass(8_000);
  office.arrange('ABC');
  await office.time.finish(laptop.call('notes.append', { note, text: 'End', committed: true }), 100_000);
  expect(await office.gather()).toMatchObject([{ text: `${longText}End\n` }]);
});

it('an import over a slow link does not time out, and repeating it while the text is in flight adds nothing', async () => {
  const path = await mkdtemp(join(tmpdir(), 'raftpad-import-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const [laptop] = await slowGroup('leader');
  await writeFolder(path, { 'Plan.md': longText });
  await withRealFiles(laptop.call('notes.import', { path }));

  await writeFolder(path, { 'Second.md': longText });
  await expect(withRealFiles(laptop.call('notes.import', { path, committed: true, timeoutMs: 200 }))).rejects.toThrow(
    '1 of 2 notes',
  );
  expect(await withRealFiles(laptop.call('notes.import', { path }))).toMatchObject({ skipped: 2 });
  expect(await office.gather()).toMatchObject([{ text: longText }, { text: longText }]);
});

it("waiting for a commit fails at the caller's timeout, or after ten seconds without progress", async () => {
  const [laptop, note] = await slowGroup('follower');
  const failsAfterMs = async (text: string, timeoutMs?: number): Promise<number> => {
    const beganAtMs = office.time.nowMs;
    const appended = laptop.call('notes.append', { note, text, committed: true, timeoutMs });
    await expect(office.time.finish(appended)).rejects.toMatchObject({ code: 'timeout' });
    return office.time.nowMs - beganAtMs;
  };
  expect(await failsAfterMs(longText, 8_000)).toBeCloseTo(8_000, -3);
  office.arrange();
  expect(await failsAfterMs('Alone')).toBeCloseTo(10_000, -3);
});

it('leaving waits for as long as unsent text makes progress', async () => {
  const [laptop, note] = await slowGroup('follower');
  await office.time.finish(laptop.call('notes.append', { note, text: longText }));
  await office.time.finish(laptop.call('leave', {}));
  const other = office.laptops.find((each) => each !== laptop)!;
  const { text } = await office.time.finish(other.call('notes.read', { note }));
  expect([text.length, laptop.member.recoveredTexts.list()]).toEqual([longText.length, []]);
});

it('leaving gives up within its timeout, including the wait for pending changes', async () => {
  const [laptop, note] = await slowGroup('follower');
  for (const other of office.laptops) if (other !== laptop) other.hardware.syncMs = () => 10_000;
  await office.time.finish(laptop.call('notes.append', { note, text: 'Goodbye' }));
  const beganAtMs = office.time.nowMs;
  await expect(office.time.finish(laptop.call('leave', { timeoutMs: 4_000 }))).rejects.toMatchObject({
    code: 'timeout',
  });
  expect(office.time.nowMs - beganAtMs).toBeCloseTo(4_000, -3);
});

/** Like `VirtualTime.finish`, for work that also waits for the real disk. */
async function withRealFiles<T>(work: Promise<T>): Promise<T> {
  const over = Promise.allSettled([work]).then(() => true);
  while (!(await Promise.race([over, nextRealTurn(false)]))) await office.time.pass(10);
  return work;
}
