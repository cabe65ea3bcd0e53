import { rejoinOffers } from '../api/cluster/left-behind.ts';
import type { ErrorCode } from '../api/contract.ts';
import { inviteIdOf, inviteKey } from '../network/invite/invite-proof.ts';
import { limits } from '../notes/types.ts';
import { readInvitation } from '../lifecycle/joining/join-by-invite.ts';
import { ApiError } from '../rpc/errors.ts';
import type { Member } from './member.ts';

/** The `--join` or `--create` option. A service passes it on every run, so it only takes effect the first time. */
export type GroupOption =
  | { readonly type: 'join'; readonly link: string }
  | { readonly type: 'create'; readonly name: string };

/** A permanent failure: restarting with the same option would fail again. */
export class GroupOptionError extends Error {
  override readonly name = 'GroupOptionError';
}

const finalFailures: readonly ErrorCode[] = ['invite-expired', 'invite-used', 'invite-revoked', 'unknown-invite'];

/**
 * Joins or creates the group, and returns a message describing the result.
 *
 * @throws GroupOptionError, or ApiError if a retry may succeed
 */
export async function applyGroupOption(member: Member, option: GroupOption): Promise<string> {
  return option.type === 'join' ? await join(member, option.link) : await create(member, option.name);
}

async function join({ lifecycle }: Member, link: string): Promise<string> {
  const phase = lifecycle.phase();
  const { standing, clusterName } = lifecycle.joining.readInvite(link);
  if (standing === 'same') return `this member is in the group “${clusterName}” already`;
  if (standing === 'other') {
    throw new GroupOptionError(
      `This member is in another group, not “${clusterName}”, and will stay there. Start it without --join, or with another --data-dir.`,
    );
  }
  try {
    await lifecycle.joining.byInvite(link, undefined);
  } catch (error) {
    if (!(error instanceof ApiError) || !finalFailures.includes(error.code)) throw error;
    const removal =
      phase.type === 'removed' ? ` ${phase.by || 'Someone'} has removed this member. Pass a new invite to --join.` : '';
    throw new GroupOptionError(error.message + removal);
  }
  return `joined the group “${clusterName}”`;
}

/**
 * Waits until the member learns that its group has recovered without it. If the link is newer than its log, the user
 * evidently wants it to rejoin. That would replace its notes, which an option must never do, so this throws. It
 * resolves if the link may just be a service's original one.
 *
 * @throws GroupOptionError
 */
export async function rejectInviteOfLaterEpoch(
  { lifecycle, events, nearbyChanged }: Member,
  link: string,
): Promise<void> {
  const invitation = readInvitation(link);
  const { publicKey } = await inviteKey(invitation.secret, invitation.clusterId, invitation.inviter.member);
  const id = inviteIdOf(publicKey.raw, invitation).toHex();
  const mayBeOld = (): boolean => {
    const invites = lifecycle.readyCluster?.parts.notes.invites();
    // If the invite table is full, this invite may have been evicted from it.
    return invites === undefined || invites.length >= limits.invites || invites.some((invite) => invite.id === id);
  };
  const isLeftBehind = (): boolean => rejoinOffers(lifecycle.readyCluster?.status() ?? null).length > 0;
  await new Promise<void>((resolve) => {
    const check = (): void => {
      if (!isLeftBehind()) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [events.statusChanged.listen(check), nearbyChanged.listen(check)];
    check();
  });
  if (mayBeOld()) return;
  throw new GroupOptionError(
    'The group continued without this member, and --join does not replace its notes. The link is still unused. ' +
      'Start the member without --join, then run “raftpad rejoin” or “raftpad join LINK”.',
  );
}

async function create({ lifecycle }: Member, name: string): Promise<string> {
  const phase = lifecycle.phase();
  // Don't create the group again, because an empty one with the old name would look as if the notes were lost.
  if (phase.type === 'removed' || phase.type === 'copied') {
    const what =
      phase.type === 'removed' ? `was removed from the group “${phase.clusterName}”` : 'is a copy of another one';
    throw new GroupOptionError(
      `This member ${what}. Use --join with a new invite, or another --data-dir for a new group.`,
    );
  }
  if (phase.type !== 'alone') return 'this member is in a group already';
  await lifecycle.create(name, undefined);
  return `started the group “${name}”; “raftpad invite” prints a link for another laptop`;
}
