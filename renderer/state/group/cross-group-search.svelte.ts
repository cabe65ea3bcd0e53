import type { SearchHit } from '../../../src/api/contract.ts';
import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import { failureCode } from '../../client/failure.ts';
import type { FailureCode } from '../../client/rpc.ts';
import type { GroupsState } from './groups-state.svelte.ts';

export interface GroupHits {
  readonly folder: GroupFolder;
  /** Null until the group responds. */
  readonly hits: readonly SearchHit[] | null;
  readonly failure: FailureCode | null;
}

const hitsOfGroup = 8;

/** Searches the other groups. This only runs on request, because the screen may be on a projector. */
export class CrossGroupSearch {
  readonly #groups: Pick<GroupsState, 'openOthers' | 'memberOf'>;
  #answers = $state.raw<readonly GroupHits[] | null>(null);

  constructor(groups: Pick<GroupsState, 'openOthers' | 'memberOf'>) {
    this.#groups = groups;
  }

  /** Null until the user requests a search. */
  get answers(): readonly GroupHits[] | null {
    return this.#answers;
  }

  clear(): void {
    this.#answers = null;
  }

  /** Shows results as they arrive, so that an unresponsive group doesn't hold up the others. */
  find(text: string): void {
    this.#answers = this.#groups.openOthers.map((folder) => ({ folder, hits: null, failure: null }));
    for (const asked of this.#answers) {
      void this.#ask(asked.folder, text).then((answer) => {
        this.#answers = this.#answers?.map((each) => (each === asked ? answer : each)) ?? null;
      });
    }
  }

  async #ask(folder: GroupFolder, text: string): Promise<GroupHits> {
    try {
      const { hits } = await this.#groups
        .memberOf(folder)
        .call('search', { text, limit: hitsOfGroup, operators: true });
      return { folder, hits: hits ?? [], failure: null };
    } catch (error) {
      return { folder, hits: [], failure: failureCode(error) };
    }
  }
}
