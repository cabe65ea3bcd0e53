import type { MemberId } from '../../raft/types.ts';
import type { VersionMismatch } from '../shared/protocol-versions.ts';
import type { NearbyPeer } from '../types.ts';

/**
 * The most recent contact with one peer. Times are from `performance.now()`, or null if there has been none since
 * startup.
 */
export interface Contact {
  readonly hello: NearbyPeer | null;
  /** Last exchange of a hello. */
  readonly helloAtMs: number | null;
  readonly roundTripMs: number | null;
  /** Last mDNS announcement. */
  readonly announcedAtMs: number | null;
  /** Last failure to connect, unless a later attempt succeeded. */
  readonly failedAtMs: number | null;
  /** The peer runs another version of the hello protocol. */
  readonly helloMismatch: VersionMismatch | null;
  /** The peer answers hellos, but runs another version of the raft protocol. */
  readonly raftMismatch: VersionMismatch | null;
}

const maxContacts = 500;
const none: Contact = {
  hello: null,
  helloAtMs: null,
  roundTripMs: null,
  announcedAtMs: null,
  failedAtMs: null,
  helloMismatch: null,
  raftMismatch: null,
};

/** Remembers the last contacts with each peer, so that the network page can explain why a peer is missing. */
export class LastContacts {
  readonly #contacts = new Map<MemberId, Contact>();
  #announcedAtMs: number | null = null;

  /** Last mDNS announcement of any peer. */
  get announcedAtMs(): number | null {
    return this.#announcedAtMs;
  }

  of(peer: MemberId): Contact {
    return this.#contacts.get(peer) ?? none;
  }

  peers(): Iterable<MemberId> {
    return this.#contacts.keys();
  }

  versionMismatch(peer: MemberId): VersionMismatch | null {
    const { helloMismatch, raftMismatch } = this.of(peer);
    return helloMismatch ?? raftMismatch;
  }

  announced(peer: MemberId, nowMs: number): void {
    this.#announcedAtMs = nowMs;
    this.#update(peer, { announcedAtMs: nowMs });
  }

  /** @param roundTripMs null if the peer initiated the exchange */
  helloExchanged(
    hello: NearbyPeer,
    roundTripMs: number | null,
    nowMs: number,
    helloMismatch: VersionMismatch | null,
  ): void {
    const known = this.of(hello.peer);
    this.#update(hello.peer, {
      hello,
      helloAtMs: nowMs,
      roundTripMs: roundTripMs ?? known.roundTripMs,
      // A hello from the peer does not prove that this laptop can reach the peer.
      failedAtMs: roundTripMs === null ? known.failedAtMs : null,
      helloMismatch,
    });
  }

  helloUnsupported(peer: MemberId, helloMismatch: VersionMismatch, nowMs: number): void {
    this.#update(peer, { helloAtMs: nowMs, failedAtMs: null, helloMismatch });
  }

  /** @param raftMismatch null if the raft stream is open */
  raftChecked(peer: MemberId, raftMismatch: VersionMismatch | null): void {
    if (this.of(peer).raftMismatch !== raftMismatch) this.#update(peer, { raftMismatch });
  }

  connectFailed(peer: MemberId, nowMs: number): void {
    this.#update(peer, { failedAtMs: nowMs });
  }

  #update(peer: MemberId, changes: Partial<Contact>): void {
    const contact = { ...this.of(peer), ...changes };
    this.#contacts.delete(peer);
    this.#contacts.set(peer, contact);
    for (const oldest of this.#contacts.keys()) {
      if (this.#contacts.size <= maxContacts) break;
      this.#contacts.delete(oldest);
    }
  }
}
