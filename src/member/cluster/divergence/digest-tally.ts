import { quorumOf } from '../../../raft/configuration.ts';
import type { Configuration, MemberId } from '../../../raft/types.ts';

export type DigestVerdict =
  /** Too few members have reported. */
  | { readonly type: 'open' }
  /** A majority of the voters has this digest. */
  | { readonly type: 'agreed'; readonly digest: string }
  /** No digest can reach a majority any more. */
  | { readonly type: 'disputed' };

/** The digests that members reported for one mark. */
export class DigestTally {
  readonly #reports = new Map<MemberId, string>();
  #agreed: DigestVerdict | null = null;

  /** The last report of a member counts, because it may have reloaded its notes since the first one. */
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

  /** The majority is right, even against the leader. A verdict is final: later reports do not change it. */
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
