import type { CopyLine } from '../../../src/api/notes/copies.ts';
import type { MemberStatus, Phase } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../../ui/query.svelte.ts';

/** The archived copies of former groups, and which one is open. */
export class CopiesState {
  readonly #connection: MemberConnection;
  readonly #list = new Query(() => this.#connection.call('copies.list', {}));
  #phase: Phase['type'] | null = null;
  #count = 0;
  #chosen = $state<string | null>(null);
  #putAway = $state<string | null>(null);

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    connection.on('status', (status) => this.#takeStatus(status));
    connection.onConnected(() => void this.#list.load());
  }

  /** Most recent first. */
  get lines(): readonly CopyLine[] {
    return this.#list.answer?.copies ?? [];
  }

  /**
   * Returns the archive to show: the user's choice, or else the one just created because this laptop was removed or its
   * data was copied.
   */
  shown({ phase }: MemberStatus): CopyLine | null {
    const isFree = phase.type === 'alone' || phase.type === 'member' || 'copy' in phase;
    const latest =
      (phase.type === 'removed' || phase.type === 'copied') && phase.copy !== this.#putAway ? phase.copy : null;
    const wanted = isFree ? (this.#chosen ?? latest) : null;
    return wanted === null ? null : (this.lines.find(({ copy }) => copy === wanted) ?? null);
  }

  /** Null shows no archive, unless this laptop was just removed. */
  show(copy: string | null): void {
    this.#chosen = copy;
    if (copy !== null) this.#putAway = null;
  }

  putAway(copy: string): void {
    this.#chosen = null;
    this.#putAway = copy;
  }

  /** Deletes permanently. Returns the location of any files that could not be removed yet, or null if there are none. */
  async delete(copy: string): Promise<string | null> {
    const { remainsIn } = await this.#connection.call('copies.delete', { copy });
    this.putAway(copy);
    await this.#list.load();
    return remainsIn;
  }

  #takeStatus({ phase, keptCopies }: MemberStatus): void {
    if (phase.type === this.#phase && keptCopies === this.#count) return;
    // The first status event may arrive long after the page loads, when the user is already reading an archive.
    const hasEntered = phase.type === 'member' && this.#phase !== null && this.#phase !== 'member';
    if (hasEntered) this.#chosen = null;
    this.#phase = phase.type;
    this.#count = keptCopies;
    void this.#list.load();
  }
}
