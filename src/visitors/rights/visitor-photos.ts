import { visitLimits } from '../../api/visits/visitor.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { ImageAssembler, type ImageChunk } from '../../notebook/attachments/image-assembler.ts';
import { ApiError } from '../../rpc/errors.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import type { ShareLink } from '../links/links-file.ts';

/** The parts of a visitor that uploading needs. */
interface SendingVisitor {
  readonly link: ShareLink;
  readonly parts: Pick<ClusterParts, 'attachments'>;
}

/** Accepts visitors' photos, within each link's budget. */
export class VisitorPhotos {
  readonly #saveLinks: () => Promise<void>;
  readonly #pieces = new ImageAssembler();
  /** Stops two concurrent uploads from both spending the last of a budget. */
  readonly #queue = new SerialQueue();

  constructor(saveLinks: () => Promise<void>) {
    this.#saveLinks = saveLinks;
  }

  /** Returns the photo's name once it is complete, or null until then. Throws ApiError. */
  async addPiece(visitor: SendingVisitor, piece: ImageChunk): Promise<string | null> {
    const content = this.#pieces.add(visitor, piece);
    try {
      requireBudget(visitor.link, piece.bytes);
    } catch (error) {
      this.forget(visitor);
      throw error;
    }
    return content && (await this.#queue.run(() => this.#store(visitor, content)));
  }

  /** Call this when the visitor leaves. */
  forget(visitor: SendingVisitor): void {
    this.#pieces.forget(visitor);
  }

  async #store({ link, parts }: SendingVisitor, content: Uint8Array): Promise<string> {
    requireBudget(link, content.length);
    const { name, bytes } = await parts.attachments.addImage(content);
    if (!link.photos.some((photo) => photo.name === name)) link.photos.push({ name, bytes });
    await this.#saveLinks();
    return name;
  }
}

function requireBudget({ photos }: ShareLink, bytes: number): void {
  const usedBytes = photos.reduce((sum, photo) => sum + photo.bytes, 0);
  if (usedBytes + bytes <= visitLimits.photoBytes && photos.length < visitLimits.photos) return;
  throw new ApiError(
    'photos-full',
    'This link has no space for the photo. Nothing was added. Ask the host for a new link.',
  );
}
