import type { Network } from '../../../network/network.ts';
import { isObserver } from '../../../raft/configuration.ts';
import { asLogIndex, numberLimit, type MemberId } from '../../../raft/types.ts';
import type { StoredSnapshot } from '../../../storage/types.ts';
import { backgroundDelay, type LaptopClock, type Timer } from '../../../system/clock.ts';
import type { ConnectedPeers } from '../membership/peers/connected-peers.ts';
import type { Consensus } from '../../raft/consensus.ts';
import { Emitter } from '../../shared/emitter.ts';
import type { Snapshots } from '../../disk/snapshots.ts';
import type { Divergence, WrongDigest } from './divergence.ts';

export interface QuarantineOptions {
  readonly clock: LaptopClock;
  readonly consensus: Pick<Consensus, 'status' | 'transferLeadership'>;
  readonly divergence: Pick<Divergence, 'resumeDiverged' | 'holdersOf' | 'differs'>;
  readonly snapshots: Pick<Snapshots, 'newestIndex' | 'want' | 'transfers' | 'distrust' | 'keepOnly'>;
  readonly connected: Pick<ConnectedPeers, 'all' | 'size'>;
  readonly network: Pick<Network, 'send'>;
}

/** A member with wrong notes checks this often whether it leads. */
const transferAgainAfterMs = 1_000;
const transferTimeoutMs = 1_500;
/** The own report should be in the log before the notes are right again, or nobody learns of the fault. */
const reportTimeoutMs = 2_000;
/** If no transfer begins within this time, the next member is asked. */
const askAgainAfterMs = 3_000;

/**
 * Handles wrong notes on this member. It serves no notes, gives up leadership, and gets a snapshot from another member. Its log
 * is still right, so it keeps its vote.
 */
export class Quarantine {
  /** From now on, none of the notes may be served. */
  readonly began = new Emitter<void>();
  /** The right notes are in the only snapshot on this disk. */
  readonly reloadable = new Emitter<void>();
  readonly failed = new Emitter<unknown>();

  readonly #options: QuarantineOptions;
  /** Null: the notes are right. */
  #wrong: WrongDigest | null = null;
  #mayReload = false;
  #reloadSoon: Timer | null = null;
  #stopped = false;
  /** Far above the session numbers of a leader's own snapshots, so that the two are never confused. */
  #request = numberLimit / 2;
  #asked: MemberId | null = null;
  #askAgain: Timer | null = null;

  constructor(options: QuarantineOptions) {
    this.#options = options;
  }

  /** The notes were already wrong before this start. */
  resume(wrong: WrongDigest): void {
    this.#options.divergence.resumeDiverged();
    this.#begin(wrong);
  }

  begin(wrong: WrongDigest): void {
    this.#begin(wrong);
    if (this.#options.connected.size > 0) this.peerConnected();
  }

  /** The report of this member is in the log. */
  selfReported(): void {
    this.#mayReload = true;
    this.#reload();
  }

  peerConnected(): void {
    if (this.#mayReload) return this.#reload();
    if (this.#wrong === null || this.#stopped) return;
    this.#reloadSoon ??= this.#options.clock.after(reportTimeoutMs, () => {
      this.#reloadSoon = null;
      if (this.#options.connected.size > 0) this.selfReported();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#reloadSoon?.cancel();
    this.#stopAsking();
  }

  #begin(wrong: WrongDigest): void {
    this.#wrong = wrong;
    this.#options.snapshots.distrust();
    this.began.emit();
    void this.#giveUpLeadership();
  }

  /** A leader serves reads and may have to send snapshots. */
  async #giveUpLeadership(): Promise<void> {
    const { consensus } = this.#options;
    while (!this.#stopped) {
      if (consensus.status().role === 'leader') {
        await consensus.transferLeadership(null, transferTimeoutMs).catch(() => undefined);
      }
      await backgroundDelay(this.#options.clock, transferAgainAfterMs);
    }
  }

  #reload(): void {
    if (this.#wrong !== null && !this.#stopped && this.#askAgain === null) this.#ask(this.#wrong);
  }

  /** Asks one member after the other for a snapshot, until one has arrived. */
  #ask(wrong: WrongDigest): void {
    const { snapshots, network } = this.#options;
    if (this.#asked === null || !this.#isReceivingFrom(this.#asked)) {
      const candidates = this.#candidates(wrong);
      const [first] = candidates;
      if (first === undefined) return; // `peerConnected` asks again
      this.#asked = candidates[(this.#asked === null ? -1 : candidates.indexOf(this.#asked)) + 1] ?? first;
      this.#request += 1;
      const wanted = { request: this.#request, atLeast: Math.max(wrong.mark, snapshots.newestIndex + 1) };
      snapshots.want({ ...wanted, from: this.#asked, arrived: (snapshot) => this.#arrived(snapshot) });
      network.send(this.#asked, { type: 'snapshot-wanted', ...wanted, atLeast: asLogIndex(wanted.atLeast) });
    }
    this.#askAgain = this.#options.clock.after(askAgainAfterMs, () => {
      this.#askAgain = null;
      this.#ask(wrong);
    });
  }

  #stopAsking(): void {
    this.#askAgain?.cancel();
    this.#askAgain = null;
  }

  #isReceivingFrom(member: MemberId): boolean {
    return this.#options.snapshots
      .transfers()
      .some(({ direction, peer }) => direction === 'receiving' && peer === member);
  }

  #arrived(snapshot: StoredSnapshot): void {
    this.#stopAsking();
    this.#options.snapshots.keepOnly(snapshot).then(
      () => this.reloadable.emit(),
      (error: unknown) => this.failed.emit(error),
    );
  }

  /**
   * The members with right notes come first. The leader comes last, because it has the most to do. A snapshot contains
   * the members, so observers are not asked.
   */
  #candidates(wrong: WrongDigest): readonly MemberId[] {
    const { consensus, divergence, connected } = this.#options;
    const { leader, configuration } = consensus.status();
    const holders = divergence.holdersOf(wrong);
    const rank = (member: MemberId): number => (holders.includes(member) ? 0 : 2) + (member === leader ? 1 : 0);
    return connected
      .all()
      .filter((member) => !divergence.differs(member) && !isObserver(configuration, member))
      .sort((a, b) => rank(a) - rank(b));
  }
}
