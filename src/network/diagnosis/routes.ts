import { createSocket } from 'node:dgram';

export type Route =
  /** The local address of outgoing packets. */
  | { readonly type: 'from'; readonly address: string }
  /** There is no route. `code` is the system error code. */
  | { readonly type: 'none'; readonly code: string };

/** Asks the system for the route to an IPv4 address. Sends nothing. */
export function routeTo(address: string): Promise<Route> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    const finish = (route: Route): void => {
      socket.close();
      resolve(route);
    };
    socket.once('error', (error: NodeJS.ErrnoException) => finish({ type: 'none', code: error.code ?? 'unknown' }));
    // Connecting a datagram socket only selects the route.
    socket.connect(9, address, (error?: NodeJS.ErrnoException | null) => {
      if (error) finish({ type: 'none', code: error.code ?? 'unknown' });
      else finish({ type: 'from', address: socket.address().address });
    });
  });
}

/** An address reserved for documentation (RFC 5737). No device has it, so it always resolves to the default route. */
export const routeProbeAddress = '192.0.2.1';
