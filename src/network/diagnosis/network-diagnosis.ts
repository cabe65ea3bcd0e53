import { networkInterfaces } from 'node:os';
import type { Connection } from '@libp2p/interface';
import { multiaddr } from '@multiformats/multiaddr';
import type { MemberId } from '../../raft/types.ts';
import { defaultPort } from '../transport/addresses.ts';
import { relayOf } from '../relay/relayed-connection.ts';
import type { PeerDiscovery } from '../discovery/peer-discovery.ts';
import type { VersionMismatch } from '../shared/protocol-versions.ts';
import { fallbackPortCount } from '../transport/host.ts';
import type { Host } from '../transport/host.ts';
import { isOwnAddress } from '../transport/interface-watcher.ts';
import { interfaceFacts } from '../transport/interfaces.ts';
import type { InterfaceFacts } from '../transport/interfaces.ts';
import { requestEcho, type EchoOutcome } from './echo-protocol.ts';
import { mdnsGroup, MulticastProbe } from './multicast-probe.ts';
import type { MulticastState } from './multicast-probe.ts';
import { testPeer } from './peer-test.ts';
import type { PeerTestOptions, PeerTestStep, PeerTestTarget } from './peer-test.ts';
import { isReachable } from './reach-protocol.ts';
import type { Reachability, ReachProtocol } from './reach-protocol.ts';
import { routeProbeAddress, routeTo } from './routes.ts';
import type { Route } from './routes.ts';
import { isBlankHello } from '../types.ts';
import type { NetworkOptions } from '../types.ts';

/** Observations about the network of this laptop. Times are in milliseconds. */
export interface NetworkObservations {
  /** How long we have been observing. Early on, a lack of responses means little. */
  readonly watchedMs: number;
  readonly mdns: boolean;
  readonly port: PortFacts;
  readonly interfaces: readonly (InterfaceFacts & { readonly multicast: MulticastState | null })[];
  /** The routes for unicast, and for multicast with no interface specified. Null if not known yet. */
  readonly routes: { readonly default: Route | null; readonly multicast: Route | null };
  /** Time since the last mDNS packet from any other device, or null if there has been none. */
  readonly othersHeardAgoMs: number | null;
  /** Time since the last mDNS announcement from another Raftpad, or null if there has been none. */
  readonly announcedAgoMs: number | null;
  readonly peers: readonly PeerFacts[];
}

export interface PortFacts {
  /** Null if this laptop is not listening. */
  readonly number: number | null;
  /**
   * How the port was chosen. `next-free` and `any-free` mean that the default was in use, and `given` that it was set
   * with `--listen`.
   */
  readonly choice: 'usual' | 'next-free' | 'any-free' | 'given';
}

export interface PeerFacts {
  readonly peer: MemberId;
  readonly name: string | null;
  readonly appVersion: string | null;
  readonly addresses: readonly string[];
  /** The connection that carries the raft stream or, failing that, any connection. */
  readonly connection: {
    readonly address: string;
    readonly direction: 'outgoing' | 'incoming';
    readonly isStream: boolean;
    /** The relay that `address` belongs to. Absent if the connection is direct. */
    readonly through?: MemberId;
  } | null;
  /** Time since the last frame or hello. */
  readonly heardAgoMs: number | null;
  readonly announcedAgoMs: number | null;
  readonly roundTripMs: number | null;
  /** Time since the last failed connection attempt. */
  readonly failedAgoMs: number | null;
  /** The peer's Raftpad has no protocol version in common with this one. */
  readonly foreign: VersionMismatch | null;
  /** Result of the last request to dial back. */
  readonly reach: (Reachability & { readonly agoMs: number }) | null;
  readonly losesLargePackets?: true;
}

export interface Diagnosis {
  /** Returns the current observations. Each call starts observing, or extends it by several seconds. */
  facts(): NetworkObservations;
  /** Whether `peer` is a member or has been seen since startup. */
  knows(peer: string): boolean;
  /** See `testPeer` in peer-test.ts. */
  test(target: PeerTestTarget, options: PeerTestOptions): Promise<void>;
}

interface DiagnosisParts {
  readonly host: Host;
  readonly discovery: PeerDiscovery;
  readonly reach: ReachProtocol;
  readonly links: {
    contact(peer: MemberId): { readonly connection: Connection | null; readonly heardAtMs: number } | null;
  };
  readonly settings: Pick<NetworkOptions, 'listen' | 'firstPort' | 'mdns'>;
}

/** Observation stops if `facts` is not called for this long. */
const observeMs = 12_000;
const tickMs = 1_000;
const dialBackAgainMs = 30_000;
/**
 * How many peers to ask to dial back. Asking several distinguishes a problem with one peer from a problem with this
 * laptop.
 */
const maxDialBacks = 3;
const maxPeers = 60;
/** Non-members that have been silent for this long are omitted. */
const forgetAfterMs = 5 * 60_000;

/** Observes the network while the network page is open, and stops automatically afterwards. */
export class NetworkDiagnosis implements Diagnosis {
  readonly #parts: DiagnosisParts;
  readonly #probe: MulticastProbe;
  readonly #reaches = new Map<MemberId, { readonly reach: Reachability | null; readonly atMs: number }>();
  /** The peers whose last echo was lost, and when. */
  readonly #lostEchoes = new Map<MemberId, number>();
  #startedAtMs: number | null = null;
  #interfaces = '';
  #askedAtMs = -Infinity;
  #tick: NodeJS.Timeout | null = null;
  #observing = new AbortController();
  #routes: { default: Route | null; multicast: Route | null } = { default: null, multicast: null };

  constructor(parts: DiagnosisParts) {
    this.#parts = parts;
    this.#probe = new MulticastProbe({ interfaces: ownIPv4Addresses, isOwn: isOwnAddress });
  }

  facts(): NetworkObservations {
    const nowMs = performance.now();
    this.#askedAtMs = nowMs;
    this.#observe(nowMs);
    const { host, discovery, settings } = this.#parts;
    const interfaces = interfaceFacts(networkInterfaces(), host.addresses()).map((facts) => {
      const ipv4 = facts.addresses.find(({ family }) => family === 'IPv4');
      return { ...facts, multicast: ipv4 === undefined ? null : this.#probe.state(ipv4.address) };
    });
    return {
      watchedMs: nowMs - (this.#startedAtMs ?? nowMs),
      mdns: settings.mdns,
      port: { number: ownPort(host), choice: portChoice(settings, ownPort(host)) },
      interfaces,
      routes: this.#routes,
      othersHeardAgoMs: ago(this.#probe.othersHeardAtMs, nowMs),
      announcedAgoMs: ago(discovery.contacts.announcedAtMs, nowMs),
      peers: this.#peers(nowMs),
    };
  }

  knows(peer: string): boolean {
    return [...this.#known()].some((each) => each === peer);
  }

  test(target: PeerTestTarget, { signal, onSteps }: PeerTestOptions): Promise<void> {
    const { host, discovery, reach } = this.#parts;
    const connection = (peer: MemberId): Connection | null => this.#connection(peer);
    const parts = { host, discovery, reach, connection, ownPort: () => ownPort(host) };
    return testPeer(target, parts, {
      signal,
      onSteps: (steps) => {
        if ('peer' in target) this.#record(target.peer, steps.at(-1));
        onSteps(steps);
      },
    });
  }

  stop(): void {
    this.#observing.abort();
    if (this.#tick !== null) clearInterval(this.#tick);
    this.#tick = null;
    this.#startedAtMs = null;
    this.#interfaces = '';
    this.#probe.stop();
  }

  #observe(nowMs: number): void {
    if (this.#tick !== null) return;
    this.#observing = new AbortController();
    this.#startedAtMs = nowMs;
    this.#tick = setInterval(() => this.#onTick(), tickMs);
    if (this.#parts.settings.mdns) this.#probe.start();
    this.#update();
  }

  #onTick(): void {
    if (performance.now() - this.#askedAtMs > observeMs) this.stop();
    else this.#update();
  }

  #update(): void {
    const interfaces = JSON.stringify(networkInterfaces());
    // The interfaces changed, so this may be another network.
    if (interfaces !== this.#interfaces && this.#interfaces !== '') this.#startedAtMs = performance.now();
    this.#interfaces = interfaces;
    void routeTo(routeProbeAddress).then((route) => (this.#routes = { ...this.#routes, default: route }));
    void routeTo(mdnsGroup).then((route) => (this.#routes = { ...this.#routes, multicast: route }));
    this.#parts.discovery.observe(performance.now());
    this.#requestDialBacks();
  }

  #requestDialBacks(): void {
    const port = ownPort(this.#parts.host);
    if (port === null || !isReachable(port)) return;
    const nowMs = performance.now();
    const connected = [...this.#known()].filter((peer) => this.#connection(peer)?.direct === true);
    const asked = connected.filter((peer) => nowMs - (this.#reaches.get(peer)?.atMs ?? -Infinity) < dialBackAgainMs);
    for (const peer of connected.filter((each) => !asked.includes(each)).slice(0, maxDialBacks - asked.length)) {
      void this.#requestDialBack(peer, port);
      void this.#requestEcho(peer);
    }
  }

  /** Keeps the result of a test. */
  #record(peer: MemberId, step: PeerTestStep | undefined): void {
    if (step?.type === 'large-packets' && step.result !== null) this.#recordEcho(peer, step.result.outcome);
    if (step?.type !== 'dial-back' || step.result === null || step.result.outcome === 'busy') return;
    this.#reaches.set(peer, { reach: step.result, atMs: performance.now() });
  }

  async #requestDialBack(peer: MemberId, port: number): Promise<void> {
    const connection = this.#connection(peer);
    if (connection === null) return;
    this.#reaches.set(peer, { reach: this.#reaches.get(peer)?.reach ?? null, atMs: performance.now() });
    try {
      const reach = await this.#parts.reach.ask(connection, port, this.#observing.signal);
      this.#reaches.set(peer, { reach, atMs: performance.now() });
    } catch {
      // Observation stopped while the request was in progress.
      this.#reaches.delete(peer);
    }
  }

  async #requestEcho(peer: MemberId): Promise<void> {
    const { host, discovery } = this.#parts;
    const { signal } = this.#observing;
    const connection = await host.connectDedicated(peer, discovery.presentAddresses(peer), signal).catch(() => null);
    if (connection === null) return;
    this.#recordEcho(peer, await requestEcho(connection, signal));
    connection.abort(new Error('done'));
  }

  #recordEcho(peer: MemberId, outcome: EchoOutcome): void {
    if (outcome === 'lost') this.#lostEchoes.set(peer, performance.now());
    if (outcome === 'passed') this.#lostEchoes.delete(peer);
  }

  /** Returns all known peers, members first. */
  #known(): ReadonlySet<MemberId> {
    return new Set([...this.#parts.discovery.members, ...this.#parts.discovery.contacts.peers()]);
  }

  #connection(peer: MemberId): Connection | null {
    return this.#parts.links.contact(peer)?.connection ?? this.#parts.host.connection(peer);
  }

  #wayOf(connection: Connection): { readonly address: string; readonly through?: MemberId } {
    const through = relayOf(connection);
    if (through === null) return { address: placeText(connection) };
    const toRelay = this.#connection(through);
    return { address: toRelay?.direct === true ? placeText(toRelay) : '', through };
  }

  #peers(nowMs: number): readonly PeerFacts[] {
    const members = new Set(this.#parts.discovery.members);
    members.delete(this.#parts.host.self);
    for (const peer of this.#reaches.keys()) if (!this.#known().has(peer)) this.#reaches.delete(peer);
    for (const [peer, atMs] of this.#lostEchoes) if (nowMs - atMs > 2 * dialBackAgainMs) this.#lostEchoes.delete(peer);
    return [...this.#known()]
      .filter((peer) => peer !== this.#parts.host.self)
      .map((peer) => this.#peer(peer, nowMs))
      .filter((facts) => members.has(facts.peer) || lastHeardAgoMs(facts) < forgetAfterMs)
      .slice(0, maxPeers);
  }

  #peer(peer: MemberId, nowMs: number): PeerFacts {
    const { discovery, links } = this.#parts;
    const contact = discovery.contacts.of(peer);
    const link = links.contact(peer);
    const connection = this.#connection(peer);
    const heardAtMs = Math.max(link?.heardAtMs ?? -Infinity, contact.helloAtMs ?? -Infinity);
    const asked = this.#reaches.get(peer);
    return {
      peer,
      name: contact.hello?.name ?? null,
      appVersion: contact.hello === null || isBlankHello(contact.hello) ? null : contact.hello.appVersion,
      addresses: [...discovery.addressesOf(peer)].slice(0, 16),
      connection:
        connection === null
          ? null
          : {
              ...this.#wayOf(connection),
              direction: connection.direction === 'outbound' ? 'outgoing' : 'incoming',
              isStream: link?.connection === connection,
            },
      heardAgoMs: ago(heardAtMs === -Infinity ? null : heardAtMs, nowMs),
      announcedAgoMs: ago(contact.announcedAtMs, nowMs),
      roundTripMs: contact.roundTripMs,
      failedAgoMs: connection === null ? ago(contact.failedAtMs, nowMs) : null,
      foreign: discovery.contacts.versionMismatch(peer),
      reach: asked === undefined || asked.reach === null ? null : { ...asked.reach, agoMs: nowMs - asked.atMs },
      ...(this.#lostEchoes.has(peer) && { losesLargePackets: true }),
    };
  }
}

function lastHeardAgoMs({ heardAgoMs, announcedAgoMs, connection }: PeerFacts): number {
  return connection === null ? Math.min(heardAgoMs ?? Infinity, announcedAgoMs ?? Infinity) : 0;
}

function ago(atMs: number | null, nowMs: number): number | null {
  return atMs === null ? null : Math.max(0, nowMs - atMs);
}

function ownPort(host: Host): number | null {
  for (const address of host.libp2p.getMultiaddrs()) {
    const port = Number(address.toString().split('/')[4]);
    if (port > 0) return port;
  }
  return null;
}

function portChoice(
  { listen, firstPort = defaultPort }: Pick<NetworkOptions, 'listen' | 'firstPort'>,
  port: number | null,
): PortFacts['choice'] {
  if (listen !== null) return 'given';
  if (port === null || port === firstPort) return 'usual';
  return port > firstPort && port <= firstPort + fallbackPortCount ? 'next-free' : 'any-free';
}

function placeText(connection: Connection): string {
  const [host, tcp] = multiaddr(connection.remoteAddr.toString()).getComponents();
  const name = host?.value ?? '';
  return name.includes(':') ? `[${name}]:${tcp?.value ?? ''}` : `${name}:${tcp?.value ?? ''}`;
}

function ownIPv4Addresses(): readonly string[] {
  const firsts = Object.values(networkInterfaces()).map((infos = []) => infos.find(({ family }) => family === 'IPv4'));
  return firsts.flatMap((info) => (info === undefined ? [] : [info.address]));
}
