import { z } from 'zod';
import { attachmentLimits, isAttachmentName, isImageName } from './attachments.ts';
import { none, path } from '../shared/parameters.ts';

export const imageMethods = {
  /**
   * Stores an image on this disk. Needs no majority. The other members fetch the image as soon as a note refers to it.
   * Windows pass the content, and scripts pass the absolute path of a file.
   */
  'images.add': z.union([z.object({ content: z.instanceof(Uint8Array) }).strict(), z.object({ path }).strict()]),
  /**
   * Like `images.add`, for a client that can pass neither bytes nor a path, such as a visitor. `content` is the piece from the byte `offset`
   * on, in base64, and `bytes` is the size of the whole image. Send the pieces in order. The offset 0 begins another image.
   */
  'images.addPiece': z
    .object({
      content: z.base64().max((attachmentLimits.pieceBytes / 3) * 4),
      offset: z.number().int().min(0),
      bytes: z.number().int().min(0),
    })
    .strict(),
  /** Lists the images of this laptop, and those that other members have announced. */
  'images.list': none,
  /** Checks the file of an image on this laptop. The member fetches a missing or damaged file again. */
  'images.check': z
    .object({ name: z.string().refine((name) => isAttachmentName(name) && isImageName(name), 'the name of an image') })
    .strict(),
} as const;

export interface ImageResults {
  'images.add': ImageLine;
  /** `name` null: pieces are missing. */
  'images.addPiece': { name: string | null };
  'images.list': { images: ImageLine[] };
  'images.check': { intact: boolean };
}

export interface ImageLine extends FileLine {
  /** Pixels. */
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
}

/** Changes to the result of `images.list`. */
export interface ImageChanges {
  readonly images: readonly ImageLine[];
  readonly deleted: readonly string[];
}
