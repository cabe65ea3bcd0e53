import { isDeepStrictEqual } from 'node:util';
import type { PeerFrame } from '../../network/types.ts';
import { membersOf } from '../../raft/configuration.ts';
import { asLogIndex, type MemberId, type RaftStatus } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { Throttle } from '../../system/emitter.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';

type ProgressFrame = Extract<PeerFrame, { type: 'progress' }>;

const intervalMs = 200;
const behindAfterMs = 5_000;

/** Every member's match index, for status reports. Only the leader knows these, so it broadcasts them. */
export class ReplicationProgress {
  readonly #clock: Clock;
  readonly #consensus: Pick<NotesConsensus, 'status'>;
  readonly #peers: Pick<ConnectedPeers, 'broadcast' | 'has' | 'pace'>;
  readonly #events: Pick<ClusterEvents, 'updateCounters'>;
  readonly #throttle: Throttle;
  /** The leader's latest report, along with this member's term and commit index at the time. */
  #told = { matches: [] as ProgressFrame['matches'], term: 0, commitIndex: 0 };
  #mustTell = false;
  /** For each lagging member, the group's last index when the lag was first noticed. */
  readonly #lags = new Map<MemberId, { readonly index: number; readonly sinceMs: number }>();

  constructor(
    clock: Clock,
    consensus: Pick<NotesConsensus, 'status'>,
    peers: Pick<ConnectedPeers, 'broadcast' | 'has' | 'pace'>,
    events: Pick<ClusterEvents, 'updateCounters'>,
  ) {
    this.#throttle = new Throttle(
      clock,
      () => this.#peers.pace(intervalMs),
      () => this.#broadcast(),
    );
    this.#clock = clock;
    this.#consensus = consensus;
    this.#peers = peers;
    this.#events = events;
  }

  /**
   * Returns the last index that another member is known to have, or null if unknown. Offline members keep their last
   * value.
   */
  matchIndexOf(member: MemberId, { peers, term }: RaftStatus): number | null {
    const led = peers.find((peer) => peer.member === member)?.matchIndex ?? null;
    const told = this.#told.matches.find((match) => match.member === member)?.matchIndex;
    if (told === undefined || (led !== null && this.#peers.has(member))) return led;
    // A later leader may replace uncommitted entries with others of the same index.
    return term === this.#told.term ? told : Math.min(told, this.#told.commitIndex);
  }

  /** Call this whenever the log grows or a member connects. */
  changed(): void {
    this.#mustTell = true;
    this.#throttle.ask();
  }

  received({ matches }: ProgressFrame): void {
    const { term, commitIndex } = this.#consensus.status();
    const before = new Map(term === this.#told.term ? this.#lags : []);
    this.#told = { matches, term, commitIndex };
    const latest = { index: Math.max(...matches.map(({ matchIndex }) => matchIndex)), sinceMs: this.#clock.awakeMs() };
    this.#lags.clear();
    for (const { member, matchIndex } of matches) {
      const lag = [before.get(member), latest].find((each) => each !== undefined && matchIndex < each.index);
      if (lag !== undefined) this.#lags.set(member, lag);
    }
  }

  /** Returns the connected members, including this one, that have been lagging for several seconds. */
  behind(): MemberId[] {
    const { self, leader, lastIndex } = this.#consensus.status();
    const nowMs = this.#clock.awakeMs();
    return [...this.#lags].flatMap(([member, { index, sinceMs }]) => {
      // Without a leader, the other members' indexes are stale.
      const lacksEntry = member === self ? lastIndex < index : leader !== null && this.#peers.has(member);
      return lacksEntry && nowMs - sinceMs >= behindAfterMs ? member : [];
    });
  }

  stop(): void {
    this.#throttle.stop();
  }

  #broadcast(): void {
    const raft = this.#consensus.status();
    if (raft.role !== 'leader') return;
    const matches = membersOf(raft.configuration).map((member) => ({
      member,
      matchIndex: asLogIndex(member === raft.self ? raft.durableIndex : (this.matchIndexOf(member, raft) ?? 0)),
    }));
    // Poll, because no event fires when an already committed entry is acknowledged.
    const isBehind = ({ member, matchIndex }: (typeof matches)[number]): boolean =>
      matchIndex < raft.lastIndex && (member === raft.self || this.#peers.has(member));
    if (matches.some(isBehind)) this.#throttle.ask();
    if (!this.#mustTell && isDeepStrictEqual(matches, this.#told.matches)) return;
    this.#mustTell = false;
    const frame: ProgressFrame = { type: 'progress', matches };
    this.#peers.broadcast(frame);
    this.received(frame);
    this.#events.updateCounters();
  }
}
