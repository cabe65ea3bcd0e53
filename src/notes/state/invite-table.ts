import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import type { LevelRules } from '../feature-levels.ts';
import { limits } from '../types.ts';
import type { Command, NoEffectReason } from '../types.ts';

/** An invite of the cluster, without the secret. See docs/development/protocol.md. */
export interface Invite {
  /** 32 hexadecimal digits. */
  readonly id: string;
  /** An Ed25519 key, to verify that a newcomer knows the secret. */
  readonly publicKey: Uint8Array;
  /** The member that created the invite. */
  readonly inviter: string;
  /**
   * How long the invite is valid. Each member counts from when it applies the command, because clocks may differ by
   * hours.
   */
  readonly durationMs: number;
  readonly state: InviteState;
}

/** `member` is the newcomer, or the member that ended the invite. */
export type InviteState =
  | { readonly type: 'open' }
  /** Reserved for one newcomer, which can resume joining after a crash. */
  | { readonly type: 'claimed'; readonly member: string }
  /** The newcomer became a member. Removing it does not make the invite valid again. */
  | { readonly type: 'used'; readonly member: string }
  | { readonly type: 'expired'; readonly member: string }
  /**
   * `isAutomatic` (from feature level 6) means that the invite was only revoked because its inviter stopped being a
   * member.
   */
  | { readonly type: 'revoked'; readonly member: string; readonly isAutomatic?: true };

export const inviteKeyBytes = 32;

/** The replicated invites of a cluster, oldest first. Methods return the reason for a rejection, or null. */
export class InviteTable {
  readonly #invites = new Map<string, Invite>();

  entries(): Invite[] {
    return [...this.#invites.values()];
  }

  get(id: string): Invite | null {
    return this.#invites.get(id) ?? null;
  }

  /** Adds an invite. A full table drops the oldest ended invite. */
  add(invite: Invite): NoEffectReason | null {
    const all = this.entries();
    const isFull = all.length >= limits.invites;
    const oldestEnded = all.find((each) => !isOpen(each));
    const own = all.filter((each) => isOpen(each) && each.inviter === invite.inviter);
    const exceedsQuota = isOpen(invite) && own.length >= limits.openInvites;
    if (exceedsQuota || (isFull && oldestEnded === undefined)) return 'too-many';
    const refusal = this.restore(invite);
    if (refusal !== null) return refusal;
    if (isFull && oldestEnded !== undefined) this.#invites.delete(oldestEnded.id);
    return null;
  }

  /** Adds an invite from a snapshot. */
  restore(invite: Invite): NoEffectReason | null {
    const { id, publicKey, durationMs } = invite;
    if (!/^[0-9a-f]{32}$/.test(id) || this.#invites.has(id)) return 'bad-id';
    if (publicKey.length !== inviteKeyBytes || !(durationMs > 0 && durationMs <= limits.inviteMs)) return 'bad-invite';
    // Copy the key, because it may be a view of a larger buffer.
    this.#invites.set(id, { ...invite, publicKey: new Uint8Array(publicKey) });
    return null;
  }

  /** Reserves the invite for one newcomer. The first claim in the log wins, and existing members cannot claim one. */
  claim(id: string, newcomer: string, members: readonly string[]): NoEffectReason | null {
    if (members.includes(newcomer)) return 'invite-used';
    const invite = this.#invites.get(id);
    if (invite === undefined) return 'unknown-invite';
    const { state } = invite;
    if (state.type === 'revoked') return 'invite-revoked';
    if (state.type === 'expired') return 'invite-expired';
    if (state.type === 'open') this.#set(invite, { type: 'claimed', member: newcomer });
    else if (state.type === 'used' || state.member !== newcomer) return 'invite-used';
    return null;
  }

  end(command: Extract<Command, { type: 'end-invite' }>, member: string, rules: LevelRules): NoEffectReason | null {
    const { invite: id, how, carried } = command;
    const invite = this.#invites.get(id);
    if (invite === undefined && carried !== undefined && rules.endsUnknownInvites)
      return this.add({ ...carried, id, state: { type: how, member } });
    if (invite === undefined) return 'unknown-invite';
    if (invite.state.type === 'used') return 'invite-used';
    if (rules.reopensInvites ? isOpenOrReopenable(invite) : isOpen(invite)) this.#set(invite, { type: how, member });
    return null;
  }

  /** Reopens an invite once its inviter is a member again, unless someone else has ended it. */
  reopen(id: string, members: readonly string[]): NoEffectReason | null {
    const invite = this.#invites.get(id);
    if (invite === undefined) return 'unknown-invite';
    if (!isRevokedAsInviter(invite) || !members.includes(invite.inviter)) return 'invite-revoked';
    this.#set(invite, { type: 'open' });
    return null;
  }

  /**
   * Updates the invites after a change of members. An invite is used when its newcomer is a member. Invites of removed
   * members are revoked, because a removed laptop could otherwise return with its own invite.
   */
  configured(members: readonly string[], rules: LevelRules): void {
    for (const invite of this.entries()) {
      const { state } = invite;
      if (state.type === 'claimed' && members.includes(state.member))
        this.#set(invite, { type: 'used', member: state.member });
      else if (isOpen(invite) && !members.includes(invite.inviter))
        this.#set(invite, {
          type: 'revoked',
          member: invite.inviter,
          ...(rules.reopensInvites && { isAutomatic: true }),
        });
    }
  }

  hash(): Hash128 {
    const hasher = new Hasher();
    for (const invite of this.#invites.values()) {
      const { id, publicKey, inviter, durationMs, state } = invite;
      hasher.text(id).bytes(publicKey).text(inviter).number(durationMs).text(state.type);
      hasher.text(state.type === 'open' ? '' : state.member);
      if (isRevokedAutomatically(invite)) hasher.number(1);
    }
    return hasher.finish();
  }

  #set(invite: Invite, state: InviteState): void {
    this.#invites.set(invite.id, { ...invite, state });
  }
}

/** Returns true if a newcomer can still join with the invite. */
export function isOpen({ state }: Invite): boolean {
  return state.type === 'open' || state.type === 'claimed';
}

/** Whether an invite is open, or only closed because of a repair or recovery. Revocations and removals must cover both. */
export function isOpenOrReopenable(invite: Invite): boolean {
  return isOpen(invite) || isRevokedAsInviter(invite);
}

/** Returns true if the inviter has revoked the invite, or has lost its membership. */
export function isRevokedAsInviter({ inviter, state }: Invite): boolean {
  return state.type === 'revoked' && state.member === inviter;
}

export function isRevokedAutomatically({ state }: Invite): boolean {
  return state.type === 'revoked' && state.isAutomatic === true;
}
