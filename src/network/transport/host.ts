import { createServer } from 'node:net';
import { noise } from '@chainsafe/libp2p-noise';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { Connection, DialOptions, Libp2p, PeerId, Upgrader } from '@libp2p/interface';
import type { MulticastDNSComponents } from '@libp2p/mdns';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import type { Multiaddr } from '@multiformats/multiaddr';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { advertisedAddresses, withAllIPv4Addresses } from './address-order.ts';
import {
  defaultPort,
  dialableAddresses,
  hostOf,
  listenMultiaddr,
  listenNowhere,
  parseListenAddress,
} from './addresses.ts';
import type { ListenAddress } from './addresses.ts';
import { DialRace, longDialTimeouts, lookupMsFor, shortDialTimeouts, type DialTimeouts } from './dialing.ts';
import { ListenError, reasonOf, UnreachableError } from '../errors.ts';
import { ConnectionLimiter, connectionLimits } from './connection-limiter.ts';
import type { InterfaceChange } from './interface-watcher.ts';
import { interfaceAddresses, isInSubnet } from './interface-watcher.ts';
import { appService, type Service } from '../service.ts';
import type { NetworkOptions } from '../types.ts';
import { dropLateFrames } from './late-frames.ts';
import { patchNoise } from './libp2p-patches.ts';

/** The libp2p components needed for mDNS, dialling and relayed connections. */
export type HostInternals = MulticastDNSComponents & {
  readonly transportManager: {
    readonly dial: (address: Multiaddr, options: DialOptions) => Promise<Connection>;
    readonly getAddrs: () => Multiaddr[];
  };
  readonly upgrader: Upgrader;
};

/** The libp2p host of this laptop. */
export interface Host {
  readonly self: MemberId;
  readonly libp2p: Libp2p;
  readonly protocols: Service['protocols'];
  readonly internals: HostInternals;
  readonly limiter: Pick<ConnectionLimiter, 'closeIdle' | 'isUnplugged'>;
  /** True if this laptop has an address from `--announce`. Its port may then face the internet. */
  readonly isAnnounced: boolean;
  /** The `--announce` address, followed by this laptop's listening multiaddrs (with /p2p/), best first. */
  addresses(): readonly string[];
  /** Returns an open shared connection, or null. */
  connection(peer: MemberId): Connection | null;
  /**
   * Returns an open shared connection, or dials the addresses concurrently. Throws UnreachableError.
   *
   * @param timeouts defaults to `shortDialTimeouts`
   */
  connect(
    peer: MemberId,
    addresses: Iterable<string>,
    signal: AbortSignal,
    timeouts?: DialTimeouts,
  ): Promise<Connection>;
  /** Like `connect`, but never returns a connection through a relay. */
  connectDirectly(peer: MemberId, addresses: Iterable<string>, signal: AbortSignal): Promise<Connection>;
  /** Dials `address`, a multiaddr, with long timeouts. Throws UnreachableError. */
  connectTo(address: string, signal: AbortSignal): Promise<Connection>;
  /**
   * Opens a dedicated connection: `connection` and `connect` never return it to others. The caller closes it. Throws
   * UnreachableError.
   */
  connectDedicated(peer: MemberId, addresses: Iterable<string>, signal: AbortSignal): Promise<Connection>;
  /** Opens a dedicated connection to any peer at `address`. Throws UnreachableError. */
  dialDedicated(address: string, signal: AbortSignal): Promise<Connection>;
  /** Marks a connection that the peer opened as dedicated. */
  dedicate(connection: Connection): void;
  isDedicated(connection: Connection): boolean;
  /** Turns a dedicated connection into a shared one. */
  share(connection: Connection): void;
  closeAll(reason: string): void;
  /** Closes the connections that used an address which this laptop no longer has. */
  closeLost(change: InterfaceChange): void;
  /** Closes connections to `peer` at any address not in `addresses`. */
  closeOutdated(peer: MemberId, addresses: readonly string[]): void;
}

type Use = 'shared' | 'dedicated';

/** How many ports after the first to try before falling back to any free port. */
export const fallbackPortCount = 50;
/** The size limit for libp2p's peer store. It exceeds the number of peers that can be connected at once. */
export const maxStoredPeers = 300;
/** Enough for everything that `AddressBook` stores per member. */
const maxDialedAddresses = 48;

type HostOptions = Pick<NetworkOptions, 'privateKey' | 'listen' | 'firstPort' | 'announce' | 'service'> & {
  readonly member: Pick<NetworkOptions['member'], 'membershipOf'>;
};

/** @throws BadAddressError, ListenError */
export async function startHost(options: HostOptions): Promise<Host> {
  const { listen, firstPort = defaultPort } = options;
  if (listen === listenNowhere) {
    const host = await startAt(options, [], 0);
    host.limiter.isUnplugged = true;
    return host;
  }
  const wanted: ListenAddress = listen === null ? { hosts: ['0.0.0.0', '::'], port: null } : parseListenAddress(listen);
  if (wanted.port !== null) return startAt(options, wanted.hosts, wanted.port);
  for (let port = firstPort; port <= Math.min(firstPort + fallbackPortCount, 65_535); port += 1) {
    if (!(await isFree(wanted.hosts, port))) continue;
    try {
      return await startAt(options, wanted.hosts, port);
    } catch (error) {
      // Another program took the port in the meantime.
      if (!(error instanceof ListenError)) throw error;
    }
  }
  return startAt(options, wanted.hosts, 0);
}

async function startAt(options: HostOptions, hosts: readonly string[], port: number): Promise<Host> {
  const { privateKey, member, announce } = options;
  const captured: { internals: HostInternals | null } = { internals: null };
  const limiter = new ConnectionLimiter({
    membershipOf: (peer) => member.membershipOf(peer),
    connections: () => libp2p.getConnections(),
    clock: () => performance.now(),
    isAnnounced: announce !== undefined,
  });
  const muxer = yamux({
    // Ping rarely, since each ping wakes both laptops. They are only needed to stop the TCP transport from closing a
    // connection after two idle minutes.
    keepAliveInterval: 100_000,
    streamOptions: {
      // Cap the window, because yamux grows it as data arrives, and a stream fails once 4 MiB are left unread.
      maxStreamWindowSize: 1024 * 1024,
      // Unlimited by default. FramedStream stops long before this limit.
      maxWriteBufferLength: 16 * 1024 * 1024,
    },
  });
  const libp2p: Libp2p<{ internals: object }> = await createLibp2p({
    privateKey: privateKeyFromProtobuf(privateKey),
    start: false,
    addresses: {
      listen: hosts.map((host) => listenMultiaddr(host, port)),
      // libp2p's own list lacks public addresses until strangers confirm them, but many campus networks assign those.
      announceFilter: () => {
        const interfaces = interfaceAddresses();
        const listening = captured.internals?.transportManager.getAddrs() ?? [];
        const own = hosts.includes('0.0.0.0') ? withAllIPv4Addresses(listening, interfaces) : listening;
        return advertisedAddresses(own, interfaces).map((each) => each.encapsulate(`/p2p/${libp2p.peerId.toString()}`));
      },
    },
    transports: [tcp()],
    connectionEncrypters: [(components) => patchNoise(noise()(components))],
    streamMuxers: [() => dropLateFrames(muxer())],
    connectionGater: limiter,
    connectionManager: {
      // Leave this to the stricter `ConnectionLimiter`, because libp2p's limits would reject members too.
      inboundConnectionThreshold: Number.MAX_SAFE_INTEGER,
      maxIncomingPendingConnections: 2 * connectionLimits.allHandshakes,
      maxConnections: 300,
      // The two dial timeouts are only a backstop, since `DialRace` applies shorter ones.
      addressDialTimeout: 10_000,
      dialTimeout: 10_000,
      inboundUpgradeTimeout: 5_000,
      // Preserve the caller's order, which has the most recent address first.
      addressSorter: () => 0,
      // Disabled, because `PeerLink` handles reconnection.
      reconnectRetries: 0,
    },
    // Disabled, because it closes healthy connections after one late ping. `PeerLink` detects dead ones instead.
    connectionMonitor: { enabled: false },
    services: {
      internals: (components: HostInternals) => {
        captured.internals = components;
        return {};
      },
    },
  });
  libp2p.addEventListener('connection:open', ({ detail }) => limiter.watch(detail));
  limitStoredPeers(libp2p);
  try {
    await libp2p.start();
  } catch (error) {
    throw await listenErrorOf(hosts, port, error);
  }
  if (captured.internals === null) throw new Error('libp2p did not create its services');
  return new LibP2PHost(libp2p, captured.internals, limiter, options);
}

/**
 * Keeps only the latest and the connected peers in libp2p's peer store. libp2p keeps every peer that ever connected for
 * hours, so a stranger could fill the memory with new identities.
 */
function limitStoredPeers(libp2p: Libp2p): void {
  const stored = new Map<string, PeerId>();
  libp2p.addEventListener('peer:update', ({ detail: { peer } }) => {
    const key = peer.id.toString();
    stored.delete(key);
    stored.set(key, peer.id);
    if (stored.size <= maxStoredPeers) return;
    for (const [oldest, id] of stored) {
      if (libp2p.getConnections(id).length > 0) continue;
      stored.delete(oldest);
      void libp2p.peerStore.delete(id).catch(() => undefined); // the store is in memory
      break;
    }
  });
}

class LibP2PHost implements Host {
  readonly self: MemberId;
  readonly libp2p: Libp2p;
  readonly protocols: Service['protocols'];
  readonly internals: HostInternals;
  readonly limiter: ConnectionLimiter;
  readonly #announced: readonly string[];
  readonly #uses = new WeakMap<Connection, Use>();
  /** The dials that `connect` has in progress, mapped to their peers. */
  readonly #races = new Map<DialRace<Multiaddr, Connection>, string>();

  constructor(libp2p: Libp2p, internals: HostInternals, limiter: ConnectionLimiter, options: HostOptions) {
    const { announce, service = appService } = options;
    this.protocols = service.protocols;
    this.limiter = limiter;
    this.self = asMemberId(libp2p.peerId.toString());
    this.libp2p = libp2p;
    this.internals = internals;
    this.#announced = announce === undefined ? [] : [announce];
    libp2p.addEventListener('connection:open', ({ detail: { direction, direct, remotePeer } }) => {
      if (direction !== 'inbound' || !direct) return;
      for (const [race, peer] of this.#races) if (peer === remotePeer.toString()) race.giveWay();
    });
  }

  get isAnnounced(): boolean {
    return this.#announced.length > 0;
  }

  addresses(): readonly string[] {
    return [...this.#announced, ...this.libp2p.getMultiaddrs().map(String)];
  }

  connection(peer: MemberId): Connection | null {
    const [newest = null] = this.#connectionsWith(peer)
      .filter((connection) => connection.status === 'open' && !this.isDedicated(connection))
      // Prefer the newest connection, since the peer may have changed networks after an older one was opened.
      .sort((a, b) => b.timeline.open - a.timeline.open);
    return newest;
  }

  async connect(
    peer: MemberId,
    addresses: Iterable<string>,
    signal: AbortSignal,
    timeouts = shortDialTimeouts,
  ): Promise<Connection> {
    const open = this.connection(peer);
    if (open !== null) return open;
    const race = this.#race(candidates(addresses, peer), 'shared', timeouts);
    this.#races.set(race, peer);
    try {
      return await race.run(signal);
    } catch (error) {
      const incoming = signal.aborted ? null : this.connection(peer);
      if (incoming === null) throw error;
      return incoming;
    } finally {
      this.#races.delete(race);
    }
  }

  async connectDirectly(peer: MemberId, addresses: Iterable<string>, signal: AbortSignal): Promise<Connection> {
    const open = this.connection(peer);
    return open?.direct === true ? open : this.#dial(candidates(addresses, peer), 'shared', signal);
  }

  async connectDedicated(peer: MemberId, addresses: Iterable<string>, signal: AbortSignal): Promise<Connection> {
    const open = this.connection(peer);
    const proven = open?.direction === 'outbound' ? [open.remoteAddr.toString()] : [];
    return this.#dial(candidates(new Set([...proven, ...addresses]), peer), 'dedicated', signal);
  }

  dialDedicated(address: string, signal: AbortSignal): Promise<Connection> {
    return this.#dial([multiaddr(address)], 'dedicated', signal);
  }

  dedicate(connection: Connection): void {
    this.#uses.set(connection, 'dedicated');
  }

  share(connection: Connection): void {
    this.#uses.set(connection, 'shared');
  }

  isDedicated(connection: Connection): boolean {
    return this.#uses.get(connection) === 'dedicated';
  }

  connectTo(address: string, signal: AbortSignal): Promise<Connection> {
    return this.#dial([multiaddr(address)], 'shared', signal, longDialTimeouts);
  }

  closeAll(reason: string): void {
    for (const connection of this.libp2p.getConnections()) connection.abort(new Error(reason));
  }

  closeLost({ lost, addresses }: InterfaceChange): void {
    for (const connection of this.libp2p.getConnections()) {
      const host = hostOf(connection.remoteAddr);
      if (host === null || !connection.direct) continue;
      const wasDirect = lost.some((each) => isInSubnet(host, each));
      const isCutOff = lost.length > 0 && !addresses.some((each) => isInSubnet(host, each));
      if (wasDirect || isCutOff) connection.abort(new Error('the local address is gone'));
    }
  }

  closeOutdated(peer: MemberId, addresses: readonly string[]): void {
    const hosts = new Set(dialableAddresses(addresses, peer).map(hostOf));
    for (const connection of this.#connectionsWith(peer)) {
      const isOutdated = connection.direct && !hosts.has(hostOf(connection.remoteAddr));
      if (isOutdated) connection.abort(new Error('the peer has another address now'));
    }
  }

  /** Compares strings, because the log may contain a member ID that is not a valid PeerId, and parsing it would throw. */
  #connectionsWith(peer: MemberId): Connection[] {
    return this.libp2p.getConnections().filter(({ remotePeer }) => remotePeer.toString() === peer);
  }

  #dial(addresses: Multiaddr[], use: Use, signal: AbortSignal, timeouts = shortDialTimeouts): Promise<Connection> {
    return this.#race(addresses, use, timeouts).run(signal);
  }

  /**
   * The best address goes through libp2p's dial queue, which merges concurrent dials to the same peer. The others
   * bypass the queue, which would dial them one at a time.
   */
  #race(addresses: Multiaddr[], use: Use, timeouts: DialTimeouts): DialRace<Multiaddr, Connection> {
    const dial = async (address: Multiaddr, signal: AbortSignal, onReached: () => void): Promise<Connection> => {
      if (this.limiter.isUnplugged) throw new UnreachableError('this laptop is unplugged');
      const dialer = address === addresses[0] ? this.libp2p : this.internals.transportManager;
      const connection = await this.#dialOne(dialer, address, use, signal, onReached);
      // Another address won the race, so close this connection or it would leak.
      if (signal.aborted && use === 'dedicated') connection.abort(new Error('no longer needed'));
      return connection;
    };
    return new DialRace(addresses, dial, timeouts, (address) => lookupMsFor(hostOf(address)));
  }

  /**
   * Dials until it gets a connection with the requested `use`. Without `force`, libp2p can return an open connection or
   * join a pending dial. The first caller decides how that connection is used, so the second must dial again.
   */
  async #dialOne(
    dialer: Pick<HostInternals['transportManager'], 'dial'>,
    address: Multiaddr,
    use: Use,
    signal: AbortSignal,
    onReached: () => void,
  ): Promise<Connection> {
    const onProgress = ({ type }: { readonly type: string }): void => {
      if (type === 'upgrader:encrypt-outbound-connection') onReached();
    };
    for (let force = use === 'dedicated'; ; force = true) {
      const connection = await dialer.dial(address, { signal, force, onProgress });
      const actualUse = this.#uses.getOrInsert(connection, use);
      if (actualUse === use) return connection;
    }
  }
}

function candidates(addresses: Iterable<string>, peer: MemberId): Multiaddr[] {
  const dialable = dialableAddresses(addresses, peer);
  if (dialable.length === 0) throw new UnreachableError('no address is known');
  return dialable.slice(0, maxDialedAddresses);
}

async function listenErrorOf(hosts: readonly string[], port: number, error: unknown): Promise<ListenError> {
  for (const host of hosts) {
    const code = await tryListening(host, port);
    const message = listenAdvice(code, host, port);
    if (message !== null) return new ListenError(message, code);
  }
  return new ListenError(`Cannot listen at ${hosts.join(' and ')}, port ${port}: ${reasonOf(error)}`, null);
}

function listenAdvice(code: string | null, host: string, port: number): string | null {
  switch (code ?? '') {
    case 'EADDRINUSE':
      return `TCP port ${port} at ${host} is in use: another program, or another Raftpad, listens there. Close that program, choose another port, or start Raftpad without --listen: then Raftpad finds a free port.`;
    case 'EADDRNOTAVAIL':
      return `No interface of this laptop has the address ${host}. Connect to the network with that address, or start Raftpad without --listen: then Raftpad listens on all interfaces.`;
    case 'EACCES':
      return `This system does not allow Raftpad to listen on TCP port ${port}. Choose a port from 1024 on.`;
    default:
      return null;
  }
}

async function isFree(hosts: readonly string[], port: number): Promise<boolean> {
  for (const host of hosts) if ((await tryListening(host, port)) === 'EADDRINUSE') return false;
  return true;
}

function tryListening(host: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? 'unknown'));
    server.listen({ host, port, exclusive: true, ipv6Only: host.includes(':') }, () =>
      server.close(() => resolve(null)),
    );
  });
}
