import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import type { Socket } from 'node:dgram';

export interface MulticastProbeOptions {
  /** Returns the first IPv4 address of each interface. */
  readonly interfaces: () => readonly string[];
  /** Whether an address belongs to this laptop. */
  readonly isOwn: (address: string) => boolean;
}

export type MulticastState =
  | { readonly type: 'waiting' }
  | { readonly type: 'heard'; readonly tookMs: number }
  /** None of the `sent` queries came back. */
  | { readonly type: 'not-heard'; readonly sent: number }
  /** `code` is the system error code, such as `EACCES`. */
  | { readonly type: 'failed'; readonly at: 'listen' | 'join' | 'send'; readonly code: string };

export const mdnsGroup = '224.0.0.251';
const port = 5353;
const intervalMs = 2_000;
/** Our own query usually loops back within a millisecond, but takes longer on a busy laptop. */
const echoTimeoutMs = 1_500;
const maxInterfaces = 32;

interface Probe {
  readonly address: string;
  readonly socket: Socket;
  readonly query: Buffer;
  state: MulticastState;
  sent: number;
  /** When the pending query was sent, or null if none is pending. */
  sentAtMs: number | null;
}

/**
 * Tests multicast on each interface by sending a query every two seconds and checking that it loops back.
 *
 * It is an ordinary mDNS query for a random name that nobody answers. Firewalls and networks often allow mDNS but no
 * other multicast, so a different group or port would prove nothing. For other devices' packets, we only record the
 * arrival time.
 */
export class MulticastProbe {
  readonly #options: MulticastProbeOptions;
  readonly #probes = new Map<string, Probe>();
  #listener: Socket | null = null;
  #listenFailure: string | null = null;
  readonly #joinFailures = new Map<string, string>();
  readonly #joined = new Set<string>();
  #timer: NodeJS.Timeout | null = null;
  #othersHeardAtMs: number | null = null;
  /** Includes interfaces that disappeared, because their packets can arrive late. */
  readonly #ownAddresses = new Set<string>();

  constructor(options: MulticastProbeOptions) {
    this.#options = options;
  }

  start(): void {
    if (this.#timer !== null) return;
    this.#timer = setInterval(() => this.#round(), intervalMs);
    this.#listen();
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
    for (const { socket } of this.#probes.values()) close(socket);
    this.#probes.clear();
    if (this.#listener !== null) close(this.#listener);
    this.#listener = null;
    this.#listenFailure = null;
    this.#joined.clear();
    this.#joinFailures.clear();
    this.#ownAddresses.clear();
  }

  /** Returns the state of the interface with this address, or null. */
  state(address: string): MulticastState | null {
    if (this.#listenFailure !== null) return { type: 'failed', at: 'listen', code: this.#listenFailure };
    const joinFailure = this.#joinFailures.get(address);
    if (joinFailure !== undefined) return { type: 'failed', at: 'join', code: joinFailure };
    return this.#probes.get(address)?.state ?? null;
  }

  /** When the last mDNS packet from another device arrived, as a `performance.now()` time. */
  get othersHeardAtMs(): number | null {
    return this.#othersHeardAtMs;
  }

  #listen(): void {
    const listener = createSocket({ type: 'udp4', reuseAddr: true });
    this.#listener = listener;
    listener.on('message', (message, { address }) => this.#heard(message, address));
    listener.on('error', (error) => {
      if (this.#listener !== listener) return;
      this.#listenFailure = codeOf(error);
      close(listener);
      this.#listener = null;
    });
    listener.bind(port, () => {
      if (this.#listener !== listener) return;
      this.#listenFailure = null;
      this.#joined.clear();
      this.#round();
    });
  }

  #round(): void {
    if (this.#timer === null) return;
    // Try to listen again, in case another program has since released the port.
    if (this.#listener === null) return this.#listen();
    const wanted = new Set(this.#options.interfaces().slice(0, maxInterfaces));
    for (const [address, probe] of this.#probes) {
      if (wanted.has(address)) continue;
      close(probe.socket);
      this.#probes.delete(address);
      this.#joined.delete(address);
      this.#joinFailures.delete(address);
    }
    for (const address of wanted) {
      this.#join(address);
      const probe = this.#probes.get(address);
      if (probe === undefined || probe.state.type === 'failed') this.#open(address, probe?.state);
      else if (probe.sent > 0) this.#send(probe);
    }
  }

  #join(address: string): void {
    if (this.#joined.has(address) || this.#listener === null) return;
    try {
      this.#listener.addMembership(mdnsGroup, address);
      this.#joined.add(address);
      this.#joinFailures.delete(address);
    } catch (error) {
      this.#joinFailures.set(address, codeOf(error));
    }
  }

  /** @param state the state to report until this attempt has a result */
  #open(address: string, state: MulticastState = { type: 'waiting' }): void {
    const socket = createSocket({ type: 'udp4' });
    const probe: Probe = {
      address,
      socket,
      query: mdnsQuery(`${randomBytes(8).toString('hex')}.probe._raftpad._udp.local`),
      state,
      sent: 0,
      sentAtMs: null,
    };
    this.#probes.set(address, probe);
    this.#ownAddresses.add(address);
    socket.on('error', (error) => this.#failed(probe, error));
    socket.bind(0, () => {
      if (this.#probes.get(address) !== probe) return;
      try {
        socket.setMulticastInterface(address);
        socket.setMulticastTTL(255);
        socket.setMulticastLoopback(true);
      } catch (error) {
        this.#failed(probe, error);
        return;
      }
      this.#send(probe);
    });
  }

  #send(probe: Probe): void {
    const sentAtMs = performance.now();
    if (probe.sentAtMs === null || sentAtMs - probe.sentAtMs >= echoTimeoutMs) {
      if (probe.sentAtMs !== null) probe.state = { type: 'not-heard', sent: probe.sent };
      probe.sentAtMs = sentAtMs;
    }
    probe.sent += 1;
    probe.socket.send(probe.query, port, mdnsGroup, (error) => {
      if (error !== null) this.#failed(probe, error);
    });
  }

  #failed(probe: Probe, error: unknown): void {
    close(probe.socket);
    probe.sentAtMs = null;
    probe.state = { type: 'failed', at: 'send', code: codeOf(error) };
  }

  #heard(message: Buffer, from: string): void {
    const nowMs = performance.now();
    for (const probe of this.#probes.values()) {
      // Some access points repeat packets. Accept only the copy from our own address.
      if (from !== probe.address || !probe.query.equals(message)) continue;
      if (probe.sentAtMs !== null) probe.state = { type: 'heard', tookMs: nowMs - probe.sentAtMs };
      probe.sentAtMs = null;
      return;
    }
    if (!this.#ownAddresses.has(from) && !this.#options.isOwn(from)) this.#othersHeardAtMs = nowMs;
  }
}

/** An mDNS query (RFC 6762) for one name, type PTR, class IN. */
function mdnsQuery(name: string): Buffer {
  const header = Buffer.alloc(12);
  header.writeUInt16BE(1, 4); // one question
  const labels = name.split('.').map((label) => Buffer.concat([Buffer.of(label.length), Buffer.from(label)]));
  return Buffer.concat([header, ...labels, Buffer.of(0, 0, 12, 0, 1)]);
}

function close(socket: Socket): void {
  try {
    socket.close();
  } catch {
    // Already closed.
  }
}

function codeOf(error: unknown): string {
  const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : null;
  return typeof code === 'string' ? code : 'unknown';
}
