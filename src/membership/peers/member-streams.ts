import type { Network } from '../../network/network.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { Emitter } from '../../system/emitter.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { MemberDirectory } from './member-directory.ts';
import type { ReplicationProgress } from './replication-progress.ts';

/** A leader keeps the stream of a removed member open this long, so that the member receives the entry that removed it. */
const lastEntriesMs = 1_000;
/**
 * How long to wait before sending the member list in a large cluster. By then, the leader has usually reported which
 * members already have the new configuration.
 */
const introductionDelayMs = 2_000;

export interface MemberStreamsOptions {
  readonly clock: Clock;
  readonly network: Pick<Network, 'self' | 'setMembers' | 'announce'>;
  readonly consensus: Pick<NotesConsensus, 'status'>;
  readonly directory: Pick<MemberDirectory, 'peers' | 'membershipFrame'>;
  readonly connected: Pick<ConnectedPeers, 'areMany' | 'broadcast'>;
  readonly progress: Pick<ReplicationProgress, 'matchIndexOf'>;
  readonly events: Pick<ClusterEvents, 'updateStatus'>;
}

/** Keeps a stream with each member, and closes the streams of removed members. */
export class MemberStreams {
  /** Emitted when the members or their addresses may have changed. */
  readonly changed = new Emitter<void>();
  readonly #options: MemberStreamsOptions;
  readonly #closing = new Map<MemberId, Timer>();
  #introduction: Timer | undefined;

  constructor(options: MemberStreamsOptions) {
    this.#options = options;
  }

  /** Call this whenever the trusted members or their addresses change. */
  update(): void {
    const { directory, network, events } = this.#options;
    const peers = directory.peers();
    const readmitted = [...this.#closing.keys()].filter((member) => peers.has(member));
    for (const member of readmitted) this.#cancelClosing(member);
    for (const member of this.#closing.keys()) peers.set(member, []);
    // A removed member's frames are ignored, which may include its handshake, so it needs a new stream.
    if (readmitted.length > 0) network.setMembers(new Map([...peers].filter(([peer]) => !readmitted.includes(peer))));
    network.setMembers(peers);
    this.changed.emit();
    events.updateStatus();
  }

  /**
   * Sends the member list to peers whose logs may be behind. In a large cluster, it only goes to those that still lack
   * it.
   */
  introduceMembers(): void {
    const { consensus, directory, connected, progress } = this.#options;
    if (!connected.areMany) return connected.broadcast(directory.membershipFrame());
    this.#introduction?.cancel();
    this.#introduction = this.#options.clock.after(introductionDelayMs, () => {
      const raft = consensus.status();
      const isBehind = (peer: MemberId): boolean => (progress.matchIndexOf(peer, raft) ?? 0) < raft.configurationIndex;
      connected.broadcast(directory.membershipFrame(), isBehind);
    });
  }

  /** Closes the stream of a removed member. */
  close(member: MemberId): void {
    const { network, consensus } = this.#options;
    this.#cancelClosing(member);
    const close = (): void => {
      this.#cancelClosing(member);
      this.update();
    };
    if (consensus.status().leader !== network.self) return close();
    this.#closing.set(member, this.#options.clock.after(lastEntriesMs, close));
    this.update();
    network.announce();
  }

  stop(): void {
    this.#introduction?.cancel();
    for (const timer of this.#closing.values()) timer.cancel();
  }

  #cancelClosing(member: MemberId): void {
    this.#closing.get(member)?.cancel();
    this.#closing.delete(member);
  }
}
