import type { Network } from '../../network/network.ts';
import type { DraftMessage } from '../../sync/drafts/messages.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import type { Clock } from '../../system/clock.ts';
import type { Disk } from '../../replica/disk/disk.ts';
import { Emitter } from '../../system/emitter.ts';
import { decodeDraftMessage, encodeDraftMessage } from './draft-codec.ts';
import { PartChannel, type PartFrame } from './part-channel.ts';

export interface DraftLinksOptions {
  readonly clock: Clock;
  readonly network: Pick<Network, 'send'>;
  readonly disk: Pick<Disk, 'status'>;
}

export interface NeighbourListener {
  connected(peer: MemberId): void;
  disconnected(peer: MemberId): void;
  received(peer: MemberId, message: DraftMessage): void;
}

interface Link {
  readonly channel: PartChannel;
  /** `overflowed` means that messages were dropped. Both sides start over once the queue has drained. */
  state: 'waiting' | 'open' | 'overflowed';
  /** Whether the peer accepts drafts. */
  isOffered: boolean;
}

/** Bounds memory use if a member requests notes faster than it reads them. */
const maxQueuedBytes = 32 * 1024 * 1024;

/** The links over which this laptop shares drafts. A link opens once both sides have announced that they accept drafts. */
export class DraftLinks {
  /** Emitted when a peer acknowledges another part of a large draft. */
  readonly advanced = new Emitter<void>();
  /** Emitted when a peer reports whether it has a leader. */
  readonly standingHeard = new Emitter<{ readonly peer: MemberId; readonly hasLeader: boolean }>();
  readonly #options: DraftLinksOptions;
  readonly #links = new Map<MemberId, Link>();
  #listener: NeighbourListener | null = null;

  constructor(options: DraftLinksOptions) {
    this.#options = options;
  }

  /** Starts accepting drafts. Idempotent. */
  open(listener: NeighbourListener): void {
    if (this.#listener !== null) return;
    this.#listener = listener;
    for (const [peer, link] of this.#links) this.#offer(peer, link);
  }

  stop(): void {
    this.#listener = null;
    for (const { channel } of this.#links.values()) channel.close();
    this.#links.clear();
  }

  streamOpened(peer: MemberId): void {
    this.streamClosed(peer);
    const channel = new PartChannel(this.#options.clock, (frame) => this.#options.network.send(peer, frame));
    const link: Link = { channel, state: 'waiting', isOffered: false };
    this.#links.set(peer, link);
    this.#offer(peer, link);
  }

  streamClosed(peer: MemberId): void {
    const link = this.#links.get(peer);
    if (link === undefined) return;
    this.#links.delete(peer);
    link.channel.close();
    if (link.state !== 'waiting') this.#listener?.disconnected(peer);
  }

  /**
   * Called when the peer announces that it accepts drafts. On an open link, this means that it dropped messages and is
   * starting over.
   */
  offered(peer: MemberId): void {
    const link = this.#links.get(peer);
    if (link === undefined) return;
    link.isOffered = true;
    if (link.state !== 'overflowed') this.#begin(peer, link);
  }

  send(peer: MemberId, message: DraftMessage): void {
    const link = this.#links.get(peer);
    if (link?.state !== 'open') return;
    link.channel.send(encodeDraftMessage(message));
    if (link.channel.queuedBytes > maxQueuedBytes) link.state = 'overflowed';
  }

  /** Throws DecodeError, which resets the stream. */
  received(peer: MemberId, frame: PartFrame): void {
    const link = this.#links.get(peer);
    if (link === undefined) return;
    if (link.state === 'waiting') throw new DecodeError('a draft came before the link was open');
    const bytes = link.channel.received(frame);
    if (frame.type === 'draft-receipt') this.advanced.emit();
    if (link.state === 'open' && bytes !== null) this.#deliver(peer, decodeDraftMessage(bytes));
    else if (link.state === 'overflowed' && link.channel.queuedBytes === 0) this.#offer(peer, link);
  }

  #deliver(peer: MemberId, message: DraftMessage): void {
    const { type } = message;
    if (type === 'led' || type === 'apart') this.standingHeard.emit({ peer, hasLeader: type === 'led' });
    this.#listener?.received(peer, message);
  }

  #offer(peer: MemberId, link: Link): void {
    if (this.#listener === null) return;
    const { network, disk } = this.#options;
    network.send(peer, { type: 'condition', disk: disk.status().state, takesDrafts: true });
    this.#begin(peer, link);
  }

  #begin(peer: MemberId, link: Link): void {
    if (this.#listener === null || !link.isOffered) return;
    if (link.state !== 'waiting') this.#listener.disconnected(peer);
    link.state = 'open';
    this.#listener.connected(peer);
  }
}
