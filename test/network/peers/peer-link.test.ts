import type { Connection, Stream } from '@libp2p/interface';
import type { Uint8ArrayList } from 'uint8arraylist';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PeerLink, type PeerLinkListener } from '../../../src/network/peers/peer-link.ts';
import { protocols } from '../../../src/network/protocols.ts';
import { sampleFrame } from '../support/apps.ts';

/** Connects both ends of one stream without a network. */
const wire = { isCut: false, writes: 0, held: [] as [StreamEnd, Uint8Array][] };
class StreamEnd extends EventTarget {
  readonly status = 'open';
  readonly writableNeedsDrain = false;
  other: StreamEnd | null = null;

  send(data: Uint8Array | Uint8ArrayList): void {
    wire.writes += 1;
    if (wire.isCut) wire.held.push([this.other!, data.subarray()]);
    else this.other?.receive(data);
  }
  receive(data: Uint8Array | Uint8ArrayList): void {
    this.dispatchEvent(Object.assign(new Event('message'), { data }));
  }
  abort(): void {
    this.dispatchEvent(new Event('close'));
  }
}

const ignore = (): void => undefined;
const deafListener: PeerLinkListener = {
  onConnected: ignore,
  onDisconnected: ignore,
  onOverdue: ignore,
  onAnswered: ignore,
  onFrame: ignore,
  onBadFrame: ignore,
  onVersionMismatch: ignore,
};

let links: PeerLink[];
let linkCount: number;
/** Whether each link last reported itself as overdue. */
let overdue: boolean[];
const connectionOf = (): Connection => ({ direct: true, streams: [], abort: () => undefined }) as unknown as Connection;
let connection: Connection;
beforeEach(() => {
  vi.useFakeTimers();
  Object.assign(wire, { isCut: false, writes: 0, held: [] });
  linkCount = 4;
  overdue = [false, false];
  links = [0, 1].map((at) => {
    const fail = (): Promise<never> => Promise.reject(new Error('no network'));
    return new PeerLink(
      'accepts-stream',
      { protocol: protocols.raft, connect: fail, connectDirectly: fail, sayHello: fail },
      { ...deafListener, onOverdue: () => (overdue[at] = true), onAnswered: () => (overdue[at] = false) },
      () => linkCount,
    );
  });
  const ends = [new StreamEnd(), new StreamEnd()] as const;
  ends[0].other = ends[1];
  ends[1].other = ends[0];
  connection = connectionOf();
  links.forEach((link, at) => link.accept(ends[at] as unknown as Stream, connection));
});
afterEach(async () => {
  for (const link of links) link.close();
  // Flush this test's pending `setImmediate` callbacks, which would otherwise delay the next test.
  await vi.advanceTimersByTimeAsync(1);
  vi.useRealTimers();
});

const areConnected = (): boolean[] => links.map(({ connected }) => connected);

test('a stream without traffic goes idle and stays open', async () => {
  await vi.advanceTimersByTimeAsync(70_000);
  wire.writes = 0;
  await vi.advanceTimersByTimeAsync(600_000);
  expect(wire.writes).toBeLessThanOrEqual(2 * 121);
  expect(areConnected()).toEqual([true, true]);
});

test('links stagger their first dials when there are many, but one with a frame to send dials immediately', async () => {
  const connect = vi.fn(() => new Promise<never>(ignore));
  const random = vi.spyOn(Math, 'random').mockReturnValue(0.5);
  const dialer = { protocol: protocols.raft, connect, connectDirectly: connect, sayHello: connect };
  const many = [1, 2].map(() => new PeerLink('opens-stream', dialer, deafListener, () => 38));
  random.mockRestore();
  links.push(...many);
  many[0]!.send(sampleFrame(1));
  await vi.advanceTimersByTimeAsync(4_499);
  expect(connect).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(connect).toHaveBeenCalledTimes(2);
});

test("an idle leader's infrequent heartbeats do not wake an idle stream", async () => {
  for (let beat = 0; beat < 60; beat += 1) {
    for (const link of links) link.send(sampleFrame(beat));
    if (beat === 20) wire.writes = 0;
    await vi.advanceTimersByTimeAsync(5_050);
  }
  expect(wire.writes).toBeLessThan(40 * 2 * 2 + 4);
  expect(areConnected()).toEqual([true, true]);
});

test('a hello wakes an idle stream only if it uses another connection, and only briefly', async () => {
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

test('an idle stream survives a probe if the peer answers', async () => {
  for (const doubting of [0, 1, 0]) {
    await vi.advanceTimersByTimeAsync(90_000);
    links[doubting]!.onHelloFrom(connectionOf());
    await vi.advanceTimersByTimeAsync(30_000);
    expect(areConnected()).toEqual([true, true]);
  }
});

test('a dead idle stream is closed within 20 s, or within 3 s if it is probed', async () => {
  await vi.advanceTimersByTimeAsync(90_000);
  wire.isCut = true;
  links[0]!.onHelloFrom(connectionOf());
  await vi.advanceTimersByTimeAsync(3_100);
  expect(areConnected()).toEqual([false, true]);
  await vi.advanceTimersByTimeAsync(17_000);
  expect(areConnected()).toEqual([false, false]);
});

test('a dead idle stream is closed within 6 s once it has frames to send', async () => {
  await vi.advanceTimersByTimeAsync(90_000);
  wire.isCut = true;
  for (const round of [1, 2]) links[0]!.send(sampleFrame(round));
  await vi.advanceTimersByTimeAsync(6_100);
  expect(links[0]!.connected).toBe(false);
});

test('a cut stream that has been idle for minutes is overdue 3 s after a write, and is replaced by a relay', async () => {
  await vi.advanceTimersByTimeAsync(600_000);
  wire.isCut = true;
  await vi.advanceTimersByTimeAsync(2_000);
  for (const round of [1, 2]) links[0]!.send(sampleFrame(round));
  await vi.advanceTimersByTimeAsync(3_000);
  expect(overdue).toEqual([true, false]);
  expect(areConnected()).toEqual([true, true]);
  for (const link of links) link.onRelayed();
  expect(areConnected()).toEqual([false, false]);
});

test('a stream survives a four-second stall, and is not replaced by a relay that connects after it recovers', async () => {
  await vi.advanceTimersByTimeAsync(10_500);
  wire.isCut = true;
  await vi.advanceTimersByTimeAsync(4_000);
  expect(overdue).toEqual([true, true]);
  wire.isCut = false;
  for (const [end, data] of wire.held) end.receive(data);
  expect(overdue).toEqual([false, false]);
  for (const link of links) link.onRelayed();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(areConnected()).toEqual([true, true]);
});

test('a frame that needs ten seconds on a slow link does not make its stream overdue', async () => {
  await vi.advanceTimersByTimeAsync(10_500);
  wire.isCut = true;
  links[0]!.send(sampleFrame(1, 10_000));
  await vi.advanceTimersByTimeAsync(1);
  const [end, data] = wire.held[0]!;
  for (let from = 0; from < 10_000; from += 1_000) {
    end.receive(data.subarray(from, from + 1_000));
    await vi.advanceTimersByTimeAsync(1_000);
    expect([overdue[1], links[1]!.connected]).toEqual([false, true]);
  }
});

test('in a large cluster, a liveness check closes a dead stream within 6 s, and lets a live one go idle again', async () => {
  linkCount = 39;
  await vi.advanceTimersByTimeAsync(100_000);
  wire.writes = 0;
  links[0]!.check();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(wire.writes).toBeLessThanOrEqual(6);
  expect(areConnected()).toEqual([true, true]);

  wire.isCut = true;
  links[0]!.check();
  await vi.advanceTimersByTimeAsync(6_000);
  // No frame is queued, so this link waits its turn to look for a relay.
  expect([overdue[0], links[0]!.connected]).toEqual([false, false]);
});

test("a liveness check also wakes the peer if only the peer's end of the stream is idle", async () => {
  for (let round = 0; round < 100; round += 1) {
    links[0]!.send(sampleFrame(round));
    await vi.advanceTimersByTimeAsync(500);
  }
  wire.isCut = true;
  links[0]!.check();
  await vi.advanceTimersByTimeAsync(3_000);
  expect(overdue[0]).toBe(true);
});

test('a cut stream in a large cluster does not become overdue, even with frames to send', async () => {
  linkCount = 39;
  wire.isCut = true;
  for (let round = 0; round < 9; round += 1) {
    links[0]!.send(sampleFrame(round));
    await vi.advanceTimersByTimeAsync(500);
  }
  expect([overdue[0], links[0]!.connected]).toEqual([false, true]);
});

test.each(['opens-stream', 'accepts-stream'] as const)(
  'a link that %s dials an absent peer twice a minute, but at once after a network change',
  async (role) => {
    const connect = vi.fn((): Promise<never> => Promise.reject(new Error('no route')));
    const link = new PeerLink(
      role,
      { protocol: protocols.raft, connect, connectDirectly: connect, sayHello: connect },
      deafListener,
    );
    links.push(link);
    await vi.advanceTimersByTimeAsync(100_000);
    connect.mockClear();
    await vi.advanceTimersByTimeAsync(300_000);
    expect(connect).toHaveBeenCalledTimes(10);

    connect.mockClear();
    link.onAddressChange();
    await vi.advanceTimersByTimeAsync(250);
    expect(connect).toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(2_500);
    expect(connect.mock.calls.length).toBeGreaterThan(2);
  },
);
