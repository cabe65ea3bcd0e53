/**
 * Announces this app by mDNS, and finds others.
 *
 * @libp2p/mdns receives only on the interfaces that existed when it started, and sends only on the one that the system
 * selects, which can be a VPN or a container adapter. This file therefore restarts it when the interfaces change, and sends
 * its packets on every interface. The app answers its own queries too, which announces its addresses to everyone.
 */
import { createSocket } from 'node:dgram';
import { isIPv4 } from 'node:net';
import { start, stop } from '@libp2p/interface';
import type { PeerInfo } from '@libp2p/interface';
import { mdns } from '@libp2p/mdns';
import multicastDNS from 'multicast-dns';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { HostInternals } from '../transport/host.ts';
import { interfaceAddresses, multicastAddresses, multicastAddressesIPv6 } from '../transport/interface-watch.ts';

const serviceTag = '_raftpad._udp.local';
const queryIntervalMs = 2_000;
/** Later, queries are rare: a new app sends its own query, which everyone receives. */
const calmAfterMs = 60_000;
const calmQueryIntervalMs = 10_000;
/** The longest possible timer, because `Mdns` sends the queries instead of libp2p. */
const neverMs = 2 ** 31 - 1;
const maxAddresses = 16;
const groupIPv6 = 'ff02::fb';
/** The own copy of a query must arrive within this time. Otherwise sending or receiving does not work. */
const echoTimeoutMs = 1_000;
/** Longest pause between restarts on a network that blocks multicast. */
const maxPauseMs = 60_000;

/** Opens the multicast sockets. Calls `onAnnounced` for each announcement of another app. */
export async function startMdns(
  internals: HostInternals,
  self: MemberId,
  onAnnounced: (peer: MemberId, addresses: readonly string[]) => void,
): Promise<Mdns> {
  const service = mdns({ serviceTag, interval: neverMs })(internals);
  // libp2p's own `peer:discovery` fires only once for each PeerId, and would hide a change of address.
  service.addEventListener('peer', ({ detail }: CustomEvent<PeerInfo>) => {
    const peer = detail.id.toString();
    if (peer !== self) onAnnounced(asMemberId(peer), detail.multiaddrs.slice(0, maxAddresses).map(String));
  });
  const ownAddresses = (): string[] => internals.addressManager.getAddresses().map(String);
  const started = new Mdns(service, ownAddresses);
  await started.start();
  return started;
}

/** Sends on one interface. An IPv6 sender also receives. For IPv4, the socket of libp2p receives for all interfaces. */
interface Sender {
  readonly address: string;
  readonly socket: multicastDNS.MulticastDNS;
  /** False for IPv6 on an interface with IPv4, because two queries would cause every answer twice. */
  readonly sendsQueries: boolean;
  /** The own copy of the last query has not arrived yet. */
  awaitsEcho: boolean;
}

export class Mdns {
  readonly #service: object;
  readonly #ownAddresses: () => readonly string[];
  /** The IPv6 sender whose query libp2p is answering now. */
  #answering: Sender | null = null;
  #senders: readonly Sender[] = [];
  #timer: NodeJS.Timeout | null = null;
  #restarting: Promise<void> = Promise.resolve();
  #isRestartScheduled = false;
  #startedAtMs = 0;
  /** Shortest time between two restarts because of missing echoes. */
  #pauseMs = 0;
  #isPaused = false;
  #stopped = false;

  constructor(service: object, ownAddresses: () => readonly string[]) {
    this.#service = service;
    this.#ownAddresses = ownAddresses;
  }

  async start(): Promise<void> {
    await this.#open();
  }

  /** Call this after the interfaces changed or this laptop slept. */
  restart(): void {
    this.#pauseMs = 0;
    this.#scheduleRestart();
  }

  /** True: closes the sockets, so that this app neither announces itself nor receives anything. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.restart();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#restarting;
    await this.#close();
  }

  #query(): void {
    for (const sender of this.#senders) {
      if (!sender.sendsQueries) continue;
      sender.awaitsEcho = true;
      sender.socket.query([{ name: serviceTag, type: 'PTR' }], (error) => reportFailure(sender.address, error));
    }
    this.#timer = setTimeout(() => this.#checkEcho(), echoTimeoutMs);
  }

  /** A recreated interface can look unchanged although its old socket receives nothing. Missing echoes reveal this. */
  #checkEcho(): void {
    const startedAgoMs = performance.now() - this.#startedAtMs;
    const intervalMs = startedAgoMs < calmAfterMs ? queryIntervalMs : calmQueryIntervalMs;
    this.#timer = setTimeout(() => this.#query(), intervalMs - echoTimeoutMs);
    if (!this.#senders.some(({ awaitsEcho }) => awaitsEcho)) {
      this.#pauseMs = 0;
    } else if (startedAgoMs >= this.#pauseMs) {
      this.#pauseMs = Math.min(maxPauseMs, Math.max(queryIntervalMs, 2 * this.#pauseMs));
      this.#scheduleRestart();
    }
  }

  #scheduleRestart(): void {
    if (this.#isRestartScheduled) return;
    this.#isRestartScheduled = true;
    this.#restarting = this.#restarting.then(async () => {
      this.#isRestartScheduled = false;
      if (this.#stopped) return;
      await this.#close();
      if (!this.#isPaused) await this.#open();
    });
  }

  async #open(): Promise<void> {
    this.#startedAtMs = performance.now();
    await start(this.#service);
    const core = socketOf(this.#service);
    // libp2p answers queries with this function.
    core.respond = (answer: Answer) => {
      const complete = withPublicAddresses(answer, this.#ownAddresses());
      const senders =
        this.#answering === null ? this.#senders.filter(({ address }) => isIPv4(address)) : [this.#answering];
      for (const { socket, address } of senders) socket.respond(complete, (error) => reportFailure(address, error));
    };
    core.on('query', ({ questions = [] }, { address }) => {
      if (questions[0]?.name !== serviceTag) return;
      for (const sender of this.#senders) if (sender.address === address) sender.awaitsEcho = false;
    });
    this.#senders = [
      ...multicastAddresses(interfaceAddresses()).map(({ address }) => openSender(address)),
      ...multicastAddressesIPv6().map(({ address, hasIPv4 }) => this.#openIPv6(core, address, !hasIPv4)),
    ];
    this.#query();
  }

  /** Passes received packets to libp2p, which opens an IPv4 socket only. */
  #openIPv6(core: multicastDNS.MulticastDNS, address: string, sendsQueries: boolean): Sender {
    const receiver = createSocket({ type: 'udp6', reuseAddr: true, ipv6Only: true });
    const socket = multicastDNS({ type: 'udp6', ip: groupIPv6, interface: address, bind: '::', socket: receiver });
    reportFailuresOf(socket, address);
    const ipv6Sender: Sender = { address, socket, sendsQueries, awaitsEcho: false };
    const zone = address.slice(address.indexOf('%'));
    // The system gives each of these sockets the packets of all interfaces.
    const isOwnInterface = (sender: string): boolean => !sender.includes('%') || sender.endsWith(zone);
    socket.on('query', (query, sender) => {
      if (!isOwnInterface(sender.address)) return;
      this.#answering = ipv6Sender;
      core.emit('query', query, sender);
      this.#answering = null;
    });
    socket.on('response', (response, sender) => {
      if (isOwnInterface(sender.address)) core.emit('response', response, sender);
    });
    return ipv6Sender;
  }

  async #close(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    const senders = this.#senders;
    this.#senders = [];
    for (const { socket } of senders) socket.destroy();
    await stop(this.#service);
  }
}

type Answer = multicastDNS.ResponseOutgoingPacket | multicastDNS.ResponseOutgoingPacket['answers'];

function openSender(address: string): Sender {
  // macOS lets several sockets use port 5353 only if all of them are bound to the same address.
  const socket = multicastDNS({ interface: address, bind: '0.0.0.0' });
  reportFailuresOf(socket, address);
  return { address, socket, sendsQueries: true, awaitsEcho: false };
}

function reportFailuresOf(socket: multicastDNS.MulticastDNS, address: string): void {
  socket.on('error', (error) => reportFailure(address, error));
  // A warning is either a failed call of the system, or an unreadable packet that anyone can send.
  socket.on('warning', (error) => reportFailure(address, 'syscall' in error ? error : null));
}

/** Each line is logged once, because each query and each restart of `Mdns` repeats the error. */
const reportedFailures = new Set<string>();

/** The interface disappeared, does not support multicast, or is forbidden. The missing echo causes a restart. */
function reportFailure(address: string, error: Error | null | undefined): void {
  if (!error) return;
  const line = `raftpad: mDNS does not work on ${address}: ${error.message}`;
  if (!reportedFailures.has(line)) console.error(line);
  reportedFailures.add(line);
}

/** Adds public addresses, which some LANs use and libp2p does not announce. */
function withPublicAddresses(answer: Answer, ownAddresses: readonly string[]): Answer {
  if (!Array.isArray(answer)) return answer;
  const [pointer] = answer;
  if (pointer?.type !== 'PTR') return answer;
  const announced = new Set(answer.map((each) => (each.type === 'TXT' ? String(each.data) : '')));
  const missing = ownAddresses
    .map((address) => `dnsaddr=${address}`)
    .filter((data) => !announced.has(data) && data.length <= 255)
    .slice(0, Math.max(0, maxAddresses + 1 - answer.length));
  return [...answer, ...missing.map((data) => ({ name: pointer.data, type: 'TXT' as const, ttl: 120, data }))];
}

/** Returns the internal socket of @libp2p/mdns, which exists while the service is started. */
function socketOf(service: object): multicastDNS.MulticastDNS {
  const socket: unknown = 'mdns' in service ? service.mdns : undefined;
  if (!isSocket(socket)) throw new Error('unexpected version of @libp2p/mdns');
  return socket;
}

function isSocket(value: unknown): value is multicastDNS.MulticastDNS {
  return typeof value === 'object' && value !== null && 'query' in value && 'respond' in value && 'on' in value;
}
