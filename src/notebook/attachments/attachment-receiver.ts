import { ProtocolError, UnreachableError } from '../../network/errors.ts';
import type { RequestStream } from '../../network/types.ts';
import { delay, type Clock } from '../../system/clock.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { Download, type DownloadStore } from './download.ts';
import type { Attachment } from './identify-image.ts';
import { RequestWindow } from './request-window.ts';

/** After `patienceMs`, a sender slower than this is abandoned in favour of other members. */
const minBytesPerMs = 16;
const patienceMs = 10_000;

/**
 * The requesting side of `/raftpad/image/2`. Downloads take turns to send their requests, and share one window, so the
 * first chunks of a file are requested while the last ones of the previous file are on their way.
 */
export class AttachmentReceiver {
  readonly #clock: Clock;
  readonly #store: DownloadStore;
  readonly #stream: RequestStream;
  readonly #window = new RequestWindow();
  readonly #turns = new SerialQueue();
  /** Resolves when the next open request has left the window. */
  #roomMade = Promise.withResolvers<undefined>();
  #pausedMs = 0;

  constructor(clock: Clock, store: DownloadStore, stream: RequestStream) {
    this.#clock = clock;
    this.#store = store;
    this.#stream = stream;
  }

  /**
   * Resolves when the attachment is verified and durable, or has been postponed with its progress saved.
   *
   * @param mustGiveWay is asked before each request, and postpones the download
   * @throws UnreachableError, ProtocolError if the content is wrong, or any error from the store
   */
  async fetch(attachment: Attachment, mustGiveWay: () => boolean): Promise<'stored' | 'postponed'> {
    const download = new Download(this.#clock, this.#store, attachment);
    for (let attempt = 1; ; attempt += 1) {
      const wasResumed = await this.#fill(download, mustGiveWay);
      if (!download.isComplete) return 'postponed';
      if (await download.finish()) return 'stored';
      // The earlier bytes may be at fault, in which case this sender gets a second attempt from the beginning.
      if (!wasResumed || attempt > 1)
        throw new ProtocolError('it sent an attachment whose content does not match its name');
    }
  }

  /** Resolves when the downloads so far have nothing left to request. */
  allRequested(): Promise<void> {
    return this.#turns.idle();
  }

  /** Returns whether the download started with saved bytes. */
  async #fill(download: Download, mustGiveWay: () => boolean): Promise<boolean> {
    const failure = new AbortController();
    const chunks: Promise<void>[] = [];
    const wasResumed = await this.#turns.run(async () => {
      await download.resume();
      const start = download.receivedBytes;
      const startedMs = this.#activeMs();
      for (let offset = start; offset < download.attachment.bytes;) {
        await this.#untilRoom();
        if (this.#activeMs() > startedMs + patienceMs + (offset - start) / minBytesPerMs)
          failure.abort(new UnreachableError('The member sends too slowly.'));
        if (failure.signal.aborted || mustGiveWay()) break;
        const size = Math.min(this.#window.chunkBytes, download.attachment.bytes - offset);
        chunks.push(this.#receive(download, offset, size).catch((error: unknown) => failure.abort(error)));
        offset += size;
      }
      return start > 0;
    });
    await Promise.all(chunks);
    if (!download.isComplete) await download.save();
    failure.signal.throwIfAborted();
    return wasResumed;
  }

  async #untilRoom(): Promise<void> {
    while (this.#window.isFull) await this.#roomMade.promise;
    const pauseMs = Math.floor(this.#window.nextRequestAtMs - this.#clock.awakeMs());
    if (pauseMs <= 0) return;
    this.#pausedMs += pauseMs;
    await delay(this.#clock, pauseMs);
  }

  async #receive(download: Download, offset: number, size: number): Promise<void> {
    const { name } = download.attachment;
    const request = this.#window.open(size, this.#clock.awakeMs());
    try {
      const chunk = await this.#stream.ask(raftpad.ImageRequest.encode({ name, offset, size }), (answer) => answer);
      if (chunk.length === 0) throw new UnreachableError('The member no longer has the attachment.');
      if (chunk.length !== size) throw new ProtocolError('it sent a part of an attachment with the wrong length');
      // After a failed chunk, the following ones are of no use.
      if (offset === download.receivedBytes) download.append(chunk);
      this.#window.measure(request, this.#clock.awakeMs());
    } finally {
      this.#window.close(request);
      this.#roomMade.resolve(undefined);
      this.#roomMade = Promise.withResolvers();
    }
    if (download.isSaveDue) await download.save();
  }

  /** A clock that stands still while this laptop pauses, which is not the sender's fault. */
  #activeMs(): number {
    return this.#clock.awakeMs() - this.#pausedMs;
  }
}
