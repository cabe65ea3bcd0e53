import { EventEmitter, once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/system/clock.ts';
import { inPacedBatches } from '../../src/system/paced-batches.ts';

/** Runs a job whose items take `costsMs` each to start, and returns the sizes of its batches. */
async function batchSizes(costsMs: readonly number[]): Promise<number[]> {
  let nowMs = 0;
  const sizes: number[] = [];
  const results = await inPacedBatches({ ...systemClock, awakeMs: () => nowMs }, costsMs, (batch) => {
    sizes.push(batch.length);
    for (const costMs of batch) nowMs += costMs;
    return Promise.resolve(batch.map((costMs) => Promise.resolve(costMs)));
  });
  expect(results).toEqual(costsMs);
  return sizes;
}

const times = (count: number, costMs: number): number[] => new Array<number>(count).fill(costMs);

it('the batch size grows by one while items are fast, up to twelve', async () => {
  expect(await batchSizes(times(100, 0))).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 12, 10]);
});

it('the batch size drops immediately when items become slow, to a minimum of one', async () => {
  expect(await batchSizes([...times(10, 1), ...times(7, 5), ...times(4, 500)])).toEqual([1, 2, 3, 4, 5, 2, 2, 1, 1]);
});

it('at most two batches are in flight at once', async () => {
  const log = new EventEmitter();
  const committed = once(log, 'commit');
  const doneAtStarts: number[] = [];
  let nowMs = 0;
  const clock = { ...systemClock, awakeMs: () => (nowMs += 10) };
  const job = inPacedBatches(clock, ['a', 'b', 'c'], (batch, done) => {
    if (doneAtStarts.push(done) === 2) log.emit('commit');
    return Promise.resolve(batch.map((item) => committed.then(() => item)));
  });
  expect(await job).toEqual(['a', 'b', 'c']);
  expect(doneAtStarts).toEqual([0, 0, 1]);
});

it('a failure aborts the job, without an unhandled rejection from the next batch', async () => {
  const started: string[] = [];
  const job = inPacedBatches(systemClock, ['a', 'b', 'c', 'd', 'e'], (batch) => {
    started.push(...batch);
    return Promise.resolve(batch.map((item) => Promise.reject(new Error(item))));
  });
  await expect(job).rejects.toThrow(/^a$/);
  expect(started.length).toBeLessThanOrEqual(3);
});

it('a call that arrives while a socket is being read is handled before the next batch', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const caller = connect((server.address() as AddressInfo).port, '127.0.0.1').setNoDelay();
  const [member] = (await once(server, 'connection')) as [Socket];
  onTestFinished(() => void (caller.destroy(), server.close()));
  const order: string[] = [];
  member.on('data', (data) => order.push(String(data)));

  caller.write('commit');
  await once(member, 'data');
  caller.write('keystroke');
  await inPacedBatches(systemClock, ['batch'], (batch) => (order.push(...batch), Promise.resolve([])));
  expect(order).toEqual(['commit', 'keystroke', 'batch']);
});
