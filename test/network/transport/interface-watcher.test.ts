import type { NetworkInterfaceInfo } from 'node:os';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InterfaceWatcher, type InterfaceChange } from '../../../src/network/transport/interface-watcher.ts';

const at = (address: string): NetworkInterfaceInfo => ({
  address,
  netmask: '255.255.255.0',
  family: 'IPv4',
  mac: '02:00:00:00:00:01',
  internal: false,
  cidr: `${address}/24`,
});
const changes: InterfaceChange[] = [];
let interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> | Error;
let watch: InterfaceWatcher;

/** Changes the interfaces that the system reports. */
function say(...addresses: string[]): void {
  interfaces = { eth0: addresses.map(at) };
}

beforeEach(() => {
  vi.useFakeTimers();
  changes.length = 0;
  say('10.0.0.1');
  watch = new InterfaceWatcher(
    (change) => changes.push(change),
    () => undefined,
    () => {
      if (interfaces instanceof Error) throw interfaces;
      return interfaces;
    },
  );
});
afterEach(() => {
  watch.stop();
  vi.useRealTimers();
});

test('a failure to list the interfaces loses no address, and the watch continues', () => {
  interfaces = new Error('uv_interface_addresses returned EMFILE');
  vi.advanceTimersByTime(2_000);
  expect(changes).toEqual([]);
  say('10.0.0.2');
  vi.advanceTimersByTime(2_000);
  expect(changes).toHaveLength(1);
});

test('each new or lost address is reported once', () => {
  vi.advanceTimersByTime(2_000);
  expect(changes).toEqual([]);
  say('10.0.0.2');
  vi.advanceTimersByTime(2_000);
  expect(
    changes.map(({ lost, addresses }) => [lost, addresses].map((all) => all.map(({ address }) => address))),
  ).toEqual([[['10.0.0.1'], ['10.0.0.2']]]);
  say('10.0.0.1');
  vi.advanceTimersByTime(500);
  expect(changes).toHaveLength(2);
  expect(watch.addresses.map(({ address }) => address)).toEqual(['10.0.0.1']);
});

test('reordering the same addresses is not reported', () => {
  say('10.0.0.1', '10.0.0.2');
  vi.advanceTimersByTime(1_000);
  say('10.0.0.2', '10.0.0.1');
  vi.advanceTimersByTime(1_000);
  expect(changes).toHaveLength(1);
});

test('waking from sleep is reported even if no address changed', () => {
  vi.advanceTimersByTime(1_000);
  vi.setSystemTime(Date.now() + 60_000);
  vi.advanceTimersByTime(500);
  expect(changes).toMatchObject([{ lost: [] }]);
});
