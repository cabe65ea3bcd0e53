import { isOpen } from '../../../../notes/state/invite-table.ts';
import { ownRegisterPrefix } from '../../../../notes/state/registers.ts';
import type { NotesState } from '../../../../notes/state/state-machine.ts';
import type { MemberId } from '../../../../raft/types.ts';
import { ApiError } from '../../../errors.ts';
import type { Consensus } from '../../../raft/consensus.ts';

/** Not one of `ownRegisters`, whose list belongs to the released feature levels. */
const name = `${ownRegisterPrefix}removals`;
/** With the most invites, these fill a register. The oldest go first. */
const mostLaptops = 1_000;

/**
 * Remembers which invites were open when a person removed or barred a laptop. The register lists the IDs of invites and laptops, and an
 * invite admits no laptop that comes after it. A laptop that leaves by itself, or is repaired, is not listed.
 *
 * Example: after `invite 1, Bo, invite 2, Chen`, Bo can use the second invite, and Chen neither of them.
 */
export class Removals {
  readonly #notes: Pick<NotesState, 'register' | 'invites'>;
  readonly #consensus: Pick<Consensus, 'run'>;

  constructor(notes: Pick<NotesState, 'register' | 'invites'>, consensus: Pick<Consensus, 'run'>) {
    this.#notes = notes;
    this.#consensus = consensus;
  }

  /** True if `laptop` was removed while `invite` was open. */
  excludes(invite: string, laptop: MemberId): boolean {
    const listed = this.#read();
    return listed.includes(invite) && listed.indexOf(invite) < listed.indexOf(laptop);
  }

  /**
   * Runs the removal of `laptops`. The record comes first, so that they can use no invite in between, or after a crash.
   *
   * @throws ApiError
   */
  async around(laptops: readonly MemberId[], timeoutMs: number, remove: () => Promise<void>): Promise<void> {
    await this.#record(laptops, timeoutMs);
    await remove();
    // This laptop may have learned of another invite only now.
    await this.#record(laptops, timeoutMs).catch((error: unknown) => {
      // The removal is committed, so the call must not fail.
      if (!(error instanceof ApiError)) throw error;
    });
  }

  async #record(laptops: readonly MemberId[], timeoutMs: number): Promise<void> {
    // Another member may write at the same time.
    while (this.#openInvites().some((invite) => laptops.some((laptop) => !this.excludes(invite, laptop)))) {
      const value = Buffer.from(withRemoved(this.#read(), this.#openInvites(), laptops).join('\n'));
      const command = { type: 'compare-and-set-register', name, expected: this.#notes.register(name), value } as const;
      const { outcome } = await this.#consensus.run(command, 'The removal', timeoutMs);
      if (outcome.type === 'no-effect' && outcome.reason !== 'not-equal') {
        const message = 'The open invites could not be closed to this laptop. Nothing was changed. End them first.';
        throw new ApiError('refused', message);
      }
    }
  }

  #openInvites(): string[] {
    return this.#notes
      .invites()
      .filter(isOpen)
      .map(({ id }) => id);
  }

  #read(): string[] {
    const bytes = this.#notes.register(name);
    return bytes === null ? [] : Buffer.from(bytes).toString('utf8').split('\n');
  }
}

/** Returns the list with `removed` at its end, without the invites that have ended and the laptops that only those kept out. */
function withRemoved(listed: readonly string[], open: readonly string[], removed: readonly string[]): string[] {
  const needed = listed.filter((id) => (isInviteId(id) ? open.includes(id) : !removed.includes(id)));
  const all = [...new Set([...needed, ...open, ...removed])];
  const forgotten = all.filter((id) => !isInviteId(id)).slice(0, -mostLaptops);
  return all.slice(all.findIndex(isInviteId)).filter((id) => !forgotten.includes(id));
}

const isInviteId = (id: string): boolean => /^[0-9a-f]{32}$/.test(id);
