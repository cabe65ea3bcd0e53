import { readFile, stat } from 'node:fs/promises';
import { attachmentLimits, isImageName } from '../../api/attachments/attachments.ts';
import type { FileResults } from '../../api/attachments/files.ts';
import type { FileLine, ImageLine } from '../../api/attachments/images.ts';
import { mayHaveLocation, withoutLocation } from '../../api/files/photo-location.ts';
import type { Network } from '../../network/network.ts';
import type { NoteId } from '../../notes/types.ts';
import { emptyConfiguration, membersOf, quorumOf } from '../../raft/configuration.ts';
import type { Configuration, MemberId } from '../../raft/types.ts';
import {
  fileTooLargeError,
  hashOf,
  identifyFile,
  identifyImage,
  imageTooLargeError,
  type Attachment,
} from './identify-image.ts';
import type { NoteListChanges } from '../editing/note-list-changes.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import { ApiError, missingAttachmentError } from '../../rpc/errors.ts';
import { fileError } from '../../rpc/file-errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { scheduleTimeout, ProgressClock } from '../../system/time-limits.ts';
import { AttachmentCleanup, type AttachmentCleanupOptions } from './attachment-cleanup.ts';
import { AttachmentFetcher, type AttachmentFetcherOptions } from './attachment-fetcher.ts';
import { AttachmentHolders } from './attachment-holders.ts';
import type { AttachmentMarks } from './attachment-index.ts';
import { AttachmentRelease, type AttachmentReleaseOptions } from './attachment-release.ts';
import { AttachmentUsage, type AttachmentUsageOptions } from './attachment-usage.ts';
import { largestFiles } from './largest-files.ts';
import { MissingAttachments } from './missing-attachments.ts';
import { Emitter, Throttle } from '../../system/emitter.ts';

export type AttachmentsOptions = AttachmentFetcherOptions &
  AttachmentUsageOptions &
  AttachmentReleaseOptions &
  AttachmentCleanupOptions & {
    readonly self: MemberId;
    readonly network: Pick<Network, 'send'>;
    readonly connected: Pick<ConnectedPeers, 'pace'>;
    readonly noteListChanges: Pick<NoteListChanges, 'reported'>;
    readonly memberEvents: Pick<MemberEvents, 'imagesChanged' | 'filesChanged'>;
  };

const reportIntervalMs = 50;
const linesPerReport = 1_000;
/** Enough to recognise a photo's format. */
const signatureBytes = 12;

/**
 * Replicates a cluster's attachments outside the log. Files are named by their hash. Members announce which ones they
 * hold, and each downloads the missing ones that its notes refer to. See docs/development/storage.md.
 */
export class Attachments {
  readonly holders: AttachmentHolders;
  readonly release: AttachmentRelease;
  /** Advances whenever another member fetches a part of an attachment. */
  readonly sending: ProgressClock;
  readonly #options: AttachmentsOptions;
  readonly #usage: AttachmentUsage;
  readonly #missing: MissingAttachments;
  readonly #cleanup: AttachmentCleanup;
  readonly #reported = new Emitter<void>();
  readonly #unreported = new Set<string>();
  readonly #reporting: Throttle;
  #configuration = emptyConfiguration;

  constructor(options: AttachmentsOptions) {
    const { clock, attachmentStore, network, connected, noteListChanges } = options;
    this.#options = options;
    this.sending = new ProgressClock(clock);
    this.#reporting = new Throttle(clock, reportIntervalMs, () => this.#report());
    this.holders = new AttachmentHolders(clock, attachmentStore, network, (intervalMs) => connected.pace(intervalMs));
    this.#usage = new AttachmentUsage(options);
    this.#missing = new MissingAttachments(
      clock,
      attachmentStore,
      this.holders,
      this.#usage,
      new AttachmentFetcher(options, this.holders),
    );
    this.#cleanup = new AttachmentCleanup(options, this.#usage);
    this.release = new AttachmentRelease(options, this.#usage);
    noteListChanges.reported.listen(() => this.#missing.notesChanged());
    for (const source of [attachmentStore, this.holders]) source.changed.listen((name) => this.#lineChanged(name));
  }

  start(): void {
    void this.#options.attachmentStore.load();
    this.#cleanup.start();
    this.release.reconsider();
  }

  stop(): void {
    for (const part of [this.holders, this.#missing, this.#cleanup, this.release, this.#reporting]) part.stop();
  }

  /** Sets the committed configuration. */
  configured(configuration: Configuration): void {
    this.holders.retain(membersOf(configuration));
    this.#configuration = configuration;
    this.release.reconsider();
    for (const name of this.#names()) this.#lineChanged(name);
  }

  /**
   * Adds an image without its location, given its content or path. Throws ApiError `file-unreadable`, or like
   * `AttachmentStore.add`.
   */
  async addImage(source: Uint8Array | string): Promise<ImageLine> {
    const content = withoutLocation(await contentOf(source, attachmentLimits.photoBytes, imageTooLargeError));
    return this.#add(content, await identifyImage(content));
  }

  /** Like `addImage`, for a file of any type. Can also throw ApiError `file-too-large`. */
  async addFile(source: Uint8Array | string, fileName: string): Promise<FileLine | ImageLine> {
    const original = await contentOf(source, attachmentLimits.fileBytes, fileTooLargeError);
    // An attachment that this group already has must keep its hash, because notes refer to it.
    const isKnown = (await this.has(fileName)) && fileName.startsWith(await hashOf(original));
    const content = isKnown ? original : withoutLocation(original);
    const line = await this.#add(content, await identifyFile(content, fileName));
    return isImageName(line.name) ? line : withoutPixels(line);
  }

  /** Whether any member is known to have the attachment. */
  async has(name: string): Promise<boolean> {
    await this.#options.attachmentStore.load();
    return this.#line(name) !== null;
  }

  async lines(): Promise<{ images: ImageLine[]; files: FileLine[] }> {
    await this.#options.attachmentStore.load();
    return byKind([...this.#names()].flatMap((name) => this.#line(name) ?? []));
  }

  /** See `files.onlyHere`. */
  async notesOnlyHere(): Promise<NoteId[]> {
    await this.#options.attachmentStore.load();
    return await this.#usage.showing([...this.#names()].filter((name) => this.#line(name)?.onlyHere));
  }

  /** See `files.read`. Throws ApiError `file-unreadable`. */
  async readPiece(name: string, offset: number): Promise<FileResults['files.read']> {
    const { attachmentStore } = this.#options;
    await attachmentStore.load();
    const stored = attachmentStore.get(name);
    if (stored === undefined) throw missingAttachmentError();
    const size = Math.min(attachmentLimits.pieceBytes, Math.max(0, stored.bytes - offset));
    const piece = size === 0 ? new Uint8Array() : await attachmentStore.readRange(name, offset, size);
    if (piece.length < size) throw missingAttachmentError();
    return { content: Buffer.from(piece).toString('base64'), bytes: stored.bytes };
  }

  /** Returns a stored photo without its location, or null if the file has none. Throws like `readPiece`. */
  async strippedCopy(name: string): Promise<Uint8Array | null> {
    const { attachmentStore } = this.#options;
    await attachmentStore.load();
    const stored = attachmentStore.get(name);
    if (stored === undefined) throw missingAttachmentError();
    if (stored.bytes < signatureBytes) return null;
    if (!mayHaveLocation(await attachmentStore.readRange(name, 0, signatureBytes))) return null;
    const original = await attachmentStore.readRange(name, 0, stored.bytes);
    if (original.length < stored.bytes) throw missingAttachmentError();
    const stripped = withoutLocation(original);
    return stripped === original ? null : stripped;
  }

  async space(): Promise<FileResults['files.space']> {
    await this.#options.attachmentStore.load();
    const stored = this.#options.attachmentStore.all();
    return {
      count: stored.length,
      bytes: stored.reduce((sum, { bytes }) => sum + bytes, 0),
      limitBytes: attachmentLimits.totalBytes,
      largest: await largestFiles(this.#options, stored),
      freeing: this.release.status(),
    };
  }

  /**
   * Waits until every attachment in use has a copy on another laptop. Returns immediately if no member is connected,
   * and gives up after `stallMs` without progress.
   *
   * @throws ApiError `images-unsent`
   */
  async handOver(stallMs: number): Promise<void> {
    const { attachmentStore, connected } = this.#options;
    if (connected.all().length === 0) return;
    await attachmentStore.load();
    const hasOneCopy = (name: string): boolean =>
      this.#line(name)?.holders === 1 && attachmentStore.get(name) !== undefined;
    const unsent = [...(await this.#usage.used([...this.#names()].filter(hasOneCopy)))];
    if (!unsent.some(hasOneCopy)) return;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        timer.cancel();
        stopListening();
        resolve();
      };
      const timer = scheduleTimeout(this.#options.clock, this.sending.stallLimit(stallMs), end);
      const stopListening = this.#reported.listen(() => {
        if (!unsent.some(hasOneCopy)) end();
      });
    });
    if (!unsent.some(hasOneCopy)) return;
    throw new ApiError(
      'images-unsent',
      'Some images or files are only on this laptop. Nothing was changed. Try again later.',
    );
  }

  async #add(content: Uint8Array, attachment: Attachment): Promise<ImageLine> {
    const { attachmentStore } = this.#options;
    const line = this.#line(await attachmentStore.add(content, attachment));
    if (line === null) throw new Error('a new attachment is gone');
    return line;
  }

  #names(): Set<string> {
    return new Set([...this.#options.attachmentStore.all().map(({ name }) => name), ...this.holders.names()]);
  }

  #line(name: string): ImageLine | null {
    const { self, attachmentStore } = this.#options;
    const stored = attachmentStore.get(name);
    const image = stored ?? this.holders.anyOffer(name);
    if (image === undefined) return null;
    const here = stored !== undefined;
    const holds = (member: MemberId): boolean =>
      member === self ? here : this.holders.offerOf(member, name) !== undefined;
    const members = membersOf(this.#configuration);
    const holders = members.filter(holds).length;
    const hasMajority = holders > 0 && quorumOf(this.#configuration).outcome(holds) === 'won';
    const waiting = !hasMajority && stored?.isConfirmed !== true;
    const onlyHere = here && holders === 1 && members.length > 1 && !wasElsewhere(stored, members);
    const { bytes, width, height } = image;
    return { name, bytes, width, height, here, holders, waiting, ...(onlyHere && { onlyHere }) };
  }

  #lineChanged(name: string): void {
    if (this.#options.events.isOver) return;
    this.#unreported.add(name);
    // A hostile member could otherwise announce and withdraw names faster than they are reported.
    if (this.#unreported.size > 4 * attachmentLimits.count) this.#report();
    this.#reporting.ask();
  }

  #report(): void {
    const { memberEvents } = this.#options;
    const lines: ImageLine[] = [];
    const deleted: string[] = [];
    for (const name of this.#unreported) {
      if (lines.length + deleted.length === linesPerReport) break;
      this.#unreported.delete(name);
      const line = this.#line(name);
      if (line === null) deleted.push(name);
      else lines.push(line);
    }
    for (const line of lines) this.#remember(line);
    if (this.#unreported.size > 0) this.#reporting.ask();
    const { images, files } = byKind(lines);
    const goneImages = deleted.filter(isImageName);
    const goneFiles = deleted.filter((name) => !isImageName(name));
    if (images.length + goneImages.length > 0) memberEvents.imagesChanged.emit({ images, deleted: goneImages });
    if (files.length + goneFiles.length > 0) memberEvents.filesChanged.emit({ files, deleted: goneFiles });
    this.#reported.emit();
  }

  /** Stores how far an attachment has spread, because a laptop that restarts offline does not know who holds it. */
  #remember({ name, waiting }: FileLine): void {
    const { attachmentStore } = this.#options;
    const stored = attachmentStore.get(name);
    if (stored === undefined) return;
    if (!waiting && !stored.isConfirmed) attachmentStore.mark(name, { isConfirmed: true });
    const others = this.holders.ofAll([name]);
    if (others.length > 0 && !others.some((member) => member === stored.otherHolder))
      attachmentStore.mark(name, { otherHolder: others[0] });
  }
}

/** Whether a current member was known to have the file. For files from 0.10, only their confirmation is known. */
function wasElsewhere({ otherHolder, isConfirmed }: AttachmentMarks, members: readonly MemberId[]): boolean {
  return otherHolder === undefined ? isConfirmed : members.some((member) => member === otherHolder);
}

function byKind(lines: readonly ImageLine[]): { images: ImageLine[]; files: FileLine[] } {
  return {
    images: lines.filter(({ name }) => isImageName(name)),
    files: lines.filter(({ name }) => !isImageName(name)).map(withoutPixels),
  };
}

function withoutPixels({ width: _width, height: _height, ...line }: ImageLine): FileLine {
  return line;
}

async function contentOf(source: Uint8Array | string, maxBytes: number, tooLarge: () => ApiError): Promise<Uint8Array> {
  if (typeof source !== 'string') return source;
  try {
    const file = await stat(source);
    if (!file.isFile()) throw new ApiError('file-unreadable', `${source} is not a file. Nothing was added.`);
    if (file.size > maxBytes) throw tooLarge();
    return await readFile(source);
  } catch (error) {
    throw error instanceof ApiError ? error : fileError(error, 'file-unreadable');
  }
}
