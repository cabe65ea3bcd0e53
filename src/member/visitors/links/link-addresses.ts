import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { interfaceFacts } from '../../../network/diagnosis/interfaces.ts';
import { anywhere, routeTo } from '../../../network/diagnosis/routes.ts';
import type { SavedLink } from './links-file.ts';

export const allInterfaces = '0.0.0.0';

/**
 * Returns the addresses at which a phone may reach a server that listens on `host`. The default interface comes first, unless it
 * belongs to a VPN or a virtual machine.
 */
export async function reachableAddresses(host: string): Promise<string[]> {
  if (host !== allInterfaces && host !== '::') return [host];
  const route = await routeTo(anywhere);
  const candidates = interfaceFacts(networkInterfaces(), []).flatMap(({ kind, addresses }) =>
    addresses
      .filter(({ family }) => family === 'IPv4' && kind !== 'loopback')
      .map(({ address, isLinkLocal }) => ({
        address,
        isUnusual: kind !== 'ordinary' || isLinkLocal,
        isDefault: route.type === 'from' && route.address === address,
      })),
  );
  return candidates
    .sort((a, b) => Number(a.isUnusual) - Number(b.isUnusual) || Number(b.isDefault) - Number(a.isDefault))
    .map(({ address }) => address);
}

export function linkUrl({ scope, secret }: SavedLink, address: string, port: number): string {
  const origin = `http://${isIPv6(address) ? `[${address}]` : address}:${port}`;
  return scope.type === 'lab' ? `${origin}/lab/` : `${origin}/#${secret}`;
}
