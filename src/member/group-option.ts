import type { ErrorCode } from '../api/contract.ts';
import { ApiError } from './errors.ts';
import type { Member } from './member.ts';

/** The option `--join` or `--create`. A service passes the same option at each start, so only the first start acts. */
export type GroupOption =
  { readonly type: 'join'; readonly link: string } | { readonly type: 'create'; readonly name: string };

/** Another start with the same option would fail again. */
export class GroupOptionError extends Error {
  override readonly name = 'GroupOptionError';
}

const finalFailures: readonly ErrorCode[] = ['invite-expired', 'invite-used', 'invite-revoked', 'unknown-invite'];

/**
 * Brings the member into the group, and returns a sentence about the result.
 *
 * @throws GroupOptionError, or ApiError if a later attempt may work
 */
export async function applyGroupOption(member: Member, option: GroupOption): Promise<string> {
  return option.type === 'join' ? await join(member, option.link) : await create(member, option.name);
}

async function join({ lifecycle }: Member, link: string): Promise<string> {
  const { standing, clusterName } = lifecycle.joining.readInvite(link);
  if (standing === 'same') return `this member is in the group “${clusterName}” already`;
  if (standing === 'other') {
    throw new GroupOptionError(
      `This member is in another group than “${clusterName}”, and stays there. Start it without --join, or with another --data-dir.`,
    );
  }
  try {
    await lifecycle.joining.byInvite(link, undefined);
  } catch (error) {
    if (error instanceof ApiError && finalFailures.includes(error.code)) throw new GroupOptionError(error.message);
    throw error;
  }
  return `joined the group “${clusterName}”`;
}

async function create({ lifecycle }: Member, name: string): Promise<string> {
  const phase = lifecycle.phase();
  // An empty group with the old name would look as if the notes were lost.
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
