import { isIPv6 } from 'node:net';
import { routeProbeAddress, routeTo } from '../../network/diagnosis/routes.ts';
import { rankAddresses } from '../../network/transport/address-order.ts';
import { interfaceAddresses } from '../../network/transport/interface-watcher.ts';
import type { ShareLink } from './links-file.ts';

export const allInterfaces = '0.0.0.0';

/** Returns the addresses at which a phone may reach a server that listens on `host`, best first. The default route breaks a tie. */
export async function reachableAddresses(host: string): Promise<string[]> {
  if (host !== allInterfaces && host !== '::') return [host];
  const route = await routeTo(routeProbeAddress);
  const isDefault = (address: string): boolean => route.type === 'from' && route.address === address;
  const interfaces = interfaceAddresses().filter(({ family, isLoopback }) => family === 'IPv4' && !isLoopback);
  const addresses = interfaces.map(({ address }) => address);
  return rankAddresses(
    addresses.sort((a, b) => Number(isDefault(b)) - Number(isDefault(a))),
    interfaces,
  );
}

export function linkUrl({ scope, secret }: ShareLink, address: string, port: number): string {
  const origin = `http://${isIPv6(address) ? `[${address}]` : address}:${port}`;
  return scope.type === 'lab' ? `${origin}/lab/` : `${origin}/#${secret}`;
}
