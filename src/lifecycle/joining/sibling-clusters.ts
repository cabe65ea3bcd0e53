import { siblingsSchema, type Siblings } from '../../api/shell/member-summary.ts';
import { ApiError } from '../../rpc/errors.ts';

/**
 * The clusters that the app's other members on this laptop are in. Joining one of them would put two votes on one disk,
 * so losing a single laptop could lose committed edits.
 */
export class SiblingClusters {
  #siblings: Siblings = { members: [], clusterIds: [] };

  /** Replaces the list with the one that the shell has sent. */
  replace(message: unknown): void {
    this.#siblings = siblingsSchema.parse(message);
  }

  hasMember(member: string): boolean {
    return this.#siblings.members.includes(member);
  }

  has(clusterId: string | undefined): boolean {
    return clusterId !== undefined && this.#siblings.clusterIds.includes(clusterId);
  }

  /** Like `has`, but includes the private notes. */
  isOnThisLaptop(clusterId: string): boolean {
    return this.has(clusterId) || clusterId === this.#siblings.privateClusterId;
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
