import type { ClusterStatus, InviteLine, MemberStatus } from '../../../src/api/contract.ts';
import { observes } from '../../client/quorum.ts';
import type { Member } from '../../client/rpc.ts';

/** The invites whose guests this laptop can remove. A guest removes no guests. */
export function invitesWithGuests({ self, invites, cluster }: MemberStatus): readonly InviteLine[] {
  const isGuest = invites.some(({ guests }) => guests?.some(({ member }) => member === self.member));
  if (isGuest || (cluster !== null && observes(cluster))) return [];
  return invites.filter(({ guests }) => guests !== null && guests.length > 0);
}

/** The invites of this laptop whose guests vote, if they can be removed now. */
export function hostedInvites(status: MemberStatus | null): readonly InviteLine[] {
  if (status?.cluster?.writable !== true) return [];
  return invitesWithGuests(status).filter(({ inviter, guestsVote }) => inviter === status.self.member && guestsVote);
}

/** Absent guests that take up the last places, or that keep the group from its update. */
export interface GuestsInTheWay {
  readonly reason: 'full' | 'outdated';
  readonly members: readonly string[];
}

/** Null: there are none, or this laptop cannot remove them now. */
export function guestsInTheWay(cluster: ClusterStatus): GuestsInTheWay | null {
  if (!cluster.writable || observes(cluster)) return null;
  const absent = cluster.members.filter(({ guest, connected }) => guest && !connected).map(({ member }) => member);
  if (cluster.full && absent.length > 0) return { reason: 'full', members: absent };
  const outdated = absent.filter((guest) => cluster.featureLevel.heldBackBy.some(({ member }) => member === guest));
  return outdated.length > 0 ? { reason: 'outdated', members: outdated } : null;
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

/** The invites with which a person who has seen the link can still join. */
export function openInvites(status: MemberStatus | null): readonly InviteLine[] {
  return (status?.invites ?? []).filter(({ state }) => state === 'open');
}

/** An invite is for a room, or for a single laptop. */
export const audiences = ['room', 'single'] as const;
export type Audience = (typeof audiences)[number];

export const audienceOf = ({ guests }: InviteLine): Audience => (guests === null ? 'single' : 'room');

/** Ends those of the invites that have one of the chosen audiences. */
export async function endInvites(
  member: Member,
  invites: readonly InviteLine[],
  chosen: readonly Audience[],
): Promise<void> {
  for (const line of invites)
    if (chosen.includes(audienceOf(line))) await member.call('revokeInvite', { invite: line.invite });
}
