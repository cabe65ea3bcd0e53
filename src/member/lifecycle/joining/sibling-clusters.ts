import { z } from 'zod';
import { ApiError } from '../../errors.ts';

const shellMessage = z.object({ clusterIds: z.array(z.string()) });

/**
 * The clusters in which this laptop has another member, from another folder of the app. Joining one of them would put two
 * votes on one disk, so that the loss of one laptop could lose committed edits.
 */
export class SiblingClusters {
  #clusterIds: readonly string[] = [];

  /** Handles the shell's message with the present list. */
  replace(message: unknown): void {
    this.#clusterIds = shellMessage.parse(message).clusterIds;
  }

  has(clusterId: string | undefined): boolean {
    return clusterId !== undefined && this.#clusterIds.includes(clusterId);
  }

  /** Throws ApiError `already-joined`. */
  requireOther(clusterId: string): void {
    if (!this.has(clusterId)) return;
    throw new ApiError(
      'already-joined',
      'Another member of this laptop is in that cluster already. Nothing was changed.',
    );
  }
}
