import { attachmentLimits } from '../../api/attachments/attachments.ts';
import type { FileResults } from '../../api/attachments/files.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';

/** Serves attachments to one visitor. Photos from backups and earlier releases may still have their location. */
export class VisitorFiles {
  /** The file being downloaded. `stripped` is null if it can be sent as it is stored. */
  #current: { readonly name: string; readonly stripped: Uint8Array | null } | null = null;

  /** Like `Images.readPiece`. */
  async readPiece(
    attachments: ClusterParts['attachments'],
    name: string,
    offset: number,
  ): Promise<FileResults['files.read']> {
    if (this.#current?.name !== name) this.#current = { name, stripped: await attachments.strippedCopy(name) };
    const { stripped } = this.#current;
    if (stripped === null) return attachments.readPiece(name, offset);
    const end = offset + attachmentLimits.pieceBytes;
    if (end >= stripped.length) this.#current = null;
    return { content: stripped.subarray(offset, end).toBase64(), bytes: stripped.length };
  }
}
