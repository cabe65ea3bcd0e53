/** Network interfaces of this laptop, and their changes. Laptops move, sleep, and lose and regain adapters. */
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { untilNextBeatMs } from '../shared/beat.ts';
import { withLastKnownInterfaces } from './list-interfaces.ts';

export interface InterfaceAddress {
  readonly name: string;
  readonly address: string;
  readonly family: 'IPv4' | 'IPv6';
  /** The subnet prefix length in bits, or 0 if unknown. */
  readonly prefixLength: number;
  readonly isLoopback: boolean;
  /** The MAC address, which reveals when an adapter is replaced by another with the same name and IP address. */
  readonly hardwareAddress: string;
}

export function interfaceAddresses(interfaces = networkInterfaces()): InterfaceAddress[] {
  return Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses.map(({ address, family, cidr, internal, mac }) => ({
      name,
      address,
      family,
      prefixLength: Number(cidr?.split('/')[1] ?? 0),
      isLoopback: internal,
      hardwareAddress: mac,
    })),
  );
}

export function isOwnAddress(host: string): boolean {
  return host.startsWith('127.') || interfaceAddresses().some(({ address }) => address === host);
}

/** Whether the IP address `host` can be reached through this interface without a router. */
export function isInSubnet(host: string, { address, prefixLength, family }: InterfaceAddress): boolean {
  if (prefixLength === 0 || isIP(host) !== (family === 'IPv6' ? 6 : 4)) return false;
  const subnet = new BlockList();
  const kind = family === 'IPv6' ? 'ipv6' : 'ipv4';
  subnet.addSubnet(address, prefixLength, kind);
  return subnet.check(host, kind);
}

/** Returns one IPv4 address of each interface, for multicast. Includes loopback only if there is nothing else. */
export function multicastAddresses(addresses: readonly InterfaceAddress[]): InterfaceAddress[] {
  const firsts = new Map<string, InterfaceAddress>();
  for (const each of addresses) if (each.family === 'IPv4' && !firsts.has(each.name)) firsts.set(each.name, each);
  const all = [...firsts.values()];
  const others = all.filter(({ isLoopback }) => !isLoopback);
  return others.length > 0 ? others : all;
}

/** Returns one link-local IPv6 address of each interface except loopback, with its zone: `fe80::1%eth0`. */
export function multicastAddressesIPv6(interfaces = networkInterfaces()): { address: string; hasIPv4: boolean }[] {
  return Object.entries(interfaces).flatMap(([name, infos = []]) => {
    const found = infos.find(({ address, internal }) => !internal && /^fe[89ab]/i.test(address));
    if (found?.family !== 'IPv6') return [];
    // Windows names a zone by number, other systems by interface.
    const zone = process.platform === 'win32' ? found.scopeid : name;
    return [{ address: `${found.address}%${zone}`, hasIPv4: infos.some(({ family }) => family === 'IPv4') }];
  });
}

export interface InterfaceChange {
  /** Addresses that this laptop no longer has, or has on another adapter. */
  readonly lost: readonly InterfaceAddress[];
  readonly addresses: readonly InterfaceAddress[];
}

const watchIntervalMs = 500;
/** After this long without a change, the laptop is probably stationary, so we poll less often to save CPU time. */
const calmAfterMs = 60_000;
const calmWatchIntervalMs = 2_000;
/** A tick that is this late means that the laptop slept or this process was suspended. */
const sleptMs = 3_000;

/**
 * Calls `onChange` when an interface appears, disappears or changes address, and after this laptop wakes from sleep.
 * Other periodic work can use `onTick`, because every extra timer means another CPU wake-up.
 */
export class InterfaceWatcher {
  readonly #onChange: (change: InterfaceChange) => void;
  readonly #onTick: () => void;
  readonly #interfaces: typeof networkInterfaces;
  #timer: NodeJS.Timeout;
  #changedAtMs = performance.now();
  /** The last interface list as JSON, for quick comparison. */
  #lastJson = '';
  #addresses: readonly InterfaceAddress[];
  #tickedAt = now();

  constructor(onChange: (change: InterfaceChange) => void, onTick: () => void, interfaces = networkInterfaces) {
    this.#onChange = onChange;
    this.#onTick = onTick;
    this.#interfaces = withLastKnownInterfaces(interfaces);
    this.#addresses = interfaceAddresses(this.#interfaces());
    this.#timer = this.#next();
  }

  /** Addresses at the last tick. */
  get addresses(): readonly InterfaceAddress[] {
    return this.#addresses;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #next(): NodeJS.Timeout {
    const isCalm = performance.now() - this.#changedAtMs >= calmAfterMs;
    return setTimeout(
      () => this.#tick(),
      isCalm ? untilNextBeatMs(performance.now(), calmWatchIntervalMs) : watchIntervalMs,
    );
  }

  #tick(): void {
    this.#timer = this.#next();
    this.#check();
    this.#onTick();
  }

  #check(): void {
    const before = this.#tickedAt;
    this.#tickedAt = now();
    const slept =
      this.#tickedAt.wallMs - before.wallMs > sleptMs || this.#tickedAt.monotonicMs - before.monotonicMs > sleptMs;
    const interfaces = this.#interfaces();
    const json = JSON.stringify(interfaces);
    if (json === this.#lastJson && !slept) return;
    this.#lastJson = json;
    const old = this.#addresses;
    this.#addresses = interfaceAddresses(interfaces);
    const lost = without(old, this.#addresses);
    if (slept || lost.length > 0 || without(this.#addresses, old).length > 0) {
      clearTimeout(this.#timer);
      this.#changedAtMs = performance.now();
      this.#timer = this.#next();
      this.#onChange({ lost, addresses: this.#addresses });
    }
  }
}

/**
 * Some systems pause the monotonic clock during sleep. The wall clock also jumps when the user sets it, but that is
 * harmless here.
 */
const now = (): { readonly monotonicMs: number; readonly wallMs: number } => ({
  monotonicMs: performance.now(),
  wallMs: Date.now(),
});

function without(all: readonly InterfaceAddress[], others: readonly InterfaceAddress[]): InterfaceAddress[] {
  const left = new Set(others.map((each) => JSON.stringify(each)));
  return all.filter((each) => !left.has(JSON.stringify(each)));
}
