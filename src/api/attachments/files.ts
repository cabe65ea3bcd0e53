import { z } from 'zod';
import { isAttachmentName } from './attachments.ts';
import type { FileLine, ImageLine } from './images.ts';
import { none, path } from '../shared/parameters.ts';

const fileName = z.string().max(1_024);

export const fileMethods = {
  /**
   * Like `images.add`, for a file of any type. The ending of `fileName` or of the path becomes the type. An image that
   * `images.add` accepts is stored as that image.
   */
  'files.add': z.union([
    z.object({ content: z.instanceof(Uint8Array), fileName }).strict(),
    z.object({ path, fileName: fileName.optional() }).strict(),
  ]),
  /** Like `images.list`, for all attachments that are no images. */
  'files.list': none,
  /** Like `images.check`, for any attachment. */
  'files.check': z.object({ name: z.string().refine(isAttachmentName, 'the name of an attachment') }).strict(),
} as const;

export interface FileResults {
  'files.add': FileLine | ImageLine;
  'files.list': { files: FileLine[] };
  'files.check': { intact: boolean };
}

/** Changes to the result of `files.list`. */
export interface FileChanges {
  readonly files: readonly FileLine[];
  readonly deleted: readonly string[];
}
