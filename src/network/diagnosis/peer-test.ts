import { networkInterfaces } from 'node:os';
import type { Connection } from '@libp2p/interface';
import { multiaddr } from '@multiformats/multiaddr';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { rankAddresses } from '../transport/address-order.ts';
import { dialableAddresses, listenMultiaddr, parseAddress } from '../transport/addresses.ts';
import { probePort } from './dial-probe.ts';
import type { DialResult } from './dial-probe.ts';
import { requestEcho, type EchoOutcome } from './echo-protocol.ts';
import { lookupMsFor } from '../transport/dialing.ts';
import { IncompatibleVersionError, UnreachableError } from '../errors.ts';
import type { PeerDiscovery } from '../discovery/peer-discovery.ts';
import type { Host } from '../transport/host.ts';
import { isReachable } from './reach-protocol.ts';
import type { Reachability, ReachProtocol } from './reach-protocol.ts';
import { timeout } from '../shared/timeout.ts';

export type PeerTestTarget =
  | { readonly peer: MemberId }
  /** An address typed by the user. */
  | { readonly address: string };

/** The steps, in order. Those with nothing to test are omitted. `result` is null while a step is running. */
export type PeerTestStep =
  | {
      readonly type: 'addresses';
      readonly addresses: readonly string[];
      readonly isConnected: boolean;
      readonly isCarried?: true;
    }
  /** One dial step per address (`host:port`). They run in parallel. */
  | { readonly type: 'dial'; readonly address: string; readonly result: DialResult | null }
  | { readonly type: 'handshake'; readonly address: string; readonly result: Handshake | null }
  | { readonly type: 'hello'; readonly result: Greeting | null }
  | { readonly type: 'dial-back'; readonly result: Reachability | null }
  | { readonly type: 'large-packets'; readonly result: { readonly outcome: EchoOutcome } | null };

export type Handshake =
  /** The expected peer answered. If the target is an address, any peer counts. */
  | { readonly outcome: 'proved'; readonly peer: MemberId; readonly tookMs: number }
  /** Another Raftpad has this address now. */
  | { readonly outcome: 'other-peer'; readonly peer: MemberId; readonly tookMs: number }
  /** Either a different program answered, or this app dialled itself. */
  | { readonly outcome: 'not-raftpad'; readonly tookMs: number };

export type Greeting =
  | {
      readonly outcome: 'answered';
      readonly name: string;
      readonly appVersion: string;
      readonly roundTripMs: number | null;
    }
  /** A different version with no protocol in common. */
  | { readonly outcome: 'foreign' }
  | { readonly outcome: 'newer' }
  | { readonly outcome: 'silent' };

export interface PeerTestOptions {
  readonly signal: AbortSignal;
  /** Called on every change, with all the steps so far. */
  readonly onSteps: (steps: readonly PeerTestStep[]) => void;
}

interface PeerTestParts {
  readonly host: Host;
  readonly discovery: PeerDiscovery;
  readonly reach: ReachProtocol;
  /** Returns an existing connection. */
  readonly connection: (peer: MemberId) => Connection | null;
  /** Returns the TCP port on which this laptop listens. */
  readonly ownPort: () => number | null;
}

const dialTimeoutMs = 3_000;
const handshakeTimeoutMs = 3_000;
const maxAddresses = 8;

/**
 * Tests connectivity to one peer: its addresses, their TCP ports, its identity, its hello, dialling back, and large
 * packets.
 *
 * @throws BadAddressError, or the abort reason of `signal`
 */
export async function testPeer(target: PeerTestTarget, parts: PeerTestParts, options: PeerTestOptions): Promise<void> {
  await new PeerTest(target, parts, options).run();
}

interface TestedPlace {
  readonly host: string;
  readonly port: number;
}

class PeerTest {
  readonly #target: PeerTestTarget;
  readonly #parts: PeerTestParts;
  readonly #signal: AbortSignal;
  readonly #onSteps: (steps: readonly PeerTestStep[]) => void;
  readonly #steps: PeerTestStep[] = [];

  constructor(target: PeerTestTarget, parts: PeerTestParts, { signal, onSteps }: PeerTestOptions) {
    this.#target = target;
    this.#parts = parts;
    this.#signal = signal;
    this.#onSteps = onSteps;
  }

  async run(): Promise<void> {
    const open = 'peer' in this.#target ? this.#parts.connection(this.#target.peer) : null;
    const places = this.#places(open);
    const relayed = open?.direct === false ? ({ isCarried: true } as const) : {};
    this.#step({ type: 'addresses', addresses: places.map(textOf), isConnected: open !== null, ...relayed });
    const answering = await this.#dialAll(places);
    const tested = await this.#handshakes(answering);
    try {
      const connection = tested ?? open;
      if (connection === null) return;
      if (await this.#sayHello(connection)) {
        await this.#dialBack(connection);
        await this.#sendLargePackets(connection);
      } else if (tested !== null && tested.status !== 'open') await this.#explainSilence(tested);
    } finally {
      if (tested !== null) this.#release(tested);
    }
  }

  /** Keeps the test's connection if the app had none with this member or chosen peer, and closes it otherwise. */
  #release(connection: Connection): void {
    const peer = asMemberId(connection.remotePeer.toString());
    const isWanted = 'peer' in this.#target || this.#parts.discovery.membershipOf(peer).type === 'member';
    const isNeeded = isWanted && this.#parts.connection(peer) === null;
    if (isNeeded && !this.#signal.aborted) this.#parts.host.share(connection);
    else connection.abort(new Error('done'));
  }

  #places(open: Connection | null): readonly TestedPlace[] {
    if ('address' in this.#target) return [placeOf(parseAddress(this.#target.address))].filter(isPlace);
    const { peer } = this.#target;
    // Only an outbound connection's address can be dialled. An inbound one comes from an ephemeral port.
    const current = open?.direction === 'outbound' ? [open.remoteAddr.toString()] : [];
    // Skip old addresses, which may belong to other devices by now and give the wrong verdict.
    const addresses = new Set([...current, ...rankAddresses(this.#parts.discovery.presentAddresses(peer), [])]);
    const places = dialableAddresses(addresses, peer)
      .map((address) => placeOf(address.toString()))
      .filter(isPlace);
    const once = new Map(places.map((place) => [textOf(place), place]));
    const own = new Set(this.#parts.host.addresses().map((address) => textOf(placeOf(address))));
    return worthDialing([...once.values()].filter((place) => !own.has(textOf(place)))).slice(0, maxAddresses);
  }

  async #dialAll(places: readonly TestedPlace[]): Promise<readonly TestedPlace[]> {
    const dials = places.map(async (place) => {
      const at = this.#step({ type: 'dial', address: textOf(place), result: null });
      const result = await probePort(place, {
        timeoutMs: dialTimeoutMs + lookupMsFor(place.host),
        signal: this.#signal,
      });
      this.#step({ type: 'dial', address: textOf(place), result }, at);
      return result.outcome === 'connected' ? { place, tookMs: result.tookMs } : null;
    });
    const results = (await Promise.all(dials)).filter((each) => each !== null);
    return results.sort((left, right) => left.tookMs - right.tookMs).map(({ place }) => place);
  }

  /** Returns a connection to the expected peer, or null. */
  async #handshakes(places: readonly TestedPlace[]): Promise<Connection | null> {
    for (const place of places) {
      const at = this.#step({ type: 'handshake', address: textOf(place), result: null });
      const startedAtMs = performance.now();
      const connection = await this.#connect(place);
      const tookMs = performance.now() - startedAtMs;
      if (connection === null) {
        this.#step({ type: 'handshake', address: textOf(place), result: { outcome: 'not-raftpad', tookMs } }, at);
        continue;
      }
      const peer = asMemberId(connection.remotePeer.toString());
      const isExpected = !('peer' in this.#target) || peer === this.#target.peer;
      const result = { outcome: isExpected ? 'proved' : 'other-peer', peer, tookMs } as const;
      this.#step({ type: 'handshake', address: textOf(place), result }, at);
      if (isExpected) return connection;
      connection.abort(new Error('another peer'));
    }
    return null;
  }

  /** Dials without the expected PeerId, because otherwise libp2p would not tell us who answered instead. */
  async #connect({ host, port }: TestedPlace): Promise<Connection | null> {
    using timed = timeout(this.#signal, handshakeTimeoutMs + lookupMsFor(host));
    try {
      return await this.#parts.host.dialDedicated(listenMultiaddr(host, port), timed.signal);
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      this.#throwIfCancelled();
      return null;
    }
  }

  async #sayHello(connection: Connection): Promise<boolean> {
    const at = this.#step({ type: 'hello', result: null });
    try {
      const { peer, name, appVersion } = await this.#parts.discovery.hello.say(connection, this.#signal);
      const roundTripMs = this.#parts.discovery.contacts.of(peer).roundTripMs;
      this.#step({ type: 'hello', result: { outcome: 'answered', name, appVersion, roundTripMs } }, at);
      return true;
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw error;
      this.#throwIfCancelled();
      const outcome =
        error instanceof IncompatibleVersionError ? (error.mismatch === 'newer' ? 'newer' : 'foreign') : 'silent';
      this.#step({ type: 'hello', result: { outcome } }, at);
      return false;
    }
  }

  async #dialBack(connection: Connection): Promise<void> {
    const port = this.#parts.ownPort();
    if (port === null || !isReachable(port) || !connection.direct) return;
    const at = this.#step({ type: 'dial-back', result: null });
    try {
      const result = await this.#parts.reach.ask(connection, port, this.#signal);
      this.#step({ type: 'dial-back', result }, at);
    } catch (error) {
      this.#throwIfCancelled();
      throw error;
    }
  }

  async #sendLargePackets(connection: Connection): Promise<void> {
    const at = this.#step({ type: 'large-packets', result: null });
    const outcome = await requestEcho(connection, this.#signal);
    this.#throwIfCancelled();
    if (outcome === 'lost') connection.abort(new Error('large packets are lost'));
    this.#step({ type: 'large-packets', result: { outcome } }, at);
  }

  /** A hello with many addresses fills a packet, so silence may mean that large packets are being dropped. */
  async #explainSilence(closed: Connection): Promise<void> {
    const place = placeOf(closed.remoteAddr.toString());
    const connection = place && (await this.#connect(place));
    if (connection !== null)
      await this.#sendLargePackets(connection).finally(() => connection.abort(new Error('done')));
  }

  /** Adds a step, or replaces the step at `at`. Returns its position. */
  #step(step: PeerTestStep, at = this.#steps.length): number {
    this.#steps[at] = step;
    if (!this.#signal.aborted) this.#onSteps([...this.#steps]);
    return at;
  }

  #throwIfCancelled(): void {
    this.#signal.throwIfAborted();
  }
}

/** Omits other laptops' loopback addresses, which on this machine would reach nothing, or a different app. */
function worthDialing(places: readonly TestedPlace[]): readonly TestedPlace[] {
  const isLoopback = ({ host }: TestedPlace): boolean => host.startsWith('127.') || host === '::1';
  const elsewhere = places.filter((place) => !isLoopback(place));
  const own = new Set(Object.values(networkInterfaces()).flatMap((infos = []) => infos.map(({ address }) => address)));
  const isOnThisLaptop = elsewhere.length === 0 || elsewhere.some(({ host }) => own.has(host));
  return isOnThisLaptop ? places : elsewhere;
}

function placeOf(address: string): TestedPlace | null {
  const [host, tcp] = multiaddr(address).getComponents();
  return host?.value === undefined || tcp?.value === undefined ? null : { host: host.value, port: Number(tcp.value) };
}

function isPlace(place: TestedPlace | null): place is TestedPlace {
  return place !== null;
}

function textOf(place: TestedPlace | null): string {
  if (place === null) return '';
  return place.host.includes(':') ? `[${place.host}]:${place.port}` : `${place.host}:${place.port}`;
}
