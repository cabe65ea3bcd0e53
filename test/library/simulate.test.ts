import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzip, gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { simulate } from '../../src/library/testing.ts';
import { seeds } from '../support/seeded-random.ts';
import { accounts, transfers, type Balances } from './support/accounts.ts';
import { sampleSize } from '../support/thorough.ts';

const encode = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
async function loadEntries(chunks: AsyncIterable<Uint8Array>): Promise<Balances> {
  const balances: Balances = new Map();
  for await (const chunk of chunks) balances.set(...(JSON.parse(Buffer.from(chunk).toString()) as [number, number]));
  return balances;
}

it.each(seeds(sampleSize(5)))('a sound machine survives the faults of seed %i', async (seed) => {
  const report = await simulate({ ...transfers, seed });

  expect(report.history.length).toBeGreaterThan(50);
  expect(report.faults).toBeGreaterThan(5);
  expect(report.membershipChanges).toBeGreaterThan(0);
});

it('a seed repeats its run, also if load waits for the real event loop', async () => {
  const snapshots = {
    save: (balances: Balances) => [gzipSync(encode([...balances]))],
    load: async (chunks: AsyncIterable<Uint8Array>): Promise<Balances> =>
      new Map(JSON.parse(String(await promisify(gunzip)(await buffer(chunks))))),
  };
  const run = (seed: number) => simulate({ ...transfers, machine: { ...accounts, snapshots }, seed, seconds: 20 });
  const first = await run(7);

  expect(first.snapshotsSent).toBeGreaterThan(0);
  expect(await run(7)).toEqual(first);
  expect((await run(8)).history).not.toEqual(first.history);
});

class Ledger {
  total = 0;
}
let calls = 0;

it.each<[string, Partial<typeof accounts>, RegExp]>([
  [
    'a random result',
    { apply: () => Math.random() },
    /apply is not deterministic: entry \d+, \{ from: .*\n.*\+ +result: 0\.\d+/s,
  ],
  [
    'a counter outside the state',
    { apply: (balances) => (balances.set(9, (calls += 1)), 0) },
    /apply is not deterministic.*9 => \d+/s,
  ],
  [
    'a comparison with the clock',
    { apply: () => (new Date() < new Date('2200') && Date.now() > 1 ? 0 : 'refused') },
    /apply is not deterministic/,
  ],
  [
    'a snapshot that is captured late',
    { snapshots: { save: (balances) => lazily(balances), load: loadEntries } },
    /snapshots\.save captures the state too late/,
  ],
  [
    'a snapshot that drops a part',
    { snapshots: { save: (balances) => [...balances].slice(1).map(encode), load: loadEntries } },
    /A snapshot alters the state.*0 => 100/s,
  ],
  [
    'a class instance in the state',
    { apply: (balances) => (balances.set(9, new Ledger() as never), 0) },
    /state\.get\(9\) is an instance of Ledger/,
  ],
  [
    'a codec that rounds commands',
    {
      commands: {
        encode: (transfer) => encode({ ...transfer, amount: 0 }),
        decode: (bytes) => JSON.parse(String(Buffer.from(bytes))),
      },
    },
    /machine\.commands turns .* into .*amount: 0/,
  ],
])('%s is found, with the seed and what differed', async (_, change, finding) => {
  const failure = simulate({ command: transfers.command, machine: { ...accounts, ...change }, seed: 5, seconds: 10 });

  await expect(failure).rejects.toThrow(/^Seed 5: /);
  await expect(failure).rejects.toThrow(finding);
});

it("a broken rule of the machine's own is reported with its command", async () => {
  const apply: typeof accounts.apply = (balances, { to, amount }) => (balances.set(to, amount), 0);

  await expect(simulate({ ...transfers, machine: { ...accounts, apply }, seed: 5 })).rejects.toThrow(
    /^Seed 5: check failed after entry \d+, \{ from: \d, to: \d, amount: \d+ \}: Error: the total is \d+$/,
  );
});

it('a check that returns false fails, and an async one is refused', async () => {
  await expect(simulate({ ...transfers, check: () => false, seed: 5 })).rejects.toThrow('it returned false');
  await expect(simulate({ ...transfers, check: async () => true, seed: 5 })).rejects.toThrow('must not be async');
});

function* lazily(balances: Balances): Generator<Uint8Array> {
  for (const entry of balances) yield encode(entry);
}
