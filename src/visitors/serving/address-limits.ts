import type { Socket } from 'node:net';
import type { Clock } from '../../system/clock.ts';

/**
 * These limits are generous because a whole class may share one address behind a router, and each browser opens up to
 * six connections.
 */
export const connectionLimits = { all: 512, ofAddress: 256 } as const;
/** New connections count as requests. */
const maxRequestsPerSecond = 1_000;
const banMs = 5_000;

interface AddressUse {
  readonly sockets: Set<Socket>;
  requests: number;
  /** When the current one-second window or ban ends. */
  untilMs: number;
}

/**
 * Stops one device from exhausting the member's connections or CPU time. Anyone on the network could try, even without
 * a link.
 */
export class AddressLimits {
  readonly #clock: Clock;
  readonly #uses = new Map<string, AddressUse>();
  readonly #useOfSocket = new WeakMap<Socket, AddressUse>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Registers a connection, and destroys it if it exceeds a limit. */
  connected(socket: Socket): void {
    const nowMs = this.#clock.awakeMs();
    for (const [address, { sockets, untilMs }] of this.#uses)
      if (sockets.size === 0 && untilMs <= nowMs) this.#uses.delete(address);
    const address = socket.remoteAddress ?? '';
    const use = this.#uses.getOrInsert(address, { sockets: new Set(), requests: 0, untilMs: 0 });
    this.#useOfSocket.set(socket, use);
    use.sockets.add(socket);
    socket.once('close', () => use.sockets.delete(socket));
    if (!this.allowsRequest(socket) || use.sockets.size > connectionLimits.ofAddress) socket.destroy();
  }

  /** Counts a request. A flood closes all connections from that address. */
  allowsRequest(socket: Socket): boolean {
    const use = this.#useOfSocket.get(socket);
    if (use === undefined) return false;
    const nowMs = this.#clock.awakeMs();
    if (use.untilMs <= nowMs) Object.assign(use, { requests: 0, untilMs: nowMs + 1_000 });
    use.requests += 1;
    if (use.requests === maxRequestsPerSecond + 1) {
      use.untilMs = nowMs + banMs;
      for (const each of use.sockets) each.destroy();
    }
    return use.requests <= maxRequestsPerSecond;
  }
}
