/** `raftpad invites`. */
import type { InviteLine, MemberStatus } from '../../api/contract.ts';
import { localTime } from '../../system/clock.ts';
import { findMember, memberOptions, requireGroup } from '../members/find-member.ts';
import type { RunningMember } from '../members/running-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { subcommand } from '../shared/subcommand.ts';
import { pluralize, oneLine } from '../shared/terminal.ts';

export const invites = subcommand({
  operands: '',
  description:
    "Lists the group's open invites, whoever created them, with their ID, audience, expiry and inviter.\n" +
    'Revoking an invite needs a majority, and does not remove laptops that have already used it.',
  examples: ['raftpad invites', 'raftpad invites --end all'],
  options: { end: { value: 'ID', help: 'revoke the invite with this ID, or all' }, ...memberOptions },
  async run({ options, terminal }) {
    const { member, status } = await findMember(options);
    requireGroup(status);
    const open = openInvites(status);
    if (options.end === undefined) {
      terminal.result({ invites: open }, open.map(rowOf));
      if (open.length === 0) terminal.remark('There are no open invites.');
      return 'done';
    }
    const chosen = open.filter(({ invite }) => options.end === 'all' || options.end === invite);
    if (chosen.length === 0 && options.end !== 'all')
      throw new CommandFailure('notFound', `No open invite has the ID “${options.end}”. “raftpad invites” lists them.`);
    const ended = await revokeInvites(member, chosen);
    terminal.result({ ended }, [`Ended ${pluralize(ended.length, 'invite')}.`]);
    return 'done';
  },
});

export function openInvites({ invites: all }: MemberStatus): InviteLine[] {
  return all.filter(({ state }) => state === 'open' || state === 'claimed');
}

/** Revokes the invites and returns their IDs. Throws CommandFailure. */
async function revokeInvites(member: RunningMember, chosen: readonly InviteLine[]): Promise<string[]> {
  for (const { invite } of chosen) await member.call('revokeInvite', { invite });
  return chosen.map(({ invite }) => invite);
}

function rowOf({ invite, guests, expiresAtMs, inviterName }: InviteLine): string {
  const audience = guests === null ? 'one laptop' : `a room, ${pluralize(guests.length, 'guest')}`;
  return [invite, audience, expiresAtMs === null ? '-' : localTime(expiresAtMs), oneLine(inviterName)].join('\t');
}
