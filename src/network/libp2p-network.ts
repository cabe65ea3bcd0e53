import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { MemberId } from '../raft/types.ts';
import { NetworkDiagnosis } from './diagnosis/network-diagnosis.ts';
import { EchoProtocol } from './diagnosis/echo-protocol.ts';
import { ReachProtocol } from './diagnosis/reach-protocol.ts';
import { PeerDiscovery } from './discovery/peer-discovery.ts';
import { InviteProtocol } from './invite/invite-protocol.ts';
import { JoinProtocol } from './join/join-protocol.ts';
import type { Network } from './network.ts';
import { PeerLinks } from './peers/peer-links.ts';
import { networkLimits } from './protocols.ts';
import { RequestProtocol, type RequestService } from './request/request-protocol.ts';
import { MisbehaviourReporter } from './shared/misbehaviour-reporter.ts';
import type { VersionMismatch } from './shared/protocol-versions.ts';
import { SnapshotProtocol } from './snapshot/snapshot-protocol.ts';
import { startHost } from './transport/host.ts';
import type { Host } from './transport/host.ts';
import { InterfaceWatcher } from './transport/interface-watcher.ts';
import type { InterfaceChange } from './transport/interface-watcher.ts';
import type {
  Invitation,
  InviteAnswer,
  JoinAnswer,
  KnownMember,
  LostLaptop,
  NearbyPeer,
  NetworkOptions,
  PeerFrame,
  RequestStream,
} from './types.ts';

/** @throws BadAddressError, ListenError */
export async function createNetwork(options: NetworkOptions): Promise<Network> {
  const network = new LibP2PNetwork(await startHost(options), options);
  await network.start();
  return network;
}

/** Wires together discovery, diagnosis and one class for each protocol in docs/development/protocol.md. */
class LibP2PNetwork implements Network {
  readonly diagnosis: NetworkDiagnosis;
  readonly #host: Host;
  readonly #options: NetworkOptions;
  readonly #discovery: PeerDiscovery;
  readonly #join: JoinProtocol;
  readonly #invite: InviteProtocol;
  readonly #links: PeerLinks;
  readonly #snapshots: SnapshotProtocol;
  readonly #reach: ReachProtocol;
  readonly #echo: EchoProtocol;
  readonly #trace: RequestProtocol;
  readonly #images: RequestProtocol;
  readonly #interfaces: InterfaceWatcher;
  /** Cached until the interfaces change: every status includes them, and listing adapters blocks for milliseconds on Windows. */
  #addresses: readonly string[];
  #stopped = false;

  constructor(host: Host, options: NetworkOptions) {
    const notices = new MisbehaviourReporter(options.observer);
    this.#host = host;
    this.#options = options;
    this.#interfaces = new InterfaceWatcher(
      (change) => this.#onInterfaceChange(change),
      () => this.#onTick(),
    );
    this.#discovery = new PeerDiscovery(host, options, this.#interfaces, notices);
    this.#join = new JoinProtocol(host, options.member, options.requests, notices);
    this.#invite = new InviteProtocol(host, options.member, options.invites ?? null, notices);
    this.#links = new PeerLinks(host, this.#discovery, options.peers, notices);
    this.#snapshots = new SnapshotProtocol(host, this.#discovery, options.requests, notices);
    this.#reach = new ReachProtocol(host, this.#discovery, notices);
    this.#echo = new EchoProtocol(host, notices);
    const serve = (service: RequestService): RequestProtocol =>
      new RequestProtocol(host, this.#discovery, service, notices);
    const { requests } = options;
    // Trace streams have a low rate limit, because each new one replays the last ten minutes of events.
    this.#trace = serve({
      name: 'trace',
      streamsPerSecond: 1,
      openRequests: 1,
      respondTo: (peer) => requests.onWatched(peer),
    });
    this.#images = serve({
      name: 'image',
      streamsPerSecond: 10,
      openRequests: networkLimits.openImageRequests,
      respondTo: (peer) => requests.onAttachmentsWanted(peer),
    });
    this.diagnosis = new NetworkDiagnosis({
      host,
      discovery: this.#discovery,
      links: this.#links,
      reach: this.#reach,
      settings: options,
    });
    this.#addresses = host.addresses();
  }

  async start(): Promise<void> {
    const { hello } = this.#discovery;
    const protocols = [
      hello,
      this.#join,
      this.#invite,
      this.#links,
      this.#snapshots,
      this.#reach,
      this.#echo,
      this.#trace,
      this.#images,
    ];
    await Promise.all(protocols.map((protocol) => protocol.start()));
    await this.#discovery.start(this.#links);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.#interfaces.stop();
    this.diagnosis.stop();
    this.#join.stop();
    this.#links.stop();
    this.#snapshots.stop();
    await this.#discovery.stop();
    // Otherwise libp2p waits half a second for each peer to close its side.
    this.#host.closeAll('stopped');
    await this.#host.libp2p.stop();
  }

  get self(): MemberId {
    return this.#host.self;
  }

  addresses(): readonly string[] {
    return this.#addresses;
  }

  knownAddresses(member: MemberId): readonly string[] {
    return this.#discovery.knownAddresses(member);
  }

  takeHints(members: readonly KnownMember[]): void {
    this.#discovery.takeHints(members);
  }

  async sign(bytes: Uint8Array): Promise<Uint8Array> {
    return await privateKeyFromProtobuf(this.#options.privateKey).sign(bytes);
  }

  setMembers(members: ReadonlyMap<MemberId, readonly string[]>): void {
    this.#links.setMembers(members.keys());
    this.#snapshots.membersChanged();
    this.#discovery.setMembers(members);
  }

  isConnected(peer: MemberId): boolean {
    return this.#links.isConnected(peer);
  }

  relayOf(peer: MemberId): MemberId | null {
    return this.#links.relayOf(peer);
  }

  send(to: MemberId, frame: PeerFrame): boolean {
    return this.#links.send(to, frame);
  }

  sendSnapshot(...transfer: Parameters<Network['sendSnapshot']>): Promise<void> {
    return this.#snapshots.send(...transfer);
  }

  watch(peer: MemberId): Promise<RequestStream> {
    return this.#trace.open(peer);
  }

  requestAttachments(peer: MemberId): Promise<RequestStream> {
    return this.#images.open(peer);
  }

  setUnplugged(isUnplugged: boolean): void {
    if (this.#stopped) return;
    this.#host.limiter.isUnplugged = isUnplugged;
    this.#discovery.setUnplugged(isUnplugged);
    if (isUnplugged) this.#host.closeAll('this laptop is unplugged');
    else this.#links.reconnectAll();
  }

  reconnect(): void {
    if (this.#stopped) return;
    this.#host.closeAll('this laptop connects again');
    this.#links.reconnectAll();
  }

  nearby(): readonly NearbyPeer[] {
    return this.#discovery.nearby.list();
  }

  versionMismatch(peer: MemberId): VersionMismatch | null {
    return this.#discovery.contacts.versionMismatch(peer);
  }

  announce(): void {
    this.#discovery.announce();
  }

  hello(address: string, signal: AbortSignal): Promise<NearbyPeer> {
    return this.#discovery.hello.sayAt(address, signal);
  }

  join(
    { peer, addresses, cluster }: NearbyPeer,
    clusterId: string,
    onCode: (code: string) => void,
    signal: AbortSignal,
    lostLaptop?: LostLaptop,
  ): Promise<JoinAnswer> {
    const ask = { clusterId, epoch: cluster?.epoch, lostLaptop };
    return this.#join.ask(this.#target(peer, addresses), ask, onCode, signal);
  }

  joinByInvite(
    { peer, addresses }: Pick<NearbyPeer, 'peer' | 'addresses'>,
    invitation: Invitation,
    signal: AbortSignal,
  ): Promise<InviteAnswer> {
    return this.#invite.ask(this.#target(peer, addresses), invitation, signal);
  }

  askForRepair(
    { member, addresses }: KnownMember,
    clusterId: string,
    signal: AbortSignal,
    epoch?: number,
  ): Promise<JoinAnswer> {
    return this.#join.askForRepair(this.#target(member, addresses), { clusterId, epoch }, signal);
  }

  #target(peer: MemberId, addresses: readonly string[]): { peer: MemberId; addresses: readonly string[] } {
    return { peer, addresses: [...addresses, ...this.#discovery.addressesOf(peer)] };
  }

  #onInterfaceChange(change: InterfaceChange): void {
    if (this.#stopped) return;
    this.#host.closeLost(change);
    this.#discovery.restart();
    this.#links.reconnectAll();
    this.#reportAddresses();
  }

  #reportAddresses(): void {
    const addresses = this.#host.addresses();
    if (addresses.join() === this.#addresses.join()) return;
    this.#addresses = addresses;
    this.#options.observer.onAddresses(addresses);
    this.#discovery.announce();
  }

  #onTick(): void {
    const nowMs = performance.now();
    this.#discovery.refresh(nowMs);
    this.#host.limiter.closeIdle(nowMs);
  }
}
