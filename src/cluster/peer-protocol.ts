import type { PeerFrame } from '../network/types.ts';
import { quorumOf, votersOf } from '../raft/configuration.ts';
import type { MemberId, Message } from '../raft/types.ts';
import { Emitter } from '../system/emitter.ts';
import { checkLeader, conditionFrame } from './run-parts.ts';
import type { ClusterParts } from './cluster-parts.ts';

type PeerProtocolParts = Pick<
  ClusterParts,
  | 'absences'
  | 'admissions'
  | 'clock'
  | 'connected'
  | 'consensus'
  | 'disk'
  | 'diskQuorum'
  | 'noteSync'
  | 'draftLinks'
  | 'events'
  | 'attachments'
  | 'inviteAges'
  | 'mergeBaseTransfers'
  | 'network'
  | 'newcomers'
  | 'presence'
  | 'progress'
  | 'quarantine'
  | 'recovery'
  | 'self'
  | 'sharing'
  | 'snapshots'
  | 'starts'
  | 'streams'
  | 'trusted'
>;

/** Evidence of a stale data directory: another member has seen a later session of this laptop. */
export interface RestoredDirectory {
  /** The later session number. */
  readonly session: number;
  readonly from: MemberId;
  /** True if this laptop is one of two voters. */
  readonly isPair: boolean;
}

/** Only a candidate or a leader sends these messages, so an observer never does. */
const claimsToLead: ReadonlySet<Message['type']> = new Set([
  'pre-vote-request',
  'vote-request',
  'append-request',
  'snapshot-offer',
  'timeout-now',
]);

/** Routes frames from other members to the right component. */
export class PeerProtocol {
  /** Emitted if the data directory turns out to be a restored, older copy, which the cluster must stop using. */
  readonly restored = new Emitter<RestoredDirectory>();
  readonly #parts: PeerProtocolParts;
  /** True while the other members believe that this laptop cannot vote. */
  #hasReportedNoVote = false;

  constructor(parts: PeerProtocolParts) {
    this.#parts = parts;
    parts.events.statusChanged.listen(() => {
      if (!parts.events.isOver && this.#hasReportedNoVote !== this.#cannotVote()) this.#reportVote();
    });
  }

  connected(peer: MemberId): void {
    const { connected, absences, starts, network, admissions, consensus, presence, progress, quarantine, events } =
      this.#parts;
    if (events.isOver) return;
    connected.add(peer);
    absences.connected(peer);
    // This frame must arrive before any consensus message: see `StartupCounters`.
    network.send(peer, { type: 'start-known', latest: starts.latestOf(peer), isPair: this.#isPairWith(peer) });
    admissions.peerConnected(peer);
    network.send(peer, conditionFrame(this.#parts));
    if (this.#cannotVote()) this.#reportVote();
    // These frames must arrive before any text: see `SharingExchange`.
    this.#parts.sharing.exchange.connected(peer);
    presence.connected(peer);
    this.#parts.sharing.changed();
    this.#parts.attachments.holders.connected(peer);
    this.#parts.attachments.release.reconsider();
    consensus.input({ type: 'peer-connected', peer });
    checkLeader(this.#parts);
    this.#parts.draftLinks.streamOpened(peer);
    progress.changed();
    quarantine.peerConnected();
    events.updateStatus();
  }

  disconnected(peer: MemberId): void {
    const { connected, absences, diskQuorum, admissions, consensus, presence, events } = this.#parts;
    if (events.isOver) return;
    connected.delete(peer);
    absences.disconnected(peer, this.#parts.clock.dateMs());
    diskQuorum.peerDisconnected(peer);
    this.#parts.recovery.voteReported(peer, false);
    admissions.approvals.requests.forgetVia(peer);
    this.#parts.newcomers.disconnected(peer);
    presence.disconnected(peer);
    this.#parts.sharing.changed();
    this.#parts.attachments.holders.disconnected(peer);
    consensus.input({ type: 'peer-disconnected', peer });
    checkLeader(this.#parts);
    this.#parts.draftLinks.streamClosed(peer);
    events.updateStatus();
  }

  received(from: MemberId, frame: PeerFrame): void {
    const { trusted, starts, consensus, admissions, progress, snapshots, streams, diskQuorum, events } = this.#parts;
    // The stream of a removed member stays open for a moment, but its messages are ignored.
    if (events.isOver || trusted.membershipOf(from).type !== 'member') return;
    switch (frame.type) {
      case 'raft':
        if (claimsToLead.has(frame.message.type) && trusted.isObserver(from)) return;
        if (starts.hasCompared(from)) consensus.input({ type: 'message', from, message: frame.message });
        return;
      case 'join-asked':
      case 'join-withdrawn':
        return admissions.received(from, frame);
      case 'membership':
        this.#parts.recovery.configurationReported(from, frame);
        return admissions.received(from, frame);
      case 'progress':
        if (from !== consensus.status().leader) return;
        progress.received(frame);
        return events.updateCounters();
      case 'snapshot-wanted':
        if (frame.mergeBase === undefined) void snapshots.sendWanted(from, frame);
        else void this.#parts.mergeBaseTransfers.send(from, frame.mergeBase);
        return;
      case 'start-known':
        return this.#compareStarts(from, frame);
      case 'started':
        starts.heard(from, frame.start);
        return streams.changed.emit();
      case 'condition':
        if (frame.sharing !== undefined) return this.#parts.sharing.exchange.received(from, frame.sharing);
        diskQuorum.received(from, frame.disk);
        if (frame.cannotVote !== undefined) this.#parts.recovery.voteReported(from, frame.cannotVote);
        // An observer could expire an invite by reporting a false age.
        if (!trusted.isObserver(from)) this.#parts.inviteAges.heard(frame.inviteAges ?? []);
        if (frame.takesDrafts === true) this.#parts.draftLinks.offered(from);
        return events.updateStatus();
      case 'draft-part':
      case 'draft-receipt':
        return this.#parts.draftLinks.received(from, frame);
      case 'images':
        return this.#parts.attachments.holders.received(from, frame);
      case 'presence':
        return this.#parts.presence.received(from, frame);
      default:
        frame satisfies never;
    }
  }

  #reportVote(): void {
    const { connected, disk } = this.#parts;
    this.#hasReportedNoVote = this.#cannotVote();
    connected.broadcast({ type: 'condition', disk: disk.status().state, cannotVote: this.#hasReportedNoVote });
  }

  /**
   * True if this laptop cannot help elect a leader, either because it has not reached its join entry, or because an
   * uncommitted membership change leaves it without a quorum. It then refuses every candidate that lacks that entry.
   */
  #cannotVote(): boolean {
    const { self, consensus, connected } = this.#parts;
    const { hasJoined, leader, configuration, configurationIndex, commitIndex } = consensus.status();
    if (!hasJoined) return true;
    if (leader !== null || configurationIndex <= commitIndex) return false;
    return quorumOf(configuration).outcome((member) => member === self || connected.has(member)) !== 'won';
  }

  #compareStarts(from: MemberId, frame: Extract<PeerFrame, { type: 'start-known' }>): void {
    const { starts, network, trusted, consensus } = this.#parts;
    const wasHeldBack = trusted.isObserver(from) && !starts.hasCompared(from);
    const session = starts.compare(from, frame);
    if (session !== null) {
      // An observer's word alone is not enough to skip the repair.
      const isPair = frame.isPair && (!trusted.isObserver(from) || this.#isPairWith(from));
      return this.restored.emit({ session, from, isPair });
    }
    network.send(from, { type: 'started', start: starts.own() });
    // Raft messages to this peer were held back until now (see `createConsensus`), so tell the core that it is
    // reachable.
    if (wasHeldBack) consensus.input({ type: 'peer-connected', peer: from });
  }

  /** True if there are two voters, and each of the two laptops is one of them or an observer. */
  #isPairWith(peer: MemberId): boolean {
    const { self, consensus, trusted } = this.#parts;
    const voters = votersOf(consensus.status().configuration);
    return voters.length === 2 && [self, peer].every((each) => voters.includes(each) || trusted.isObserver(each));
  }
}
