import { attachmentLimits } from '../../api/attachments/attachments.ts';
import type { Params } from '../../api/contract.ts';
import { ApiError } from '../../rpc/errors.ts';
import { imageTooLargeError } from './identify-image.ts';

export type ImageChunk = Params<'images.addPiece'>;

interface PartialImage {
  readonly bytes: number;
  readonly pieces: Buffer[];
  received: number;
}

/** The memory limit for all clients' unfinished uploads. Enough for a whole class to send a 4 MB photo each at once. */
const maxHeldBytes = 160 * 1024 * 1024;
/** The minimum size charged per piece, so that tiny ones cannot exhaust memory. */
const leastPieceBytes = 1024;

/** Reassembles the pieces from `images.addPiece`. Each client can upload one image at a time. */
export class ImageAssembler {
  readonly #images = new Map<object, PartialImage>();

  /** Returns the image once it is complete, or null until then. On failure, discards the upload and throws ApiError. */
  add(client: object, { content, offset, bytes }: ImageChunk): Uint8Array | null {
    const image = offset === 0 ? { bytes, pieces: [], received: 0 } : this.#images.get(client);
    const piece = Buffer.from(content, 'base64');
    this.forget(client);
    if (bytes > attachmentLimits.photoBytes) throw imageTooLargeError();
    if (image?.bytes !== bytes || image.received !== offset || offset + piece.length > bytes) throw wrongPieceError();
    image.pieces.push(piece);
    image.received += piece.length;
    if (image.received === bytes) return Buffer.concat(image.pieces);
    if ([image, ...this.#images.values()].reduce((sum, each) => sum + heldBytes(each), 0) > maxHeldBytes)
      throw new ApiError('busy', 'Too many images are being added at once. Nothing was added. Try again in a moment.');
    this.#images.set(client, image);
    return null;
  }

  /** Call this when the client leaves. */
  forget(client: object): void {
    this.#images.delete(client);
  }
}

function heldBytes({ received, pieces }: PartialImage): number {
  return Math.max(received, pieces.length * leastPieceBytes);
}

const wrongPieceError = (): ApiError =>
  new ApiError(
    'invalid-request',
    'This piece does not continue the image. Nothing was added. Start again at offset 0.',
  );
