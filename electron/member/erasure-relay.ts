import type { Method, Params, Results } from '../../src/api/contract.ts';
import { sharedFolders, type GroupFolder } from '../../src/api/shell/groups.ts';
import type { MemberSummary } from '../../src/api/shell/member-summary.ts';
import { logger } from '../../src/system/logger.ts';
import type { Groups } from './groups.ts';
import type { MemberProcess } from './member-process.ts';

const retryMs = 60_000;

type CalledMember = Pick<MemberProcess, 'call'>;

interface RelayedGroups extends Pick<Groups, 'folders' | 'isStopping'> {
  withMember<Result>(folder: GroupFolder, work: (member: CalledMember) => Promise<Result>): Promise<Result>;
}

/**
 * Passes each group's erasures on to the app's other folders. Someone who leaves a group and joins it again may have its
 * archived notes and recovered text in another folder, whose member never hears from that group.
 */
export class ErasureRelay {
  readonly #groups: RelayedGroups;
  readonly #summaries = new Map<GroupFolder, MemberSummary>();
  /** The last erased note that each folder has been told of, by pair of folders. Every launch starts afresh. */
  readonly #relayed = new Map<string, string>();
  #queue = Promise.resolve();

  constructor(groups: RelayedGroups) {
    this.#groups = groups;
  }

  summaryChanged(folder: GroupFolder, summary: MemberSummary): void {
    this.#summaries.set(folder, summary);
    this.#relayNews();
  }

  #relayNews(): void {
    for (const [from, { contents, lastErased }] of this.#summaries) {
      const { clusterId } = contents;
      if (clusterId === null || lastErased === undefined) continue;
      for (const to of sharedFolders.filter((other) => other !== from && this.#mayHaveCopies(other, clusterId))) {
        if (this.#relayed.get(`${from} ${to}`) === lastErased) continue;
        this.#relayed.set(`${from} ${to}`, lastErased);
        this.#queue = this.#queue.then(() => this.#relay(from, to, clusterId));
      }
    }
  }

  /** A member without a group is only started if it has an archive of this one. Up to 0.9, the app did not record whose. */
  #mayHaveCopies(folder: GroupFolder, clusterId: string): boolean {
    const { folders } = this.#groups;
    const { formerGroups = [], formerClusterIds } = folders.contentsOf(folder) ?? {};
    if (folders.isInUse(folder)) return this.#summaries.has(folder);
    return formerClusterIds?.includes(clusterId) ?? formerGroups.length > 0;
  }

  async #relay(from: GroupFolder, to: GroupFolder, clusterId: string): Promise<void> {
    if (this.#groups.isStopping) return;
    const erased = await this.#call(from, 'bin.erased', {});
    if (erased !== null && (await this.#call(to, 'copies.erase', { clusterId, ...erased })) !== null) return;
    logger.warn(`Erased notes may remain in the archives of ${to}. The app will try again.`);
    setTimeout(() => {
      this.#relayed.delete(`${from} ${to}`);
      this.#relayNews();
    }, retryMs).unref();
  }

  /** Returns null if the call fails. */
  async #call<M extends Method>(folder: GroupFolder, method: M, params: Params<M>): Promise<Results[M] | null> {
    const response = await this.#groups.withMember(folder, (member) => member.call(method, params));
    // The member is built from the same contract.
    return response !== null && 'result' in response ? (response.result as Results[M]) : null;
  }
}
