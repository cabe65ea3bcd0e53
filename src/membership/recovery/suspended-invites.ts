import type { Invite } from '../../notes/state/invite-table.ts';
import type { MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';

export interface SuspendedInvitesOptions {
  readonly consensus: Pick<NotesConsensus, 'run'>;
}

/**
 * Remembers the invites that each laptop's latest removal has revoked, so that a readmission can reopen them. The log cannot tell
 * that removal from any other. If the readmission is interrupted, the invites stay revoked.
 */
export class SuspendedInvites {
  readonly #options: SuspendedInvitesOptions;
  readonly #byInviter = new Map<MemberId, readonly Invite[]>();

  constructor(options: SuspendedInvitesOptions) {
    this.#options = options;
  }

  /** @param invites all invites, as they were just before the removal */
  removed(member: MemberId, invites: readonly Invite[]): void {
    // Reopening a claimed invite could admit a second newcomer.
    const unclaimed = invites.filter(({ inviter, state }) => inviter === member && state.type === 'open');
    this.#byInviter.set(member, unclaimed);
  }

  /** Forgets all suspended invites. Needed after installing a snapshot, which may have skipped later removals. */
  clear(): void {
    this.#byInviter.clear();
  }

  /** Reopens the invites that the member's removal revoked. Throws ApiError. */
  async reopen(member: MemberId, timeoutMs: number): Promise<void> {
    const { consensus } = this.#options;
    const invites = this.#byInviter.get(member) ?? [];
    this.#byInviter.delete(member);
    await Promise.all(
      invites.map(({ id }) => consensus.run({ type: 'reopen-invite', invite: id }, 'The invite', timeoutMs)),
    );
  }
}
