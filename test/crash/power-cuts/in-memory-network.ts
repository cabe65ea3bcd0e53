import { SnapshotBrokenOffError, SnapshotRefusedError, UnreachableError } from '../../../src/network/errors.ts';
import type { Network } from '../../../src/network/network.ts';
import type {
  InviteAnswer,
  JoinAnswer,
  MembershipStatus,
  NearbyPeer,
  PeerFrame,
  PeerListener,
  RequestHandler,
  SnapshotOffer,
  SnapshotReader,
} from '../../../src/network/types.ts';
import type { MemberId } from '../../../src/raft/types.ts';

/** Answers the messages of other members. */
export interface MessageHandler extends Omit<PeerListener, 'onAdmissions'>, RequestHandler {
  readonly self: MemberId;
  hello(): Omit<NearbyPeer, 'peer' | 'membership' | 'addresses'>;
  membershipOf(peer: MemberId): MembershipStatus;
}

/** Small, so that even small snapshots need several chunks. */
const chunkBytes = 700;

/** Connects members in one process. Loses no messages, and closes all connections of a crashed member at once. */
export class InMemoryNetwork {
  readonly #endpoints = new Map<MemberId, Endpoint>();
  snapshotsReceived = 0;

  /** Connects a member until `close`. The address of the member is its ID. */
  open(handler: MessageHandler): Network {
    const endpoint = new Endpoint(this, handler);
    this.#endpoints.set(handler.self, endpoint);
    return endpoint;
  }

  close(self: MemberId): void {
    const endpoint = this.#endpoints.get(self);
    this.#endpoints.delete(self);
    endpoint?.disconnect(new SnapshotBrokenOffError('The connection was closed.'));
    for (const other of this.#endpoints.values()) other.disconnected(self);
  }

  endpoint(self: MemberId): Endpoint | null {
    return this.#endpoints.get(self) ?? null;
  }

  /** Connects an endpoint to each peer with which membership is mutual, and disconnects it from the rest. */
  membersChanged(endpoint: Endpoint): void {
    for (const other of this.#endpoints.values()) {
      if (other === endpoint) continue;
      if (endpoint.hasMember(other.self) && other.hasMember(endpoint.self)) {
        other.connected(endpoint.self);
        endpoint.connected(other.self);
      } else {
        other.disconnected(endpoint.self);
        endpoint.disconnected(other.self);
        // The real members exchange this in their hello.
        if (endpoint.hasMember(other.self)) deliver(() => endpoint.learnOfRemoval(other));
        if (other.hasMember(endpoint.self)) deliver(() => other.learnOfRemoval(endpoint));
      }
    }
  }
}

class Endpoint implements Network {
  readonly diagnosis: Network['diagnosis'] = {
    facts: () => {
      throw new Error('network diagnosis is not simulated');
    },
    knows: () => false,
    test: () => Promise.reject(new Error('network diagnosis is not simulated')),
  };
  readonly handler: MessageHandler;
  readonly closed: Promise<never>;
  disconnect!: (reason: Error) => void;
  readonly #network: InMemoryNetwork;
  readonly #connected = new Set<MemberId>();
  #members: ReadonlyMap<MemberId, readonly string[]> = new Map();

  constructor(network: InMemoryNetwork, handler: MessageHandler) {
    this.#network = network;
    this.handler = handler;
    this.closed = new Promise((_resolve, reject) => (this.disconnect = reject));
    this.closed.catch(() => undefined);
  }

  get self(): MemberId {
    return this.handler.self;
  }

  versionMismatch(): null {
    return null;
  }

  knownAddresses(): readonly string[] {
    return [];
  }

  takeHints(): void {
    // This network has no addresses.
  }

  hasMember(peer: MemberId): boolean {
    return this.#members.has(peer);
  }

  connected(peer: MemberId): void {
    if (this.#connected.has(peer)) return;
    this.#connected.add(peer);
    deliver(() => this.handler.onPeerConnected(peer));
  }

  disconnected(peer: MemberId): void {
    if (this.#connected.delete(peer)) deliver(() => this.handler.onPeerDisconnected(peer));
  }

  learnOfRemoval(from: Endpoint): void {
    const status = from.handler.membershipOf(this.self);
    if (status.type === 'removed') this.handler.onRemoved(from.self, status);
  }

  addresses(): readonly string[] {
    return [this.self];
  }

  setMembers(members: ReadonlyMap<MemberId, readonly string[]>): void {
    this.#members = new Map(members);
    if (this.#isOpen()) this.#network.membersChanged(this);
  }

  isConnected(peer: MemberId): boolean {
    return this.#connected.has(peer);
  }

  relayOf(): null {
    return null;
  }

  send(to: MemberId, frame: PeerFrame): boolean {
    const other = this.#network.endpoint(to);
    if (!this.#isOpen() || !this.#connected.has(to) || other === null) return false;
    deliver(() => {
      if (this.#network.endpoint(to) === other && other.#connected.has(this.self))
        other.handler.onFrame(this.self, frame);
    });
    return true;
  }

  async sendSnapshot(
    to: MemberId,
    offer: SnapshotOffer,
    source: SnapshotReader,
    { signal, onProgress }: Parameters<Network['sendSnapshot']>[3],
  ): Promise<void> {
    const other = this.#network.endpoint(to);
    if (other === null || !this.#isOpen()) throw new UnreachableError('The member does not run.');
    const unlessClosed = <T>(done: Promise<T>): Promise<T> => Promise.race([done, this.closed, other.closed]);
    const reception = await unlessClosed(other.handler.onSnapshotOffer(this.self, offer));
    if (reception.type === 'refused') throw new SnapshotRefusedError(reception.reason);
    const { sink } = reception;
    try {
      for (let at = sink.startOffset; at < offer.totalBytes;) {
        if (signal.aborted) throw new SnapshotBrokenOffError('The sender cancelled the snapshot.');
        const bytes = await unlessClosed(source.read(at, chunkBytes));
        await unlessClosed(sink.write(bytes));
        at += bytes.length;
        onProgress({ writtenBytes: at, totalBytes: offer.totalBytes });
      }
    } catch (error) {
      void sink.abort(String(error));
      throw error;
    }
    await unlessClosed(sink.finish());
    this.#network.snapshotsReceived += 1;
  }

  nearby(): readonly NearbyPeer[] {
    return [];
  }

  requestAttachments(): Promise<never> {
    return this.watch();
  }

  watch(): Promise<never> {
    return Promise.reject(new UnreachableError('traces are not simulated'));
  }

  setUnplugged(): void {
    throw new Error('unplugging is not simulated');
  }

  reconnect(): void {
    throw new Error('sleep is not simulated');
  }

  sign(): Promise<Uint8Array> {
    return Promise.resolve(new Uint8Array(64));
  }

  announce(): void {
    // `hello` always returns the current state.
  }

  hello(address: string): Promise<NearbyPeer> {
    const other = this.#network.endpoint(address as MemberId);
    if (other === null) return Promise.reject(new UnreachableError('The member does not run.'));
    const { handler, self } = other;
    return Promise.resolve({
      ...handler.hello(),
      peer: self,
      membership: handler.membershipOf(this.self),
      addresses: [self],
    });
  }

  join(peer: NearbyPeer, clusterId: string, _onCode: (code: string) => void, signal: AbortSignal): Promise<JoinAnswer> {
    const other = this.#network.endpoint(peer.peer);
    if (other === null) return Promise.reject(new UnreachableError('The member does not run.'));
    const { name } = this.handler.hello();
    const asked = { peer: this.self, name, addresses: this.addresses(), isRepair: false, code: null };
    return Promise.race([other.handler.onJoinRequest(asked, clusterId, signal), this.closed, other.closed]);
  }

  joinByInvite(): Promise<InviteAnswer> {
    return Promise.reject(new UnreachableError('Invites are not simulated.'));
  }

  askForRepair(): Promise<JoinAnswer> {
    return Promise.reject(new UnreachableError('Repairs are not simulated.'));
  }

  stop(): Promise<void> {
    this.#network.close(this.self);
    return Promise.resolve();
  }

  #isOpen(): boolean {
    return this.#network.endpoint(this.self) === this;
  }
}

/** Delivers a message asynchronously, as a real network does. */
function deliver(run: () => void): void {
  setImmediate(run);
}
