import { isDeepStrictEqual } from 'node:util';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { limits } from '../../src/raft/limits.ts';
import { asEventId, asLogIndex } from '../../src/raft/types.ts';
import { imageOf } from './support/disk-image.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
let ana: Laptop;
let chen: Laptop;

beforeEach(async () => {
  office = await Office.open({ laptops: 3 });
  [ana, , chen] = office.laptops as [Laptop, Laptop, Laptop];
});
afterEach(() => office.close());

const partsOf = (laptop: Laptop) => laptop.member.lifecycle.requireCluster().parts;
const statusOf = (laptop: Laptop) => partsOf(laptop).consensus.status();

async function commitEntries(count: number): Promise<void> {
  const write = () => ana.call('registers.set', { name: 'any', value: '' });
  for (let left = count; left > 0; left -= 250)
    await office.time.finish(Promise.all(Array.from({ length: Math.min(left, 250) }, write)));
}

it('a laptop that receives many entries at once applies them over several event loop turns', async () => {
  chen.cutPower();
  await commitEntries(3_000);
  await office.time.finish(chen.start());
  const { consensus } = partsOf(chen);
  const leader = office.laptops.find((laptop) => statusOf(laptop).role === 'leader')!;
  const before = statusOf(chen).appliedIndex;
  const { term, commitIndex: leaderCommit } = statusOf(leader);
  for (let sent = 0; sent < 6; sent += 1) {
    const previousIndex = statusOf(chen).lastIndex;
    const lastIndex = asLogIndex(previousIndex + limits.messageEntries);
    const [previous, ...entries] = partsOf(leader).consensus.entries(previousIndex, lastIndex);
    const append = { term, previousIndex, previousTerm: previous!.term, entries, leaderCommit, round: 0 };
    consensus.input({
      type: 'message',
      from: partsOf(leader).self,
      message: { type: 'append-request', epoch: 0, event: asEventId(1), ...append },
    });
  }
  expect(statusOf(chen).commitIndex).toBeGreaterThan(3_000);
  expect(statusOf(chen).appliedIndex - before).toBeLessThanOrEqual(limits.appliedEntries);
  await office.time.pass(1_000);
  expect(statusOf(chen).appliedIndex).toBe(statusOf(leader).appliedIndex);
});

it('a member takes one snapshot when typing pauses, and then writes nothing', async () => {
  await commitEntries(2_000);
  for (let burst = 0; burst < 8; burst += 1) {
    await office.time.pass(10_000);
    await commitEntries(20);
  }
  expect(statusOf(ana).snapshotIndex).toBe(0);

  await office.time.pass(61_000);
  for (const laptop of office.laptops) expect(statusOf(laptop).snapshotIndex).toBeGreaterThan(2_160);
  // The members compare their notes five minutes after the last command.
  await office.time.pass(300_000);
  const files = imageOf(ana.disk);
  await office.time.pass(120_000);
  expect(isDeepStrictEqual(imageOf(ana.disk), files)).toBe(true);
});

it('a pause does not trigger a snapshot if the log is short', async () => {
  await commitEntries(1_500);
  await office.time.pass(61_000);
  expect(statusOf(ana).snapshotIndex).toBe(0);
});

it('a script that writes every few seconds does not prevent the snapshot', async () => {
  await commitEntries(2_000);
  for (let write = 0; write < 13; write += 1) {
    await office.time.pass(5_000);
    await commitEntries(1);
  }
  expect(statusOf(ana).snapshotIndex).toBeGreaterThan(2_000);
});

it('a laptop that was away during a snapshot catches up from the log', async () => {
  chen.cutPower();
  await commitEntries(3_000);
  await office.time.pass(61_000);
  expect(statusOf(ana).snapshotIndex).toBeGreaterThan(3_000);
  await office.time.finish(chen.start());
  await office.gather();
  expect(statusOf(chen)).toMatchObject({ snapshotIndex: 0, appliedIndex: statusOf(ana).appliedIndex });
});
