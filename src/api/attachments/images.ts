import { z } from 'zod';
import { attachmentLimits, isAttachmentName, isImageName } from './attachments.ts';
import { none, path } from '../shared/parameters.ts';

export const imageMethods = {
  /**
   * Stores an image locally, which does not require a majority. The other members fetch it as soon as a note refers to
   * it. App windows pass the content, and scripts pass an absolute file path.
   */
  'images.add': z.union([z.object({ content: z.instanceof(Uint8Array) }).strict(), z.object({ path }).strict()]),
  /**
   * Like `images.add`, for clients that can pass neither bytes nor a path, such as visitors. `content` is the base64
   * chunk that starts at byte `offset`, and `bytes` is the size of the whole image. Send the chunks in order. Offset 0
   * starts a new image.
   */
  'images.addPiece': z
    .object({
      content: z.base64().max((attachmentLimits.pieceBytes / 3) * 4),
      offset: z.number().int().min(0),
      bytes: z.number().int().min(0),
    })
    .strict(),
  /** Lists the images on this laptop, and those that other members have announced. */
  'images.list': none,
  /** Verifies the local copy of an image. If it is missing or corrupt, the member fetches it again. */
  'images.check': z
    .object({ name: z.string().refine((name) => isAttachmentName(name) && isImageName(name), 'the name of an image') })
    .strict(),
} as const;

export interface ImageResults {
  'images.add': ImageLine;
  /** `name` is null until the last chunk has arrived. */
  'images.addPiece': { name: string | null };
  'images.list': { images: ImageLine[] };
  'images.check': { intact: boolean };
}

export interface ImageLine extends FileLine {
  /** In pixels. */
  readonly width: number;
  readonly height: number;
}

export interface FileLine {
  /** See attachments.ts. */
  readonly name: string;
  readonly bytes: number;
  /** True if this laptop has the file. */
  readonly here: boolean;
  /** The number of members that are known to have the file, including this laptop. */
  readonly holders: number;
  /** True until a majority has the file. */
  readonly waiting: boolean;
  /** Set if the group has other laptops, and none of them is known to have the file. */
  readonly onlyHere?: true;
}

/** Changes to the result of `images.list`. */
export interface ImageChanges {
  readonly images: readonly ImageLine[];
  readonly deleted: readonly string[];
}
