import type { DiskState } from '../network/types.ts';
import { isVoter, quorumOf } from '../raft/configuration.ts';
import type { MemberId } from '../raft/types.ts';
import type { ConnectedPeers } from './connected-peers.ts';
import type { Consensus } from './consensus.ts';

export interface DiskQuorumOptions {
  readonly self: MemberId;
  readonly disk: { readonly hasRoom: boolean; status(): { readonly state: DiskState } };
  readonly consensus: Pick<Consensus<unknown, unknown, Error>, 'status' | 'input' | 'transferLeadership'>;
  readonly connected: ConnectedPeers;
}

const transferTimeoutMs = 1_500;

/** Accepts commands only while a majority of the members has disk space for them. */
export class DiskQuorum {
  readonly #options: DiskQuorumOptions;
  /** The disk state that each connected member last reported. */
  readonly #others = new Map<MemberId, DiskState>();
  /** The disk state that this member last reported. */
  #reported: DiskState = 'ok';
  #isTransferring = false;

  constructor(options: DiskQuorumOptions) {
    this.#options = options;
  }

  of(member: MemberId): DiskState | null {
    return this.#others.get(member) ?? null;
  }

  received(from: MemberId, state: DiskState): void {
    this.#others.set(from, state);
    this.#updateCore();
  }

  peerDisconnected(peer: MemberId): void {
    this.#others.delete(peer);
  }

  /** Called when this member's disk status changes. */
  diskChanged(): void {
    const { disk, connected } = this.#options;
    const { state } = disk.status();
    if (state !== this.#reported) connected.broadcast({ type: 'condition', disk: state });
    this.#reported = state;
    this.#updateCore();
    if (!disk.hasRoom) void this.#giveUpLeadership();
  }

  /** Says whose full disks prevent commands, or returns null if they are accepted. */
  obstacle(): 'own-disk' | 'other-disks' | 'leader-disk' | null {
    if (!this.#options.disk.hasRoom) return 'own-disk';
    // This runs for every command, so the quorum is only computed if a disk is full.
    if (!this.#isAnotherFull()) return null;
    if (!this.#hasQuorum()) return 'other-disks';
    const { leader } = this.#options.consensus.status();
    return leader !== null && this.#others.get(leader) === 'full' ? 'leader-disk' : null;
  }

  #updateCore(): void {
    const entries = this.#options.disk.hasRoom;
    this.#options.consensus.input({ type: 'disk-space', entries, commands: entries && this.#hasQuorum() });
  }

  #isAnotherFull(): boolean {
    for (const state of this.#others.values()) if (state === 'full') return true;
    return false;
  }

  #hasQuorum(): boolean {
    const { self, disk, consensus } = this.#options;
    const hasSpace = (member: MemberId): boolean =>
      member === self ? disk.hasRoom : this.#others.get(member) !== 'full';
    return quorumOf(consensus.status().configuration).outcome(hasSpace) === 'won';
  }

  /** A leader with a full disk accepts no commands, so another member must lead. */
  async #giveUpLeadership(): Promise<void> {
    const { consensus, connected } = this.#options;
    const { role, configuration } = consensus.status();
    if (role !== 'leader' || this.#isTransferring) return;
    const successor = connected
      .all()
      .find((member) => isVoter(configuration, member) && (this.#others.get(member) ?? 'full') !== 'full');
    if (successor === undefined) return;
    this.#isTransferring = true;
    await consensus.transferLeadership(successor, transferTimeoutMs).catch(() => undefined);
    this.#isTransferring = false;
  }
}
