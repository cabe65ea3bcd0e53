import { isOpen, isOpenOrReopenable } from '../../notes/state/invite-table.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { AdmissionRecord } from './admission-record.ts';

export interface RemovalsOptions {
  readonly notes: Pick<NotesState, 'invites'>;
  readonly consensus: Pick<NotesConsensus, 'read'>;
  readonly record: AdmissionRecord;
}

/** How many removed laptops are remembered, since the record must fit in a register. The oldest are dropped first. */
const maxLaptops = 200;

/**
 * Stops a removed or blocked laptop from returning with an invite that was open at the time. The record is an ordered
 * list of invite and laptop IDs, and an invite rejects every laptop listed after it. Laptops that leave voluntarily or
 * are repaired are not listed.
 *
 * Example: given `invite 1, Bo, invite 2, Chen`, Bo can use the second invite, and Chen can use neither.
 */
export class Removals {
  readonly #options: RemovalsOptions;

  constructor(options: RemovalsOptions) {
    this.#options = options;
  }

  /** True if `laptop` was removed while `invite` was open. */
  excludes(invite: string, laptop: MemberId): boolean {
    const listed = this.#options.record.read().removals;
    return listed.includes(invite) && listed.indexOf(invite) < listed.indexOf(laptop);
  }

  /**
   * Wraps the removal of `laptops`. It is recorded first, so that they cannot use an invite in between or after a
   * crash.
   *
   * @throws ApiError
   */
  async around(laptops: readonly MemberId[], timeoutMs: number, remove: () => Promise<void>): Promise<void> {
    if (this.#options.notes.invites().some(isOpen)) await this.#record(laptops, timeoutMs);
    await remove();
    // Record it again, because this laptop may only just have learned of another invite, and a repair may reopen one.
    await this.#record(laptops, timeoutMs).catch((error: unknown) => {
      // The removal is committed, so the call must not fail.
      if (!(error instanceof ApiError)) throw error;
    });
  }

  async #record(laptops: readonly MemberId[], timeoutMs: number): Promise<void> {
    const { consensus, record } = this.#options;
    if (this.#openInvites().every((invite) => laptops.every((laptop) => this.excludes(invite, laptop)))) return;
    // Without a majority, fail here, within the caller's timeout.
    await consensus.read(timeoutMs);
    await record.change((before) => ({
      ...before,
      removals: withRemoved(before.removals, this.#openInvites(), laptops),
    }));
  }

  #openInvites(): string[] {
    const { notes } = this.#options;
    return notes
      .invites()
      .filter(isOpenOrReopenable)
      .map(({ id }) => id);
  }
}

/** Appends `removed` to the list. Drops invites that have ended, and laptops that no remaining invite excludes. */
function withRemoved(listed: readonly string[], open: readonly string[], removed: readonly string[]): string[] {
  const needed = listed.filter((id) => (isInviteId(id) ? open.includes(id) : !removed.includes(id)));
  const all = [...new Set([...needed, ...open, ...removed])];
  const forgotten = all.filter((id) => !isInviteId(id)).slice(0, -maxLaptops);
  return all.slice(Math.max(0, all.findIndex(isInviteId))).filter((id) => !forgotten.includes(id));
}

const isInviteId = (id: string): boolean => /^[0-9a-f]{32}$/.test(id);
