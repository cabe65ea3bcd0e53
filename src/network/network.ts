import type { MemberId } from '../raft/types.ts';
import type { Diagnosis } from './diagnosis/network-diagnosis.ts';
import type { VersionMismatch } from './shared/protocol-versions.ts';
import type {
  Invitation,
  InviteAnswer,
  JoinAnswer,
  KnownMember,
  LostLaptop,
  NearbyPeer,
  PeerFrame,
  SnapshotOffer,
  SnapshotReader,
  SnapshotSendOptions,
  RequestStream,
} from './types.ts';

/**
 * The member's interface to the network, implemented by `createNetwork` in libp2p-network.ts.
 *
 * Connections use libp2p (TCP, Noise and yamux), so every peer is authenticated by its PeerId. Laptops find each other
 * through mDNS and remembered addresses, and introduce themselves with a hello. Each pair of members then keeps one
 * long-lived raft stream open, through a relay if neither can dial the other. Delivery on it is best effort. Snapshots,
 * attachments and traces use separate streams with flow control, so that they do not hold up heartbeats. Non-members
 * can only use a few small, rate-limited protocols. See docs/development/protocol.md.
 */
export interface Network {
  readonly self: MemberId;
  readonly diagnosis: Diagnosis;
  /** The `--announce` address, followed by this laptop's listening multiaddrs (with /p2p/), best first. */
  addresses(): readonly string[];
  /** The addresses of a member that are worth passing on. The one that worked last comes first. */
  knownAddresses(member: MemberId): readonly string[];
  /** Adds addresses learned from a neighbour. A wrong one only costs a dial, because the handshake verifies the PeerId. */
  takeHints(members: readonly KnownMember[]): void;
  /**
   * Keeps a raft stream open with each of these members, and closes all others. Maps each member to its last known
   * addresses. Reconnects with backoff.
   */
  setMembers(members: ReadonlyMap<MemberId, readonly string[]>): void;
  isConnected(peer: MemberId): boolean;
  /** Returns the member that relays the raft stream with `peer`, or null if the stream is direct or closed. */
  relayOf(peer: MemberId): MemberId | null;
  /** Queues a frame on the raft stream. Returns false if the frame was dropped: no stream, or a full queue. */
  send(to: MemberId, frame: PeerFrame): boolean;
  /**
   * Sends a snapshot, slowly enough not to delay other messages. Resolves once the receiver has stored it. A second call for
   * the same member replaces the first. After an error, another call resumes the transfer.
   *
   * @throws UnreachableError
   * @throws SnapshotRefusedError with the receiver's reason
   * @throws SnapshotBrokenOffError if the connection closed, `signal` aborted, or a newer call replaced this one
   * @throws SnapshotStalledError
   * @throws any error of `reader.read`
   */
  sendSnapshot(to: MemberId, offer: SnapshotOffer, reader: SnapshotReader, options: SnapshotSendOptions): Promise<void>;
  /** Opens a stream to ask a connected member for its events. Throws UnreachableError. */
  watch(peer: MemberId): Promise<RequestStream>;
  /** Opens a stream for fetching chunks of attachments from a connected member. Throws UnreachableError. */
  requestAttachments(peer: MemberId): Promise<RequestStream>;
  /** Unplugging closes all connections, blocks new ones in both directions and stops discovery. Pass false to reconnect. */
  setUnplugged(isUnplugged: boolean): void;
  /** Closes all connections, and dials the members again. */
  reconnect(): void;
  /** Returns a 64-byte Ed25519 signature, made with the identity key. */
  sign(bytes: Uint8Array): Promise<Uint8Array>;
  nearby(): readonly NearbyPeer[];
  /** Returns null if the protocol versions match or the peer is away. `onNearby` reports changes. */
  versionMismatch(peer: MemberId): VersionMismatch | null;
  /** Tells the peers nearby that the name or cluster of this laptop changed. */
  announce(): void;
  /**
   * Sends a hello to an address that the user typed. Throws BadAddressError, UnreachableError or
   * IncompatibleVersionError.
   */
  hello(address: string, signal: AbortSignal): Promise<NearbyPeer>;
  /** Asks to join the peer's cluster. `onCode` gets the six digits that both screens show. Throws UnreachableError. */
  join(
    peer: NearbyPeer,
    clusterId: string,
    onCode: (code: string) => void,
    signal: AbortSignal,
    lostLaptop?: LostLaptop,
  ): Promise<JoinAnswer>;
  /** Joins with an invite. Throws UnreachableError. */
  joinByInvite(
    member: Pick<NearbyPeer, 'peer' | 'addresses'>,
    invitation: Invitation,
    signal: AbortSignal,
  ): Promise<InviteAnswer>;
  /**
   * Asks to be readmitted, because our log is corrupt or belongs to another epoch. `epoch` is the one to join. Throws
   * UnreachableError.
   */
  askForRepair(member: KnownMember, clusterId: string, signal: AbortSignal, epoch?: number): Promise<JoinAnswer>;
  stop(): Promise<void>;
}
