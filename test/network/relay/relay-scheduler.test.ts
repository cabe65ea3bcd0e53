import { setImmediate as nextTurn } from 'node:timers/promises';
import { beforeEach, expect, test, vi } from 'vitest';
import { RelayScheduler, maxBytesPerTurn } from '../../../src/network/relay/relay-scheduler.ts';
import { networkLimits } from '../../../src/network/protocols.ts';

const megabyte = 1024 * 1024;

let lane: RelayScheduler;
let written: { readonly stream: string; readonly bytes: Uint8Array }[];
let receipts: (() => void)[];
beforeEach(() => {
  written = [];
  receipts = [];
  lane = new RelayScheduler(() => new Promise<void>((resolve) => receipts.push(resolve)));
});

function streamNamed(stream: string) {
  const send: Parameters<RelayScheduler['send']>[0]['send'] = (data) =>
    written.push({ stream, bytes: data.subarray() }) > 0;
  return { send, abort: vi.fn() };
}
const writtenBytes = (): number => written.reduce((sum, { bytes }) => sum + bytes.byteLength, 0);

async function readEverything(): Promise<void> {
  while (receipts.length > 0) {
    receipts.shift()?.();
    await nextTurn();
  }
}

test('small frames are sent immediately, and need no receipt', () => {
  const stream = streamNamed('heartbeats');
  for (let beat = 0; beat < 100; beat += 1) expect(lane.send(stream, new Uint8Array(50))).toBe(true);
  expect([written.length, receipts.length]).toEqual([100, 0]);
});

test('all streams share one send window, and the remaining bytes follow in order', async () => {
  const file = Uint8Array.from({ length: megabyte }, (_, at) => at % 251);
  const onSent = vi.fn();
  for (const name of ['a', 'b', 'c']) expect(lane.send(streamNamed(name), file, onSent)).toBe(false);
  expect(writtenBytes()).toBe(networkLimits.relayWindowBytes);
  expect(onSent).not.toHaveBeenCalled();
  await readEverything();
  expect(onSent).toHaveBeenCalledTimes(3);
  const second = Buffer.concat(written.filter(({ stream }) => stream === 'b').map(({ bytes }) => bytes));
  expect(second.equals(file)).toBe(true);
});

test('a heartbeat waits for one slice of a file, not for the whole file', async () => {
  lane.send(streamNamed('file'), new Uint8Array(megabyte));
  lane.send(streamNamed('heartbeats'), new Uint8Array(50));
  written = [];
  await readEverything();
  expect(written.slice(0, 2).map(({ bytes }) => bytes.byteLength)).toEqual([maxBytesPerTurn, 50]);
});

test('flooding a slow reader aborts only the offending stream', async () => {
  const honest = streamNamed('honest');
  const flooding = streamNamed('flooding');
  lane.send(flooding, new Uint8Array(networkLimits.sendQueueBytes));
  expect(flooding.abort).not.toHaveBeenCalled();
  lane.send(honest, new Uint8Array(megabyte));
  expect([honest.abort.mock.calls.length, flooding.abort.mock.calls.length]).toEqual([0, 1]);
  await readEverything();
  expect(writtenBytes()).toBe(networkLimits.relayWindowBytes + megabyte);
});

test('a closed stream does not hold up the others', () => {
  const send = (): never => {
    throw new Error('closed');
  };
  lane.send({ send, abort: vi.fn() }, new Uint8Array(megabyte));
  expect(lane.send(streamNamed('open'), new Uint8Array(50))).toBe(true);
});
