import { afterEach, beforeEach, expect, test } from 'vitest';
import { AddressBook, forgetAfterMs, maxAddresses } from '../../../src/network/discovery/address-book.ts';
import type { AddressStore, RememberedMember } from '../../../src/network/types.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { makeMembers, startApp, startPair, stopAllApps, waitUntilConnected } from '../support/apps.ts';

const bo = asMemberId('Bo');
const at = (host: string): string => `/ip4/${host}/tcp/47101`;
const vpn = at('100.64.0.7');
const dayMs = 24 * 3_600_000;

let nowMs: number;
let saves: (readonly RememberedMember[])[];
let book: AddressBook;
const store: AddressStore = { load: () => Promise.resolve(saves.at(-1) ?? []), save: (all) => void saves.push(all) };

beforeEach(() => {
  nowMs = 0;
  saves = [];
  book = new AddressBook(store, () => nowMs);
});
afterEach(stopAllApps);

test('an address that a member no longer advertises survives a restart', async () => {
  book.add(bo, 'told', [at('10.1.0.2'), `${vpn}/p2p/Bo`]);
  book.add(bo, 'told', [at('10.1.0.3')]);
  const restarted = new AddressBook(store);
  await restarted.load();
  expect(restarted.of(bo, 'told')).toEqual([at('10.1.0.3'), at('10.1.0.2'), vpn]);
});

test.each(['worked', 'told', 'hint'] as const)(
  'a new "%s" address every day does not evict the VPN address',
  (source) => {
    book.add(bo, source, [vpn]);
    for (let day = 1; day <= 100; day += 1) book.add(bo, source, [at(`10.1.${day % 3}.${day}`)]);
    expect(book.of(bo, source)).toHaveLength(maxAddresses[source]);
    expect(book.of(bo, source)).toEqual(expect.arrayContaining([vpn, at('10.1.1.100')]));
  },
);

test('address hints neither evict nor refresh an address that worked', () => {
  book.add(bo, 'worked', [vpn]);
  nowMs += 2 * dayMs;
  book.add(bo, 'hint', [vpn, ...Array.from({ length: 200 }, (_, n) => at(`${n}.0.0.1`))]);
  expect(saves.at(-1)![0]!.addresses).toContainEqual({ address: vpn, source: 'worked', atMs: 0 });
  expect(book.of(bo, 'hint')).toHaveLength(maxAddresses.hint);
});

test('only dialable addresses are kept', () => {
  book.add(bo, 'hint', ['garbage', '/unix/run/x', `${vpn}/p2p-circuit`, '/dns/shelf.example/tcp/4000']);
  expect(book.of(bo, 'hint')).toEqual(['/dns/shelf.example/tcp/4000']);
});

test('old addresses are forgotten, except the last one that worked for a current member', () => {
  book.add(bo, 'worked', [at('10.1.0.2')]);
  book.add(bo, 'worked', [vpn]);
  book.add(bo, 'told', [at('10.1.0.3'), at('10.1.0.4')]);
  nowMs += forgetAfterMs;
  book.add(bo, 'told', [at('10.1.0.4')]);
  book.expire(() => true);
  expect([book.of(bo, 'worked'), book.of(bo, 'told')]).toEqual([[vpn], [at('10.1.0.4')]]);
  book.expire(() => false);
  expect(book.of(bo, 'worked')).toEqual([]);
});

test('a known address is written to the disk at most once a day', () => {
  for (nowMs = 0; nowMs < 2 * dayMs; nowMs += 3_600_000) book.add(bo, 'worked', [vpn]);
  expect(saves).toHaveLength(2);
});

test("two members that lack each other's addresses connect after a hint from a neighbour", async () => {
  const [ana, bo, chen] = await Promise.all([startApp(), startApp(), startApp()]);
  makeMembers([ana, bo, chen], (_app, other) => other === ana);
  await waitUntilConnected([ana, bo]);
  chen.network.takeHints([{ member: bo.self, name: 'Bo', addresses: ana.network.knownAddresses(bo.self) }]);
  const connection = () => chen.network.diagnosis.facts().peers.find(({ peer }) => peer === bo.self)?.connection;
  await expect.poll(connection).toEqual({ address: expect.any(String), direction: expect.any(String), isStream: true });
});

test('an address hint is not forwarded to other members', async () => {
  const [ana, bo] = await startPair();
  makeMembers([ana, bo], () => false);
  ana.network.takeHints([{ member: bo.self, name: 'Bo', addresses: ['/ip4/127.0.0.1/tcp/1'] }]);
  expect(ana.network.knownAddresses(bo.self)).toEqual([]);
});
