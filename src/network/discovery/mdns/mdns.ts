/**
 * Announces this app by mDNS, and finds others.
 *
 * @libp2p/mdns receives only on the interfaces that existed when it started, and sends only on the one that the system
 * selects, which can be a VPN or a container adapter. This file therefore restarts it when the interfaces change, and sends
 * its packets on every interface.
 */
import { isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type multicastDNS from 'multicast-dns';
import type { MemberId } from '../../../raft/types.ts';
import type { Warn } from '../../../system/warn.ts';
import { appService } from '../../service.ts';
import type { Host } from '../../transport/host.ts';
import {
  interfaceAddresses,
  isInSubnet,
  multicastAddresses,
  multicastAddressesIPv6,
} from '../../transport/interface-watcher.ts';
import type { InterfaceAddress } from '../../transport/interface-watcher.ts';
import type { NetworkOptions } from '../../types.ts';
import { InterfaceSocket, type IPv6Listener } from './interface-socket.ts';
import { KnownApps } from './known-apps.ts';
import type { ConnectedApps } from './known-apps.ts';
import { Libp2pMdns } from './libp2p-mdns.ts';
import { MdnsScheduler } from './scheduler.ts';
import { encodeQuery, goodbyeFor, knownAnswersOf } from './packets.ts';

export interface MdnsListener extends ConnectedApps {
  /** Called for each answer from another app. */
  onAnnounced(peer: MemberId, addresses: readonly string[]): void;
}

/** If our own query does not loop back within this time, sending or receiving is broken. */
const echoTimeoutMs = 1_000;
/** The backoff between restarts on a network that blocks multicast. */
const firstRestartPauseMs = 2_000;
const longestRestartPauseMs = 60_000;
/** A stuck interface must not hold up the shutdown. */
const goodbyeLimitMs = 250;

interface ChannelPlace {
  readonly address: string;
  /** Null for IPv6. */
  readonly subnet: InterfaceAddress | null;
  /** False for IPv6 on an interface that also has IPv4, because querying on both would duplicate every answer. */
  readonly sendsQueries: boolean;
}

/** The mDNS state for one interface and IP version. It outlives its sockets, so that a restart causes no extra packets. */
interface Channel extends ChannelPlace {
  readonly pace: MdnsScheduler;
  socket: InterfaceSocket | null;
  /** Runs until our last query loops back. */
  echoTimer: NodeJS.Timeout | null;
  hasMissedEcho: boolean;
}

export class Mdns {
  readonly #serviceTag: string;
  readonly #warn: Warn;
  readonly #apps: KnownApps;
  readonly #libp2p: Libp2pMdns;
  #channels = new Map<string, Channel>();
  #announcedAddresses = '';
  /** The interfaces when the sockets were opened, as JSON. */
  #interfaces = '';
  #restarting: Promise<void> = Promise.resolve();
  #isRestartScheduled = false;
  #openedAtMs = 0;
  /** The minimum time between restarts caused by missing echoes. */
  #restartPauseMs = 0;
  #hasSlept = false;
  #isPaused = false;
  #stopped = false;

  constructor(
    { internals, self }: Pick<Host, 'internals' | 'self'>,
    { service = appService, warn = () => undefined }: Pick<NetworkOptions, 'service' | 'warn'>,
    listener: MdnsListener,
  ) {
    this.#serviceTag = service.mdnsTag;
    this.#warn = warn;
    this.#apps = new KnownApps(self, listener);
    this.#libp2p = new Libp2pMdns(internals, self, this.#serviceTag, {
      onQuery: (query, from) => this.#onQuery(this.#channelsTo(from), query, from),
      onAnswer: (peer, addresses) => {
        this.#apps.heard(peer);
        listener.onAnnounced(peer, addresses);
      },
      onGoodbye: (instance) => this.#apps.forget(instance),
    });
  }

  async start(): Promise<void> {
    await this.#open();
  }

  /**
   * Call this after an interface change or sleep. Unless the laptop slept, unchanged interfaces keep their query
   * schedule.
   */
  restart({ hasSlept }: { readonly hasSlept: boolean }): void {
    this.#hasSlept ||= hasSlept;
    this.#restartPauseMs = 0;
    this.#scheduleRestart();
  }

  /**
   * Restarts if the interfaces have changed. A recreated interface has a new IPv6 scope ID even if its addresses are
   * the same, so this detects it sooner than a missing echo would.
   */
  checkInterfaces(): void {
    if (JSON.stringify(networkInterfaces()) !== this.#interfaces) this.restart({ hasSlept: false });
  }

  /** Pausing closes the sockets, so that this app neither announces itself nor receives anything. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.restart({ hasSlept: true });
  }

  /** Makes every app answer at least every 15 s. Call this once a second while the results are on screen. */
  observe(): void {
    this.#apps.observe();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#restarting;
    await this.#sayGoodbye();
    this.#keepOnly(new Map());
    await this.#close();
  }

  /** Without this, other computers would list this app until its records expire. */
  async #sayGoodbye(): Promise<void> {
    const records = goodbyeFor(this.#libp2p.answer());
    const sent = [...this.#channels.values()].map(async ({ pace, socket }) => {
      pace.stop();
      await socket?.answer(records);
    });
    await Promise.race([Promise.all(sent), delay(goodbyeLimitMs, null, { ref: false })]);
  }

  #scheduleRestart(): void {
    if (this.#isRestartScheduled) return;
    this.#isRestartScheduled = true;
    this.#restarting = this.#restarting.then(async () => {
      this.#isRestartScheduled = false;
      if (this.#stopped) return;
      await this.#close();
      if (this.#isPaused) this.#keepOnly(new Map());
      else await this.#open();
    });
  }

  async #open(): Promise<void> {
    this.#openedAtMs = performance.now();
    this.#interfaces = JSON.stringify(networkInterfaces());
    await this.#libp2p.start();
    const addresses = this.#libp2p.ownAddresses().join();
    const channels = new Map<string, Channel>();
    for (const place of channelPlaces()) {
      const key = JSON.stringify(place);
      const kept = this.#channels.get(key);
      const channel = kept ?? this.#createChannel(place);
      channels.set(key, channel);
      const listener: IPv6Listener = {
        onQuery: (query, from) => this.#onQuery([channel], query, from),
        onResponse: (response) => this.#libp2p.receive(response),
      };
      channel.socket = new InterfaceSocket(place.address, listener, this.#warn);
      if (kept === undefined || this.#hasSlept) {
        this.#begin(channel);
      } else {
        if (addresses !== this.#announcedAddresses) this.#announce(channel);
        if (channel.hasMissedEcho) channel.pace.askOnce();
      }
    }
    this.#keepOnly(channels);
    this.#announcedAddresses = addresses;
    this.#hasSlept = false;
  }

  async #close(): Promise<void> {
    for (const channel of this.#channels.values()) closeSocket(channel);
    await this.#libp2p.stop();
  }

  #keepOnly(channels: Map<string, Channel>): void {
    for (const [key, channel] of this.#channels) {
      if (channels.has(key)) continue;
      channel.pace.stop();
      closeSocket(channel);
    }
    this.#channels = channels;
  }

  #createChannel(place: ChannelPlace): Channel {
    const sender = {
      query: (known: ReadonlySet<string>) => this.#query(channel, known),
      answer: () => void channel.socket?.answer(this.#libp2p.answer()),
    };
    const pace = new MdnsScheduler(sender, this.#apps);
    const channel: Channel = { ...place, pace, socket: null, echoTimer: null, hasMissedEcho: false };
    return channel;
  }

  #begin(channel: Channel): void {
    channel.hasMissedEcho = false;
    this.#announce(channel);
    if (channel.sendsQueries) channel.pace.beginAsking();
  }

  /**
   * Announces this app on a channel. A dual-stack interface's IPv6 channel only serves laptops without IPv4, so it is
   * skipped unless we have an IPv6 address for them to dial.
   */
  #announce({ pace, sendsQueries }: Channel): void {
    if (sendsQueries || this.#libp2p.ownAddresses().some((address) => address.startsWith('/ip6/'))) pace.announce();
  }

  #query(channel: Channel, known: ReadonlySet<string>): void {
    if (channel.socket === null) return;
    channel.socket.query(encodeQuery(this.#serviceTag, known));
    // A busy process runs timers before reading its sockets, so wait one more event loop iteration for the echo.
    const timer = setTimeout(() => setImmediate(() => this.#checkEcho(channel, timer)), echoTimeoutMs);
    stopAwaitingEcho(channel);
    channel.echoTimer = timer;
  }

  /** A recreated interface can look unchanged although its old socket receives nothing. Missing echoes reveal this. */
  #checkEcho(channel: Channel, timer: NodeJS.Timeout): void {
    if (channel.echoTimer !== timer) return;
    channel.hasMissedEcho = true;
    if (performance.now() - this.#openedAtMs < this.#restartPauseMs) return;
    this.#restartPauseMs = Math.min(longestRestartPauseMs, Math.max(firstRestartPauseMs, 2 * this.#restartPauseMs));
    this.#scheduleRestart();
  }

  #onEcho(channel: Channel): void {
    stopAwaitingEcho(channel);
    // The interface works again, and nobody has heard this app in the meantime.
    if (channel.hasMissedEcho) this.#begin(channel);
    if (![...this.#channels.values()].some(({ hasMissedEcho }) => hasMissedEcho)) this.#restartPauseMs = 0;
  }

  #onQuery(channels: readonly Channel[], query: multicastDNS.QueryPacket, from: string): void {
    if (this.#stopped) return;
    const known = knownAnswersOf(this.#serviceTag, query, this.#apps.self);
    if (known === null) return;
    // Every app lists itself as the first known answer, which identifies our own queries.
    const isOwn = known[0] === this.#apps.self;
    for (const channel of channels) {
      if (!isOwn) channel.pace.onQuery(known);
      else if (channel.address === from) this.#onEcho(channel);
    }
  }

  /**
   * Infers the channels from a sender's address, since Node does not report which interface a packet arrived on. A
   * sender outside our subnets could be on any of them.
   */
  #channelsTo(address: string): readonly Channel[] {
    const all = [...this.#channels.values()].filter((channel) => isIPv4(channel.address));
    const direct = all.filter(
      ({ subnet }) => subnet !== null && (subnet.address === address || isInSubnet(address, subnet)),
    );
    return direct.length > 0 ? direct : all;
  }
}

function channelPlaces(): readonly ChannelPlace[] {
  return [
    ...multicastAddresses(interfaceAddresses()).map((subnet) => ({
      address: subnet.address,
      subnet,
      sendsQueries: true,
    })),
    ...multicastAddressesIPv6().map(({ address, hasIPv4 }) => ({ address, subnet: null, sendsQueries: !hasIPv4 })),
  ];
}

function closeSocket(channel: Channel): void {
  stopAwaitingEcho(channel);
  channel.socket?.close();
  channel.socket = null;
}

function stopAwaitingEcho(channel: Channel): void {
  clearTimeout(channel.echoTimer ?? undefined);
  channel.echoTimer = null;
}
