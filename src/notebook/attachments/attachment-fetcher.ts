import { isImageName } from '../../api/attachments/attachments.ts';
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
import { AttachmentReceiver } from './attachment-receiver.ts';
import { referencesIn } from './references.ts';
import type { Documents } from '../editing/documents.ts';

export interface AttachmentFetcherOptions {
  readonly clock: Clock;
  readonly attachmentStore: AttachmentStore;
  readonly documents: Pick<Documents, 'openNotes' | 'local'>;
  readonly network: Pick<Network, 'requestAttachments'>;
  readonly connected: Pick<ConnectedPeers, 'all'>;
  readonly disk: Pick<Disk, 'status' | 'changed'>;
  readonly events: Pick<ClusterEvents, 'isOver' | 'notice'>;
}

const firstRetryMs = 500;
const lastRetryMs = 30_000;
/** Disk space reserved for the log, which this laptop needs in order to participate. */
const reservedBytes = 100 * 1024 * 1024;
/** After this many failures, an attachment in an open note waits for its turn like any other. */
const urgentAttempts = 3;
/** Downloads are held in memory. Those from one member overlap only within these limits. */
const overlapLimits = { count: 8, bytes: 32 * 1024 * 1024 } as const;

/**
 * Downloads missing attachments, starting with those in open notes. The next file is requested while the previous ones
 * are still arriving and being stored, so that the link never waits for the disk. After a failure, it backs off from
 * that member and uses the others.
 */
export class AttachmentFetcher {
  /** The download queue of missing attachments that notes refer to. Call `wake` after adding to it. */
  readonly wanted = new Set<string>();
  readonly #options: AttachmentFetcherOptions;
  readonly #holders: AttachmentHolders;
  /** The sizes of the downloads in progress, by name. */
  readonly #fetching = new Map<string, number>();
  /** Members that we are downloading or backing off from. */
  readonly #busy = new Set<MemberId>();
  readonly #failures = new Map<MemberId, number>();
  /** How often the download of each attachment has failed. */
  readonly #failedAttempts = new Map<string, number>();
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

  #next(peer: MemberId, names: Iterable<string> = this.#byUrgency()): Attachment | null {
    const { attachmentStore, disk, events } = this.#options;
    const claimedBytes = this.#unmeasuredBytes + sum(this.#fetching.values());
    const spareBytes = (disk.status().freeBytes ?? Infinity) - claimedBytes - reservedBytes;
    if (events.isOver || spareBytes < 0) return null;
    for (const name of names) {
      const offer = this.#holders.offerOf(peer, name);
      if (offer === undefined || this.#fetching.has(name)) continue;
      // Twice the size is needed, because the partial download is kept until the complete file is durable.
      if (2 * offer.bytes <= spareBytes && attachmentStore.hasRoomFor(offer.bytes)) return offer;
    }
    return null;
  }

  *#byUrgency(): Generator<string> {
    if (this.wanted.size === 0) return;
    const { images, files } = this.#inOpenNotes();
    yield* images;
    yield* files;
    yield* this.wanted;
  }

  /** Returns the wanted attachments of open notes. Images come first, because a file only shows as a link. */
  #inOpenNotes(): { readonly images: readonly string[]; readonly files: readonly string[] } {
    const { documents } = this.#options;
    const texts = documents.openNotes().flatMap((note) => documents.local(note)?.text ?? []);
    const names = texts
      .flatMap(referencesIn)
      .filter((name) => this.wanted.has(name) && (this.#failedAttempts.get(name) ?? 0) < urgentAttempts);
    return { images: names.filter(isImageName), files: names.filter((name) => !isImageName(name)) };
  }

  /** Whether `peer` has a more urgent attachment than `name`. */
  #isOutranked(peer: MemberId, name: string): boolean {
    const { images, files } = this.#inOpenNotes();
    if (images.includes(name)) return false;
    return this.#next(peer, files.includes(name) ? images : [...images, ...files]) !== null;
  }

  async #fetchAllFrom(peer: MemberId): Promise<void> {
    const stream = await this.#options.network.requestAttachments(peer);
    const receiver = new AttachmentReceiver(this.#options.clock, this.#options.attachmentStore, stream);
    // Downloads with their sizes. One that fails stays here, and so ends the loop.
    const running = new Map<Promise<void>, number>();
    try {
      for (let offer = this.#next(peer); offer !== null || running.size > 0; offer = this.#next(peer)) {
        if (offer !== null && mayOverlap(offer, [...running.values()])) {
          const download: Promise<void> = this.#fetch(peer, receiver, offer).then(() => void running.delete(download));
          running.set(download, offer.bytes);
          await Promise.race([...running.keys(), receiver.allRequested()]);
        } else await Promise.race(running.keys());
      }
    } finally {
      await Promise.allSettled(running.keys());
      stream.close();
    }
  }

  async #fetch(peer: MemberId, receiver: AttachmentReceiver, offer: Attachment): Promise<void> {
    const { name, bytes } = offer;
    this.#fetching.set(name, bytes);
    try {
      if ((await receiver.fetch(offer, () => this.#isOutranked(peer, name))) === 'postponed') return;
      this.#unmeasuredBytes += bytes;
      this.#failures.delete(peer);
      this.#failedAttempts.delete(name);
    } catch (error) {
      // An attachment that always fails must not block the ones behind it.
      if (this.wanted.delete(name)) this.wanted.add(name);
      this.#failedAttempts.set(name, (this.#failedAttempts.get(name) ?? 0) + 1);
      throw error;
    } finally {
      this.#fetching.delete(name);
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

function mayOverlap({ bytes }: Attachment, runningBytes: readonly number[]): boolean {
  if (runningBytes.length === 0) return true;
  return runningBytes.length < overlapLimits.count && sum(runningBytes) + bytes <= overlapLimits.bytes;
}

const sum = (values: Iterable<number>): number => [...values].reduce((total, value) => total + value, 0);
