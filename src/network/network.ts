import type { MemberId } from '../raft/types.ts';
import type { Diagnosis } from './diagnosis/network-diagnosis.ts';
import type { VersionMismatch } from './shared/protocol-versions.ts';
import type {
  HeldInvitation,
  InviteAnswer,
  JoinAnswer,
  KnownMember,
  NearbyPeer,
  PeerFrame,
  SnapshotOffer,
  SnapshotReader,
  SnapshotSendOptions,
  RequestStream,
} from './types.ts';

/** The network as a member uses it. `createNetwork` in libp2p-network.ts implements this interface. */
export interface Network {
  readonly self: MemberId;
  readonly diagnosis: Diagnosis;
  /** The announced address, then full multiaddrs with /p2p/ on which this laptop listens, best first. */
  addresses(): readonly string[];
  /** The addresses of a member that are worth passing on. The one that worked last comes first. */
  knownAddresses(member: MemberId): readonly string[];
  /** Takes the addresses that a neighbour knows. A wrong one costs only a dial, because the handshake proves the PeerId. */
  takeHints(members: readonly KnownMember[]): void;
  /**
   * Keeps a raft stream open with each of these members, and closes all others. Maps each member to its last known
   * addresses. Reconnects with backoff.
   */
  setMembers(members: ReadonlyMap<MemberId, readonly string[]>): void;
  isConnected(peer: MemberId): boolean;
  /** Returns the member through which the raft stream with `peer` runs. Null: the stream is direct, or closed. */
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
  /** Opens a stream to ask a connected member for parts of images. Throws UnreachableError. */
  requestImages(peer: MemberId): Promise<RequestStream>;
  /**
   * True: closes all connections, opens and accepts none, and neither announces this laptop nor looks for others. False:
   * connects again.
   */
  setUnplugged(isUnplugged: boolean): void;
  /** Closes all connections, and dials the members again. */
  reconnect(): void;
  /** Signs with the identity key. Returns 64 bytes, Ed25519. */
  sign(bytes: Uint8Array): Promise<Uint8Array>;
  nearby(): readonly NearbyPeer[];
  /** Returns null if the protocol versions match or the peer is away. `onNearby` reports changes. */
  versionMismatch(peer: MemberId): VersionMismatch | null;
  /** Tells the peers nearby that the name or cluster of this laptop changed. */
  announce(): void;
  /** Says hello at a typed address. Throws BadAddressError, UnreachableError, IncompatibleVersionError. */
  hello(address: string, signal: AbortSignal): Promise<NearbyPeer>;
  /** Asks to join the peer's cluster. `onCode` gets the six digits that both screens show. Throws UnreachableError. */
  join(peer: NearbyPeer, clusterId: string, onCode: (code: string) => void, signal: AbortSignal): Promise<JoinAnswer>;
  /** Joins with an invite. Throws UnreachableError. */
  joinByInvite(
    member: Pick<NearbyPeer, 'peer' | 'addresses'>,
    invitation: HeldInvitation,
    signal: AbortSignal,
  ): Promise<InviteAnswer>;
  /**
   * Asks to be admitted again, because the log is damaged or belongs to another epoch. `epoch`: the epoch to join. Throws
   * UnreachableError.
   */
  askForRepair(member: KnownMember, clusterId: string, signal: AbortSignal, epoch?: number): Promise<JoinAnswer>;
  stop(): Promise<void>;
}
