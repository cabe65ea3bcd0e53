import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { relayOf } from '../relay/relayed-connection.ts';
import type { PeerDiscovery, Reconnector } from '../discovery/peer-discovery.ts';
import { ProtocolError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import type { Host } from '../transport/host.ts';
import type { PeerFrame, PeerListener } from '../types.ts';
import { RelayFallback } from './relay-fallback.ts';
import { PeerLink, type PeerDialer } from './peer-link.ts';

/** `/raftpad/raft/3`: one link to each other member. Rejects everyone else. */
export class PeerLinks implements Reconnector {
  readonly #host: Host;
  readonly #discovery: PeerDiscovery;
  readonly #listener: PeerListener;
  readonly #notices: MisbehaviourReporter;
  readonly #detours: RelayFallback;
  readonly #links = new Map<MemberId, PeerLink>();
  /** The number of links, including those that `setMembers` is about to create. */
  #count = 0;

  constructor(host: Host, discovery: PeerDiscovery, listener: PeerListener, notices: MisbehaviourReporter) {
    this.#host = host;
    this.#discovery = discovery;
    this.#listener = listener;
    this.#notices = notices;
    this.#detours = new RelayFallback(host, discovery, this, notices);
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => this.#accept(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.raft, handler, { maxInboundStreams: 4, maxOutboundStreams: 4 });
    this.#host.libp2p.addEventListener('connection:open', ({ detail: { direct, remotePeer } }) => {
      if (!direct) this.#links.get(asMemberId(remotePeer.toString()))?.onRelayed();
    });
    await this.#detours.start();
  }

  stop(): void {
    this.setMembers([]);
  }

  setMembers(members: Iterable<MemberId>): void {
    const wanted = new Set(members);
    wanted.delete(this.#host.self);
    for (const [peer, link] of this.#links) {
      if (wanted.has(peer)) continue;
      this.#links.delete(peer);
      link.close();
      this.#detours.cancel(peer);
    }
    this.#detours.membersChanged();
    this.#count = wanted.size;
    for (const peer of wanted) if (!this.#links.has(peer)) this.#links.set(peer, this.#createLink(peer));
  }

  isConnected(peer: MemberId): boolean {
    return this.#links.get(peer)?.connected ?? false;
  }

  relayOf(peer: MemberId): MemberId | null {
    const connection = this.contact(peer)?.connection ?? null;
    return connection === null ? null : relayOf(connection);
  }

  /** Returns null if the peer isn't a member. */
  contact(peer: MemberId): PeerLink['contact'] | null {
    return this.#links.get(peer)?.contact ?? null;
  }

  send(to: MemberId, frame: PeerFrame): boolean {
    return this.#links.get(to)?.send(frame) ?? false;
  }

  onAnnounced(peer: MemberId): void {
    this.#links.get(peer)?.retryNow();
  }

  onHelloFrom(peer: MemberId, connection: Connection): void {
    this.#links.get(peer)?.onHelloFrom(connection);
  }

  onAddressChange(peer: MemberId): void {
    this.#links.get(peer)?.onAddressChange();
  }

  /** Call this after an interface change or sleep. */
  reconnectAll(): void {
    for (const link of this.#links.values()) link.onAddressChange();
  }

  #createLink(peer: MemberId): PeerLink {
    const opensStream = this.#host.self < peer;
    const dialer: PeerDialer = {
      protocol: this.#host.protocols.raft,
      connect: (signal) => {
        // A relay works in both directions, so only one side needs to look for one.
        if (opensStream) this.#detours.dialing(peer, this.#count);
        return this.#host.connect(peer, this.#discovery.addressesOf(peer), signal);
      },
      connectDirectly: (signal) => this.#host.connectDirectly(peer, this.#discovery.addressesOf(peer), signal),
      sayHello: (connection, signal) => this.#discovery.hello.say(connection, signal),
    };
    return new PeerLink(
      opensStream ? 'opens-stream' : 'accepts-stream',
      dialer,
      {
        onConnected: (connection) => {
          this.#detours.connected(peer, connection);
          this.#discovery.onRaftChecked(peer, null);
          this.#listener.onPeerConnected(peer);
        },
        onDisconnected: () => {
          this.#detours.disconnected(peer);
          this.#listener.onPeerDisconnected(peer);
        },
        onOverdue: (connection) => {
          this.#detours.bypass(peer, connection);
          // Links rarely fail alone, and the link to a potential relay may itself be resting or relayed.
          for (const link of this.#links.values()) link.check();
        },
        onAnswered: () => this.#detours.cancel(peer),
        onFrame: (frame) => this.#listener.onFrame(peer, frame),
        onBadFrame: (reason) => this.#notices.raise('bad-frame', peer, `raft: ${reason}`),
        onVersionMismatch: (mismatch) => this.#discovery.onRaftChecked(peer, mismatch),
      },
      () => this.#count,
    );
  }

  #accept(stream: Stream, connection: Connection): void {
    const peer = asMemberId(connection.remotePeer.toString());
    if (this.#discovery.membershipOf(peer).type !== 'member') {
      stream.abort(new ProtocolError('members only'));
      this.#notices.raise('stranger-refused', peer, 'it opened the raft protocol, which is for members only');
      return;
    }
    if (this.#discovery.contacts.of(peer).helloMismatch !== null) {
      // An older release opens this protocol only to learn that there is a newer one: see `detectNewerVersion`.
      stream.abort(new ProtocolError('another version'));
      return;
    }
    if (this.#host.isDedicated(connection)) {
      // The peer did not know that this connection is dedicated, because no other one was open.
      stream.abort(new ProtocolError('this connection is for a snapshot'));
      return;
    }
    const link = this.#links.get(peer);
    // The peer may be a new member that `setMembers` has not reported yet. It will retry.
    if (link === undefined) stream.abort(new ProtocolError('not yet'));
    else link.accept(stream, connection);
  }
}
