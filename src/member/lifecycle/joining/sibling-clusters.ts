import { siblingsSchema, type Siblings } from '../../../api/shell/member-summary.ts';
import { ApiError } from '../../errors.ts';

/**
 * The clusters in which this laptop has another member, from another folder of the app. Joining one of them would put two
 * votes on one disk, so that the loss of one laptop could lose committed edits.
 */
export class SiblingClusters {
  #siblings: Siblings = { members: [], clusterIds: [] };

  /** Handles the shell's message with the present list. */
  replace(message: unknown): void {
    this.#siblings = siblingsSchema.parse(message);
  }

  hasMember(member: string): boolean {
    return this.#siblings.members.includes(member);
  }

  has(clusterId: string | undefined): boolean {
    return clusterId !== undefined && this.#siblings.clusterIds.includes(clusterId);
  }

  /** Throws ApiError `already-joined`. */
  requireOther(clusterId: string): void {
    if (!this.has(clusterId)) return;
    throw new ApiError(
      'already-joined',
      'Another member on this laptop is already in that cluster. Nothing was changed.',
    );
  }
}
