import type { NotesState } from '../../notes/state/state-machine.ts';
import type { MemberId } from '../../raft/types.ts';
import { delay, type Clock } from '../../system/clock.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';

export interface NeighboursWithLeaderOptions {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'hasStamps'>;
  readonly consensus: Pick<NotesConsensus, 'status' | 'slowness'>;
  readonly connected: Pick<ConnectedPeers, 'all'>;
  readonly events: Pick<ClusterEvents, 'updateStatus'>;
}

interface LeaderAnswer {
  readonly atMs: number;
  /** If the neighbour still reports a leader at this time, that leader must be alive. Null if it reports none. */
  readonly steadyAtMs: number | null;
}

/**
 * How long a neighbour must keep reporting a leader before we believe it, since it may notice a lost majority up to an
 * election timeout after us. Scaled with the adaptive timeout.
 */
const steadyMs = 1_500;
/** An answer is stale after this long. Neighbours normally answer every second. */
const outdatedMs = 3_500;
/**
 * The longest wait for answers. It allows for the 3 s that a laptop waits for a leader after startup, before asking its
 * neighbours.
 */
const longestWaitMs = 6_000;
const checkMs = 100;

/**
 * Tracks which connected members have a leader while this laptop has none. The information comes from the draft
 * protocol.
 */
export class NeighboursWithLeader {
  readonly #options: NeighboursWithLeaderOptions;
  readonly #answers = new Map<MemberId, LeaderAnswer>();
  #reported: MemberId | null = null;

  constructor(options: NeighboursWithLeaderOptions) {
    this.#options = options;
  }

  heard(peer: MemberId, hasLeader: boolean): void {
    const { clock, consensus } = this.#options;
    const atMs = clock.awakeMs();
    const steadyAtMs = this.#answerOf(peer)?.steadyAtMs ?? atMs + steadyMs * consensus.slowness();
    // A leader without a quorum keeps its followers until it steps down, so their answers prove nothing before that.
    if (hasLeader && consensus.status().leader !== null) this.#answers.delete(peer);
    else this.#answers.set(peer, { atMs, steadyAtMs: hasLeader ? steadyAtMs : null });
    const led = this.any();
    if (led !== this.#reported) this.#options.events.updateStatus();
    this.#reported = led;
  }

  /** Returns a neighbour that has a leader, or null. */
  any(): MemberId | null {
    return this.#options.connected.all().find((peer) => isSteadilyLed(this.#answerOf(peer))) ?? null;
  }

  /** Resolves once any neighbour has a leader, or all of them have either reported none or timed out. */
  async answered(): Promise<void> {
    const { clock, notes, connected } = this.#options;
    if (!notes.hasStamps) return;
    const endMs = clock.awakeMs() + longestWaitMs;
    const isUndecided = (peer: MemberId): boolean => {
      const answer = this.#answerOf(peer);
      return answer === null ? clock.awakeMs() < endMs : answer.steadyAtMs !== null;
    };
    while (this.any() === null && connected.all().some(isUndecided)) await delay(clock, checkMs);
  }

  #answerOf(peer: MemberId): LeaderAnswer | null {
    const answer = this.#answers.get(peer);
    return answer !== undefined && this.#options.clock.awakeMs() - answer.atMs <= outdatedMs ? answer : null;
  }
}

function isSteadilyLed(answer: LeaderAnswer | null): boolean {
  return answer !== null && answer.steadyAtMs !== null && answer.atMs >= answer.steadyAtMs;
}
