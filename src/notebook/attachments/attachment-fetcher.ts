import { ProtocolError, UnreachableError } from '../../network/errors.ts';
import type { Network } from '../../network/network.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import type { AttachmentStore } from './attachment-store.ts';
import type { Attachment } from './identify-image.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { Disk } from '../../replica/disk/disk.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { messageOf } from '../../rpc/errors.ts';
import type { AttachmentHolders } from './attachment-holders.ts';
import { AttachmentReceiver } from './attachment-transfer.ts';

export interface AttachmentFetcherOptions {
  readonly clock: Clock;
  readonly attachmentStore: AttachmentStore;
  readonly network: Pick<Network, 'requestAttachments'>;
  readonly connected: Pick<ConnectedPeers, 'all'>;
  readonly disk: Pick<Disk, 'status' | 'changed'>;
  readonly events: Pick<ClusterEvents, 'isOver' | 'notice'>;
}

const firstRetryMs = 500;
const lastRetryMs = 30_000;
/** Disk space reserved for the log, which this laptop needs in order to participate. */
const reservedBytes = 100 * 1024 * 1024;

/**
 * Downloads missing attachments, one at a time per member. After a failure, it backs off from that member and uses the
 * others.
 */
export class AttachmentFetcher {
  /** The download queue of missing attachments that notes refer to. Call `wake` after adding to it. */
  readonly wanted = new Set<string>();
  readonly #options: AttachmentFetcherOptions;
  readonly #holders: AttachmentHolders;
  readonly #fetching = new Set<string>();
  /** Members that we are downloading or backing off from. */
  readonly #busy = new Set<MemberId>();
  readonly #failures = new Map<MemberId, number>();
  /** The bytes that were stored since the free disk space was last measured. */
  #unmeasuredBytes = 0;

  constructor(options: AttachmentFetcherOptions, holders: AttachmentHolders) {
    this.#options = options;
    this.#holders = holders;
    options.disk.changed.listen(() => {
      this.#unmeasuredBytes = 0;
      this.wake();
    });
  }

  wake(): void {
    for (const peer of this.#options.connected.all()) {
      if (this.#busy.has(peer) || this.#next(peer) === null) continue;
      this.#busy.add(peer);
      this.#fetchAllFrom(peer).then(
        () => this.#release(peer),
        (error: unknown) => this.#failed(peer, error),
      );
    }
  }

  #next(peer: MemberId): Attachment | null {
    const { attachmentStore, disk, events } = this.#options;
    const spareBytes = (disk.status().freeBytes ?? Infinity) - this.#unmeasuredBytes - reservedBytes;
    if (events.isOver || spareBytes < 0) return null;
    for (const name of this.wanted) {
      const offer = this.#holders.offerOf(peer, name);
      if (offer === undefined || this.#fetching.has(name)) continue;
      // Twice the size is needed, because the partial download is kept until the complete file is durable.
      if (2 * offer.bytes <= spareBytes && attachmentStore.hasRoomFor(offer.bytes)) return offer;
    }
    return null;
  }

  async #fetchAllFrom(peer: MemberId): Promise<void> {
    const stream = await this.#options.network.requestAttachments(peer);
    const receiver = new AttachmentReceiver(this.#options.clock, this.#options.attachmentStore, stream);
    try {
      for (let offer = this.#next(peer); offer !== null; offer = this.#next(peer)) {
        await this.#fetch(receiver, offer);
        this.#failures.delete(peer);
      }
    } finally {
      stream.close();
    }
  }

  async #fetch(receiver: AttachmentReceiver, offer: Attachment): Promise<void> {
    this.#fetching.add(offer.name);
    try {
      await receiver.fetch(offer);
      this.#unmeasuredBytes += offer.bytes;
    } finally {
      this.#fetching.delete(offer.name);
      // An attachment that always fails must not block the ones behind it.
      if (this.wanted.delete(offer.name)) this.wanted.add(offer.name);
    }
  }

  #failed(peer: MemberId, error: unknown): void {
    const failures = this.#failures.get(peer) ?? 0;
    this.#failures.set(peer, failures + 1);
    if (failures === 0) this.#report(peer, error);
    this.#options.clock.after(Math.min(lastRetryMs, firstRetryMs * 2 ** failures), () => this.#release(peer)).unref();
    this.wake();
  }

  #report(peer: MemberId, error: unknown): void {
    const { events } = this.#options;
    if (events.isOver || error instanceof UnreachableError) return;
    if (error instanceof ProtocolError) events.notice({ type: 'peer-misbehaves', peer, detail: error.message });
    else logger.warn(`an attachment will be fetched again: ${messageOf(error)}`);
  }

  #release(peer: MemberId): void {
    this.#busy.delete(peer);
    this.wake();
  }
}
