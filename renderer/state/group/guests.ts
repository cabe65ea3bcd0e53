import type { InviteLine, MemberStatus } from '../../../src/api/contract.ts';
import type { Member } from '../../client/rpc.ts';

/** The invites whose guests this laptop can remove. A guest removes no guests. */
export function invitesWithGuests({ self, invites }: MemberStatus): readonly InviteLine[] {
  const isGuest = invites.some(({ guests }) => guests?.some(({ member }) => member === self.member));
  return isGuest ? [] : invites.filter(({ guests }) => guests !== null && guests.length > 0);
}

/** The invites of this laptop that have guests, if they can be removed now. */
export function hostedInvites(status: MemberStatus | null): readonly InviteLine[] {
  if (status?.cluster?.writable !== true) return [];
  return invitesWithGuests(status).filter(({ inviter }) => inviter === status.self.member);
}

export const guestsOf = (invites: readonly InviteLine[]): NonNullable<InviteLine['guests']> =>
  invites.flatMap(({ guests }) => guests ?? []);

/** Removes the guests of the invites. Returns the number of those that stay, because the majority needs them. */
export async function removeGuests(member: Member<'removeGuests'>, invites: readonly InviteLine[]): Promise<number> {
  for (;;) {
    let [removed, staying] = [0, 0];
    for (const { invite } of invites) {
      const result = await member.call('removeGuests', { invite, timeoutMs: 30_000 });
      removed += result.removed.length;
      staying += result.staying.length;
    }
    // Guests may have stayed only because the guests of a later invite were away.
    if (staying === 0 || removed === 0) return staying;
  }
}
