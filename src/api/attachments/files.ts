import { z } from 'zod';
import { isAttachmentName } from './attachments.ts';
import type { FileLine, ImageLine } from './images.ts';
import { none, path } from '../shared/parameters.ts';

const fileName = z.string().max(1_024);
const attachmentName = z.string().refine(isAttachmentName, 'the name of an attachment');

export const fileMethods = {
  /**
   * Like `images.add`, for a file of any type. The extension of `fileName` or of the path becomes the type. An image that
   * `images.add` accepts is stored as that image.
   */
  'files.add': z.union([
    z.object({ content: z.instanceof(Uint8Array), fileName }).strict(),
    z.object({ path, fileName: fileName.optional() }).strict(),
  ]),
  /** Like `images.list`, for all attachments that are no images. */
  'files.list': none,
  /** Like `images.check`, for any attachment. */
  'files.check': z.object({ name: attachmentName }).strict(),
  /** Returns up to 192 KiB of any attachment, from the byte `offset` on. Fails with `file-unreadable` if this laptop lacks the file. */
  'files.read': z.object({ name: attachmentName, offset: z.number().int().min(0).optional() }).strict(),
  /** Returns the space that all attachments take on this laptop. The `bin` event announces changes of `freeing`. */
  'files.space': none,
  /** Frees the files of emptied notes without waiting for absent laptops. Such a laptop keeps only the files that it has already. */
  'files.stopWaiting': none,
} as const;

export interface FileResults {
  'files.add': FileLine | ImageLine;
  'files.list': { files: FileLine[] };
  'files.check': { intact: boolean };
  /** `content`: in base64. `bytes`: the size of the whole file. */
  'files.read': { content: string; bytes: number };
  /** `freeing` null: no file waits to be freed. */
  'files.space': {
    count: number;
    bytes: number;
    limitBytes: number;
    largest: readonly LargeFileLine[];
    freeing: FreeingStatus | null;
  };
  'files.stopWaiting': Record<string, never>;
}

export interface LargeFileLine {
  readonly name: string;
  readonly bytes: number;
  /** `at`: the position of the link in the local text. Null: only the bin or a history has the file, or nothing does. */
  readonly shownIn: {
    readonly note: string;
    readonly title: string;
    readonly label: string;
    readonly at: number;
  } | null;
}

/** The files that only emptied notes used, and that this laptop still has. */
export interface FreeingStatus {
  readonly count: number;
  readonly bytes: number;
  readonly awaited: readonly AwaitedLaptop[];
}

export interface AwaitedLaptop {
  readonly member: string;
  readonly name: string;
  /**
   * - `away`: the laptop has not answered.
   * - `outdated`: its release cannot answer.
   * - `needs`: a draft, a waiting edit or a window has some of the files. `files.stopWaiting` never frees these.
   */
  readonly reason: 'away' | 'outdated' | 'needs';
}

/** Changes to the result of `files.list`. */
export interface FileChanges {
  readonly files: readonly FileLine[];
  readonly deleted: readonly string[];
}
