import { createSocket } from 'node:dgram';
import type { Socket } from 'node:dgram';
import { isIPv4 } from 'node:net';
import multicastDNS from 'multicast-dns';
import type { Warn } from '../../../system/warn.ts';
import type { Records } from './packets.ts';

export interface IPv6Listener {
  onQuery(query: multicastDNS.QueryPacket, fromAddress: string): void;
  onResponse(response: multicastDNS.ResponsePacket): void;
}

const port = 5353;
const groupIPv4 = '224.0.0.251';
const groupIPv6 = 'ff02::fb';

/** Sends mDNS packets on one interface. For IPv6 it also receives, because libp2p opens an IPv4 socket only. */
export class InterfaceSocket {
  readonly #address: string;
  readonly #warn: Warn;
  readonly #group: string;
  readonly #udp: Socket;
  readonly #dns: multicastDNS.MulticastDNS;
  readonly #bound: Promise<void>;
  #isClosed = false;

  /** @param address an IPv4 address of the interface, or its link-local IPv6 address with the zone */
  constructor(address: string, listener: IPv6Listener, warn: Warn) {
    const isIPv6 = !isIPv4(address);
    const type = isIPv6 ? 'udp6' : 'udp4';
    this.#address = address;
    this.#warn = warn;
    this.#group = isIPv6 ? groupIPv6 : groupIPv4;
    this.#udp = createSocket({ type, reuseAddr: true, ipv6Only: isIPv6 });
    // macOS lets several sockets use port 5353 only if all of them are bound to the same address.
    const bind = isIPv6 ? '::' : '0.0.0.0';
    this.#dns = multicastDNS({ type, ip: this.#group, interface: address, bind, socket: this.#udp });
    this.#bound = new Promise((resolve) => this.#dns.once('ready', resolve));
    this.#dns.on('error', (error) => this.#report(error));
    // A warning is either a failed system call or a malformed packet, which anyone can send.
    this.#dns.on('warning', (error) => this.#report('syscall' in error ? error : null));
    if (isIPv6) this.#receive(listener);
  }

  query(packet: Buffer): void {
    void this.#bound.then(() => {
      if (!this.#isClosed) this.#udp.send(packet, port, this.#group, (error) => this.#report(error));
    });
  }

  /** Resolves once the packet is sent, or sending has failed. */
  async answer(records: Records): Promise<void> {
    if (records.length > 0) this.#report(await new Promise((resolve) => this.#dns.respond(records, resolve)));
  }

  close(): void {
    this.#isClosed = true;
    this.#dns.destroy();
  }

  #receive(listener: IPv6Listener): void {
    const zone = this.#address.slice(this.#address.indexOf('%'));
    // Each of these sockets receives the packets from all interfaces.
    const isOwnInterface = (sender: string): boolean => !sender.includes('%') || sender.endsWith(zone);
    this.#dns.on('query', (query, { address }) => {
      if (isOwnInterface(address)) listener.onQuery(query, address);
    });
    this.#dns.on('response', (response, { address }) => {
      if (isOwnInterface(address)) listener.onResponse(response);
    });
  }

  /** Logs that the interface is gone, lacks multicast or is not permitted. The missing echo will trigger a restart. */
  #report(error: Error | null | undefined): void {
    if (!error) return;
    const line = `mDNS does not work on ${this.#address}: ${error.message}`;
    if (!reportedFailures.has(line)) this.#warn(line);
    reportedFailures.add(line);
  }
}

/** The failures already logged. Every query and every restart of `Mdns` would otherwise log them again. */
const reportedFailures = new Set<string>();
