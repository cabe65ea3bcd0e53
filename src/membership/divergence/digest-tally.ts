import { quorumOf } from '../../raft/configuration.ts';
import type { Configuration, MemberId } from '../../raft/types.ts';

export type DigestVerdict =
  /** Not enough members have reported yet. */
  | { readonly type: 'open' }
  /** A majority of the voters has this digest. */
  | { readonly type: 'agreed'; readonly digest: string }
  /** No digest can reach a majority any more. */
  | { readonly type: 'disputed' };

/** The digests that members reported for one mark. */
export class DigestTally {
  readonly #reports = new Map<MemberId, string>();
  #agreed: DigestVerdict | null = null;

  /** A member's latest report wins, because it may have reloaded its notes in between. */
  report(member: MemberId, digest: string): void {
    this.#reports.set(member, digest);
  }

  get reports(): ReadonlyMap<MemberId, string> {
    return this.#reports;
  }

  /** True if two reports differ. */
  get differs(): boolean {
    return new Set(this.#reports.values()).size > 1;
  }

  /** The majority wins, even against the leader. Once it has agreed, later reports make no difference. */
  verdict(configuration: Configuration): DigestVerdict {
    if (this.#agreed !== null) return this.#agreed;
    const quorum = quorumOf(configuration);
    let isOpen = this.#reports.size === 0;
    for (const digest of new Set(this.#reports.values())) {
      const outcome = quorum.outcome((member) => {
        const reported = this.#reports.get(member);
        return reported === undefined ? undefined : reported === digest;
      });
      if (outcome === 'won') return (this.#agreed = { type: 'agreed', digest });
      if (outcome === 'pending') isOpen = true;
    }
    return isOpen ? { type: 'open' } : { type: 'disputed' };
  }
}
