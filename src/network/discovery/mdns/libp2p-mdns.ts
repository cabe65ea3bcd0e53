import type { RemoteInfo } from 'node:dgram';
import { start, stop } from '@libp2p/interface';
import type { PeerDiscovery, PeerInfo } from '@libp2p/interface';
import { mdns } from '@libp2p/mdns';
import type multicastDNS from 'multicast-dns';
import { asMemberId } from '../../../raft/types.ts';
import type { MemberId } from '../../../raft/types.ts';
import type { HostInternals } from '../../transport/host.ts';
import { announcementsIn, compactAnswer, instanceName, maxAddresses } from './packets.ts';
import type { Records } from './packets.ts';

export interface Libp2pMdnsListener {
  onQuery(query: multicastDNS.QueryPacket, fromAddress: string): void;
  onAnswer(peer: MemberId, addresses: readonly string[]): void;
  onGoodbye(instance: string): void;
}

type Packet = multicastDNS.QueryPacket | multicastDNS.ResponsePacket;
type ResponseReader = (response: Partial<multicastDNS.ResponsePacket>) => void;

/** The longest possible timer, because `MdnsScheduler` schedules the queries instead. */
const neverMs = 2 ** 31 - 1;

/**
 * Wraps @libp2p/mdns, which receives IPv4 packets on all interfaces, extracts peers from them and builds our answers.
 * It would send a query on every start and answer every query immediately, with no way to configure that, so we stop
 * its socket from sending.
 */
export class Libp2pMdns {
  readonly #internals: HostInternals;
  readonly #serviceTag: string;
  readonly #listener: Libp2pMdnsListener;
  readonly #service: PeerDiscovery;
  /** Exists while the service is started. */
  #socket: multicastDNS.MulticastDNS | undefined;
  /** libp2p's listeners for responses, which only get what `receive` passes on. */
  #readers: ResponseReader[] = [];
  /** The last answer that libp2p wrote. */
  #records: Records = [];

  constructor(internals: HostInternals, self: MemberId, serviceTag: string, listener: Libp2pMdnsListener) {
    this.#internals = internals;
    this.#serviceTag = serviceTag;
    this.#listener = listener;
    this.#service = mdns({ serviceTag, peerName: instanceName(self), interval: neverMs })(internals);
    // libp2p's own `peer:discovery` fires only once for each PeerId, and would hide a change of address.
    this.#service.addEventListener('peer', ({ detail }: CustomEvent<PeerInfo>) => {
      const peer = asMemberId(detail.id.toString());
      if (peer !== self) listener.onAnswer(peer, detail.multiaddrs.slice(0, maxAddresses).map(String));
    });
    // Intercept the socket as it is assigned, because libp2p sends its first query immediately after creating it.
    Object.defineProperty(this.#service, 'mdns', {
      get: () => this.#socket,
      set: (socket: multicastDNS.MulticastDNS | undefined) => {
        this.#socket = socket;
        if (socket === undefined) return;
        socket.query = () => undefined;
        socket.respond = (records: Records | multicastDNS.ResponseOutgoingPacket) => {
          this.#records = Array.isArray(records) ? records : records.answers;
        };
      },
    });
  }

  async start(): Promise<void> {
    await start(this.#service);
    if (this.#socket === undefined) throw new Error('unexpected version of @libp2p/mdns');
    this.#readers = this.#socket.listeners('response') as ResponseReader[];
    this.#socket.removeAllListeners('response');
    // Listen for `packet` rather than `query`, because our own `answer` method emits `query` too.
    this.#socket.on('packet', (packet: Packet, { address }: RemoteInfo) => {
      if (packet.type === 'query') this.#listener.onQuery(packet, address);
      else this.receive(packet);
    });
  }

  async stop(): Promise<void> {
    this.#readers = [];
    await stop(this.#service);
  }

  ownAddresses(): readonly string[] {
    return this.#internals.addressManager.getAddresses().map(String);
  }

  /** Returns this app's answer records. Empty while the service is stopped or the app has no address. */
  answer(): Records {
    this.#records = [];
    this.#socket?.emit('query', { questions: [{ name: this.#serviceTag, type: 'PTR' }] });
    return compactAnswer(this.#records, this.ownAddresses());
  }

  /** Handles a response from any socket. libp2p would take a goodbye for an announcement. */
  receive(response: multicastDNS.ResponsePacket): void {
    for (const { instance, isGoodbye, records } of announcementsIn(this.#serviceTag, response)) {
      if (isGoodbye) this.#listener.onGoodbye(instance);
      else for (const read of this.#readers) read({ answers: records, additionals: [] });
    }
  }
}
