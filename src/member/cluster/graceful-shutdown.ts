import { quorumOf } from '../../raft/configuration.ts';
import type { MemberId } from '../../raft/types.ts';
import { backgroundDelay, type LaptopClock, type Timer } from '../../system/clock.ts';
import type { ConnectedPeers } from './membership/peers/connected-peers.ts';
import type { Consensus } from '../raft/consensus.ts';

/**
 * The result of a graceful shutdown. `resting`: the others continue without the vote of this laptop. `last`: no other laptop was
 * there. `alone`: too few members are connected to decide anything. `late`: the time was over, so the others will notice the
 * absence themselves. `keeping`: this laptop keeps its vote, because of the rule `keep`.
 */
export type ShutdownResult = 'resting' | 'last' | 'alone' | 'late' | 'keeping';

/** A transfer of leadership and a change of membership take milliseconds. This limit is for slow disks. */
export const shutdownLimitMs = 2_000;
const pollMs = 10;

/**
 * Gives up leadership and then the vote of this laptop before it stops or sleeps. The others continue without an election
 * timeout. `src/raft/voter-presence.ts` has the rules; this class asks for them and waits.
 */
export class GracefulShutdown {
  readonly #clock: LaptopClock;
  readonly #self: MemberId;
  readonly #consensus: Pick<Consensus, 'status' | 'input'>;
  readonly #connected: Pick<ConnectedPeers, 'has'>;
  #wakeTimer: Timer | null = null;

  constructor(
    clock: LaptopClock,
    self: MemberId,
    consensus: Pick<Consensus, 'status' | 'input'>,
    connected: Pick<ConnectedPeers, 'has'>,
  ) {
    this.#clock = clock;
    this.#self = self;
    this.#consensus = consensus;
    this.#connected = connected;
  }

  /** Resolves when this laptop may stop, at the latest after `limitMs`. It wants no vote until `wake`. */
  async begin(limitMs = shutdownLimitMs): Promise<ShutdownResult> {
    const deadlineMs = this.#clock.awakeMs() + limitMs;
    this.#cancelWake();
    this.#consensus.input({ type: 'rest', resting: true });
    for (;;) {
      const { rest } = this.#consensus.status();
      if (rest !== 'awake' && rest !== 'waiting') return rest;
      // The core ignores the request if it has stopped already.
      if (rest === 'awake' || !this.#hasQuorum()) return 'alone';
      if (this.#clock.awakeMs() >= deadlineMs) return 'late';
      await backgroundDelay(this.#clock, pollMs);
    }
  }

  /** Like `begin`, before the laptop sleeps. If it is still awake after `awakeAgainMs`, it wants its vote back. */
  async sleep(limitMs: number, awakeAgainMs: number): Promise<ShutdownResult> {
    const result = await this.begin(limitMs);
    this.#wakeTimer = this.#clock.after(awakeAgainMs, () => this.wake());
    return result;
  }

  /** This laptop gets its vote back when its log has caught up. */
  wake(): void {
    this.#cancelWake();
    this.#consensus.input({ type: 'rest', resting: false });
  }

  stop(): void {
    this.#cancelWake();
  }

  #hasQuorum(): boolean {
    const isHere = (voter: MemberId): boolean => voter === this.#self || this.#connected.has(voter);
    return quorumOf(this.#consensus.status().configuration).outcome(isHere) === 'won';
  }

  #cancelWake(): void {
    this.#wakeTimer?.cancel();
    this.#wakeTimer = null;
  }
}
