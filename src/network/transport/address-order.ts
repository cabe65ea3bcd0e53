/** The one order of addresses: for dialing, for hellos and the log, for invites, and for the links of visitors. */
import type { Multiaddr } from '@multiformats/multiaddr';
import { placeOf } from './addresses.ts';
import { isInSubnet } from './interface-watch.ts';
import type { InterfaceAddress } from './interface-watch.ts';
import { adapterOf } from './interfaces.ts';

/**
 * Best first. `elsewhere`: in no network of this laptop, or a host name. IPv6 has its own rank, because one Wi-Fi gives a laptop
 * several such addresses, which would crowd its VPN out of an invite.
 */
const ranks = ['network', 'vpn', 'elsewhere', 'ipv6', 'container', 'link-local', 'loopback'] as const;
type AddressRank = (typeof ranks)[number];

/** Docker gives these addresses to the bridges of every laptop. */
const dockerBridge = /^172\.(?:1[7-9]|2\d|3[01])\.0\.1$/;

/**
 * Sorts addresses: real networks and VPNs come before containers and virtual machines. Addresses of one rank keep their order.
 *
 * Example: with `docker0`, `wg0` and `wlan0`, the order is `wlan0`, `wg0`, `docker0`.
 *
 * @param addresses multiaddrs or IP addresses
 * @param interfaces of the laptop that will dial, or that has the addresses. Empty: not known.
 */
export function bestFirst<Address extends string | Multiaddr>(
  addresses: readonly Address[],
  interfaces: readonly InterfaceAddress[],
): Address[] {
  return addresses
    .map((address) => ({ address, rank: ranks.indexOf(rankOf(hostIn(address), interfaces)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ address }) => address);
}

/** Selects the addresses that others are told, best first. Loopback is included only if there is nothing else. */
export function addressesToTell(addresses: readonly Multiaddr[], interfaces: readonly InterfaceAddress[]): Multiaddr[] {
  const useful = addresses.filter((address) => !isLoopback(hostIn(address)));
  if (useful.length > 0) return bestFirst(useful, interfaces);
  return [...addresses].sort((a, b) => Number(hostIn(a) === '::1') - Number(hostIn(b) === '::1'));
}

/**
 * Sorts a peer's addresses, and keeps the first of equal ones. Omits our own addresses, which a container network or a forwarded
 * address can make look like the peer's.
 */
export function dialOrder(
  addresses: readonly string[],
  interfaces: readonly InterfaceAddress[],
  own: readonly string[],
): string[] {
  const seen = new Set(own.map(placeOf));
  const others = addresses.filter((address) => !seen.has(placeOf(address)) && seen.add(placeOf(address)));
  return bestFirst(others, interfaces);
}

function rankOf(host: string, interfaces: readonly InterfaceAddress[]): AddressRank {
  if (isLoopback(host)) return 'loopback';
  if (/^(?:169\.254\.|fe[89ab][\da-f]:)/i.test(host)) return 'link-local';
  const local = interfaces.find(({ address }) => address === host) ?? interfaces.find((each) => isInSubnet(host, each));
  if (local === undefined) return dockerBridge.test(host) ? 'container' : 'elsewhere';
  const { kind } = adapterOf(local.name);
  if (kind === 'container' || kind === 'virtual-machine') return 'container';
  if (local.family === 'IPv6') return 'ipv6';
  return kind === 'vpn' ? 'vpn' : 'network';
}

function hostIn(address: string | Multiaddr): string {
  const text = address.toString();
  return text.split('/')[2] ?? text;
}

function isLoopback(host: string): boolean {
  return host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host);
}
