/** Ranks addresses. The same order is used for dialling, hellos, the log, invites and visitor links. */
import { isIPv4 } from 'node:net';
import { multiaddr, type Multiaddr } from '@multiformats/multiaddr';
import { portOf, withoutPeerId } from './addresses.ts';
import { isInSubnet } from './interface-watcher.ts';
import type { InterfaceAddress } from './interface-watcher.ts';
import { adapterOf } from './interfaces.ts';

/**
 * Best first. `elsewhere` means a host name, or an address outside this laptop's networks. IPv6 is ranked separately,
 * because one Wi-Fi network gives a laptop several IPv6 addresses, which would crowd its VPN address out of an invite.
 */
const ranks = ['network', 'vpn', 'elsewhere', 'ipv6', 'container', 'link-local', 'loopback'] as const;
type AddressRank = (typeof ranks)[number];

/** Docker assigns these same bridge addresses on every machine. */
const dockerBridge = /^172\.(?:1[7-9]|2\d|3[01])\.0\.1$/;

/**
 * Sorts addresses stably, with real networks and VPNs before containers and virtual machines: for example `wlan0`,
 * `wg0`, `docker0`.
 *
 * @param addresses multiaddrs or IP addresses
 * @param interfaces those of the laptop that will dial or that owns the addresses, or empty if unknown
 */
export function rankAddresses<Address extends string | Multiaddr>(
  addresses: readonly Address[],
  interfaces: readonly InterfaceAddress[],
): Address[] {
  return addresses
    .map((address) => ({ address, rank: ranks.indexOf(rankOf(hostIn(address), interfaces)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ address }) => address);
}

/**
 * Adds the IPv4 addresses that libp2p omits for a listener on all interfaces. It skips link-local ones, which are all that
 * laptops on a cable or switch without a router have.
 */
export function withAllIPv4Addresses(
  listening: readonly Multiaddr[],
  interfaces: readonly InterfaceAddress[],
): Multiaddr[] {
  const known = new Set(listening.map(hostIn));
  const sample = listening.find((address) => isIPv4(hostIn(address)));
  const omitted = interfaces.filter(({ family, address }) => family === 'IPv4' && !known.has(address));
  if (sample === undefined) return [...listening];
  return [...listening, ...omitted.map(({ address }) => multiaddr(`/ip4/${address}/tcp/${portOf(sample)}`))];
}

/** Selects the addresses to advertise, best first. Loopback is only included if there is nothing else. */
export function advertisedAddresses(
  addresses: readonly Multiaddr[],
  interfaces: readonly InterfaceAddress[],
): Multiaddr[] {
  const useful = addresses.filter((address) => !isLoopback(hostIn(address)));
  if (useful.length > 0) return rankAddresses(useful, interfaces);
  return [...addresses].sort((a, b) => Number(hostIn(a) === '::1') - Number(hostIn(b) === '::1'));
}

/**
 * Sorts and deduplicates a peer's addresses. Omits our own, which can look like the peer's because of a container
 * network or port forwarding.
 */
export function dialOrder(
  addresses: readonly string[],
  interfaces: readonly InterfaceAddress[],
  own: readonly string[],
): string[] {
  const seen = new Set(own.map(withoutPeerId));
  const others = addresses.filter((address) => !seen.has(withoutPeerId(address)) && seen.add(withoutPeerId(address)));
  return rankAddresses(others, interfaces);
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
