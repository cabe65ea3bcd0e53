import type { Connection, Stream } from '@libp2p/interface';
import type { Uint8ArrayList } from 'uint8arraylist';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PeerLink } from '../../../src/network/peers/peer-link.ts';
import { someFrame } from '../support/apps.ts';

/** Connects both ends of one stream without a network. */
const wire = { isCut: false, writes: 0 };
class StreamEnd extends EventTarget {
  readonly status = 'open';
  readonly writableNeedsDrain = false;
  other: StreamEnd | null = null;

  send(data: Uint8Array | Uint8ArrayList): void {
    wire.writes += 1;
    if (!wire.isCut) this.other?.dispatchEvent(Object.assign(new Event('message'), { data }));
  }
  abort(): void {
    this.dispatchEvent(new Event('close'));
  }
}

let links: PeerLink[];
const connectionOf = (): Connection => ({ direct: true, abort: () => undefined }) as unknown as Connection;
let connection: Connection;
beforeEach(() => {
  vi.useFakeTimers();
  Object.assign(wire, { isCut: false, writes: 0 });
  links = [1, 2].map(() => {
    const ignore = (): void => undefined;
    const fail = (): Promise<never> => Promise.reject(new Error('no network'));
    return new PeerLink(
      'accepts-stream',
      { connect: fail, connectDirectly: fail, sayHello: fail },
      { onConnected: ignore, onDisconnected: ignore, onFrame: ignore, onBadFrame: ignore, onVersionMismatch: ignore },
    );
  });
  const ends = [new StreamEnd(), new StreamEnd()] as const;
  [ends[0].other, ends[1].other] = [ends[1], ends[0]];
  connection = connectionOf();
  links.forEach((link, at) => link.accept(ends[at] as unknown as Stream, connection));
});
afterEach(async () => {
  for (const link of links) link.close();
  // Otherwise immediates of this test would delay the next one.
  await vi.advanceTimersByTimeAsync(1);
  vi.useRealTimers();
});

const areConnected = (): boolean[] => links.map(({ connected }) => connected);

test('a stream without traffic rests and stays open', async () => {
  await vi.advanceTimersByTimeAsync(70_000);
  wire.writes = 0;
  await vi.advanceTimersByTimeAsync(600_000);
  expect(wire.writes).toBeLessThanOrEqual(2 * 121);
  expect(areConnected()).toEqual([true, true]);
});

test('many links spread their first attempts, but one with a frame to send begins at once', async () => {
  const ignore = (): void => undefined;
  const connect = vi.fn(() => new Promise<never>(ignore));
  const listener = {
    onConnected: ignore,
    onDisconnected: ignore,
    onFrame: ignore,
    onBadFrame: ignore,
    onVersionMismatch: ignore,
  };
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5);
  const dialer = { connect, connectDirectly: connect, sayHello: connect };
  const many = [1, 2].map(() => new PeerLink('opens-stream', dialer, listener, () => 38));
  random.mockRestore();
  links.push(...many);
  many[0]!.send(someFrame(1));
  await vi.advanceTimersByTimeAsync(4_499);
  expect(connect).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(connect).toHaveBeenCalledTimes(2);
});

test('rare heartbeats of a quiet leader do not end a rest', async () => {
  for (let beat = 0; beat < 60; beat += 1) {
    for (const link of links) link.send(someFrame(beat));
    if (beat === 20) wire.writes = 0;
    await vi.advanceTimersByTimeAsync(5_050);
  }
  expect(wire.writes).toBeLessThan(40 * 2 * 2 + 4);
  expect(areConnected()).toEqual([true, true]);
});

test('a hello ends a rest only if it uses another connection, and only for a moment', async () => {
  await vi.advanceTimersByTimeAsync(70_000);
  for (const [over, most] of [
    [connection, 2 * 81],
    [connectionOf(), 2 * 81 + 20 * 4],
  ] as const) {
    wire.writes = 0;
    for (let hello = 0; hello < 20; hello += 1) {
      links[0]!.onHelloFrom(over);
      await vi.advanceTimersByTimeAsync(20_000);
    }
    expect(wire.writes).toBeLessThanOrEqual(most);
  }
});

test('a resting stream survives a test if the peer answers', async () => {
  for (const doubting of [0, 1, 0]) {
    await vi.advanceTimersByTimeAsync(90_000);
    links[doubting]!.onHelloFrom(connectionOf());
    await vi.advanceTimersByTimeAsync(30_000);
    expect(areConnected()).toEqual([true, true]);
  }
});

test('a dead resting stream is closed within 20 s, or within 3 s if it is tested', async () => {
  await vi.advanceTimersByTimeAsync(90_000);
  wire.isCut = true;
  links[0]!.onHelloFrom(connectionOf());
  await vi.advanceTimersByTimeAsync(3_100);
  expect(areConnected()).toEqual([false, true]);
  await vi.advanceTimersByTimeAsync(17_000);
  expect(areConnected()).toEqual([false, false]);
});

test('a dead resting stream is closed within 6 s once it has frames to send', async () => {
  await vi.advanceTimersByTimeAsync(90_000);
  wire.isCut = true;
  for (const round of [1, 2]) links[0]!.send(someFrame(round));
  await vi.advanceTimersByTimeAsync(6_100);
  expect(links[0]!.connected).toBe(false);
});
