import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { KnownApps } from '../../../src/network/discovery/mdns/known-apps.ts';
import { MdnsScheduler } from '../../../src/network/discovery/mdns/scheduler.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import type { MemberId } from '../../../src/raft/types.ts';

interface Packet {
  readonly type: 'query' | 'answer';
  readonly from: MemberId;
  readonly atMs: number;
}

interface App {
  readonly id: MemberId;
  readonly pace: MdnsScheduler;
  readonly known: KnownApps;
  readonly heard: Set<MemberId>;
}

/** Apps on one network, in virtual time. */
class Room {
  readonly apps: App[] = [];
  readonly packets: Packet[] = [];
  isSearching = false;
  /** If false, a firewall blocks everything but mDNS. */
  connects = true;
  losesPackets = false;

  add(): App {
    const id = asMemberId(`laptop${String(this.apps.length).padStart(8, '0')}`);
    const heard = new Set<MemberId>();
    const known = new KnownApps(id, {
      connected: () => (this.connects ? heard : []),
      isSearching: () => this.isSearching,
    });
    const send = (type: Packet['type'], receive: (other: App) => void): void => {
      this.packets.push({ type, from: id, atMs: performance.now() });
      if (!this.losesPackets) setTimeout(() => this.apps.filter((other) => other.id !== id).forEach(receive), 5);
    };
    const query = (names: ReadonlySet<string>): void => send('query', (other) => other.pace.onQuery([...names]));
    const answer = (): void =>
      send('answer', (other) => {
        other.heard.add(id);
        other.known.heard(id);
      });
    const app = { id, heard, known, pace: new MdnsScheduler({ query, answer }, known) };
    this.apps.push(app);
    app.pace.announce();
    app.pace.beginAsking();
    return app;
  }

  fill(count: number, pauseMs: number): void {
    while (this.apps.length < count) {
      this.add();
      vi.advanceTimersByTime(pauseMs);
    }
  }

  /** Advances time by `ms`, and returns the packets sent meanwhile. */
  during(ms: number): readonly Packet[] {
    const before = this.packets.length;
    vi.advanceTimersByTime(ms);
    return this.packets.slice(before);
  }
}

const ofType = (packets: readonly Packet[], type: Packet['type']): Packet[] =>
  packets.filter((packet) => packet.type === type);
const pausesMs = (packets: readonly Packet[]): number[] =>
  packets.slice(1).map(({ atMs }, at) => atMs - packets[at]!.atMs);
const wholeSeconds = (ms: number): number => Math.floor(ms / 1_000);
const busiestSecond = (packets: readonly Packet[]): number =>
  Math.max(...packets.map((first) => packets.filter(({ atMs }) => wholeSeconds(atMs - first.atMs) === 0).length));

beforeEach(() => {
  vi.useFakeTimers();
  let seed = 1;
  vi.spyOn(Math, 'random').mockImplementation(() => (seed = (seed * 16_807) % 2_147_483_647) / 2_147_483_647);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('the query interval doubles up to a minute, or up to 8 s while a laptop is missing', () => {
  const room = new Room();
  room.add();
  expect(pausesMs(ofType(room.during(200_000), 'query')).map(wholeSeconds)).toEqual([1, 2, 4, 8, 16, 32, 64, 64]);
  room.isSearching = true;
  expect(pausesMs(ofType(room.during(30_000), 'query')).map(wholeSeconds)).toEqual([8, 8]);
});

test('an app answers a flood of queries at most once a second, and leaves none without an answer', () => {
  const room = new Room();
  const { pace } = room.add();
  for (let count = 0; count < 1_000; count += 1) {
    vi.advanceTimersByTime(10);
    pace.onQuery([]);
  }
  expect(ofType(room.during(1_100), 'answer')).toHaveLength(1);
  expect(Math.min(...pausesMs(ofType(room.packets, 'answer')))).toBeGreaterThanOrEqual(1_000);
});

test('30 laptops that arrive within a minute send at most 30 mDNS packets a second, falling to at most 5', () => {
  const room = new Room();
  room.isSearching = true;
  room.fill(30, 1_000);
  room.during(30_000);
  expect(busiestSecond(room.packets)).toBeLessThanOrEqual(30);
  const later = room.during(600_000);
  expect(busiestSecond(later)).toBeLessThanOrEqual(5);
  expect(ofType(later, 'answer')).toEqual([]);
  // One laptop's query suppresses everyone else's.
  expect(later.length).toBeLessThanOrEqual(600 / 8);
});

test('30 laptops that cannot connect to each other answer mDNS queries only once a minute', () => {
  const room = new Room();
  room.isSearching = true;
  room.connects = false;
  room.fill(30, 100);
  room.during(60_000);
  const answers = ofType(room.during(600_000), 'answer').length;
  expect(answers).toBeGreaterThanOrEqual(30 * 8);
  expect(answers).toBeLessThanOrEqual(30 * 10);
});

test('a new laptop and 39 others that have been idle for an hour discover each other within 2.2 s', () => {
  const room = new Room();
  room.fill(39, 500);
  room.during(3_600_000);
  const newcomer = room.add();
  room.during(2_200);
  expect(room.apps.map(({ heard }) => heard.size)).toEqual(room.apps.map(() => 39));
  expect(newcomer.heard.size).toBe(39);
});

test('after waking from sleep, a laptop rediscovers the laptops it knew, even if its first packets are lost', () => {
  const room = new Room();
  room.fill(3, 500);
  room.during(600_000);
  room.apps[0]!.pace.announce();
  room.apps[0]!.pace.beginAsking();
  room.losesPackets = true;
  room.during(2_000);
  room.losesPackets = false;
  expect(new Set(ofType(room.during(2_000), 'answer').map(({ from }) => from)).size).toBe(3);
});

test('while the network page is open, each laptop answers at least every 15 s, and 30 laptops send fewer than 5 packets a second', () => {
  const room = new Room();
  room.fill(30, 500);
  room.during(600_000);
  const start: Packet = { type: 'answer', from: room.apps[0]!.id, atMs: performance.now() };
  const packets = Array.from({ length: 120 }).flatMap(() => {
    for (const { known } of room.apps.slice(0, 3)) known.observe();
    return room.during(1_000);
  });
  expect(packets.length).toBeLessThan(5 * 120);
  for (const { id } of room.apps.slice(3)) {
    const answers = [start, ...ofType(packets, 'answer').filter(({ from }) => from === id)];
    expect(Math.max(...pausesMs([...answers, { ...start, atMs: performance.now() }]))).toBeLessThan(15_000);
  }
});
