import type { InviteLine, MemberLine } from '../../api/contract.ts';
import { findMember, memberOptions, requireGroup } from '../members/find-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName } from '../shared/names.ts';
import { subcommand, yesOption } from '../shared/subcommand.ts';
import { pluralize } from '../shared/terminal.ts';
import { revokeInvites, openInvites } from './invites.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'fingerprint' | 'name'>;

export const remove = subcommand({
  operands: 'LAPTOP…',
  description:
    'Removes laptops from the group. LAPTOP is a name or a fingerprint, as shown by “raftpad status”.\n' +
    'Needs a majority. Without one, see “raftpad recover”.',
  examples: [`raftpad remove "Bo's laptop"`],
  options: { 'end-invites': { help: 'also revoke all open invites' }, ...yesOption, ...memberOptions },
  async run({ operands, options, terminal }) {
    const { member, status } = await findMember(options);
    const cluster = requireGroup(status);
    const known = [...cluster.members, ...(cluster.recovery?.former ?? [])];
    const laptops = operands.map((operand) => findLaptop(known, operand));
    const names = laptops.map(labelOf).join(', ');
    const open = openInvites(status);
    const consequence =
      `This removes ${names} from “${cluster.name}”. Changes that exist only there will be left out of the notes, ` +
      'and a removed laptop needs a new invite to rejoin.';
    const offer = options['end-invites']
      ? `It also revokes ${pluralize(open.length, 'open invite')}.`
      : `${riskOf(open)} Add --end-invites to prevent that.`;
    await terminal.confirm(open.length === 0 ? consequence : `${consequence}\n${offer}`, options.yes);
    terminal.progress('Waiting for the other laptops…');
    const removed = laptops.map((laptop) => laptop.member);
    await member.call('remove', { members: removed });
    // Removing a laptop also revokes its invites.
    const remaining = openInvites(await member.status());
    const ended = options['end-invites'] ? await revokeInvites(member, remaining) : [];
    const endedLines = ended.length === 0 ? [] : [`Ended ${pluralize(ended.length, 'invite')}.`];
    terminal.result({ removed, ended }, [`Removed ${names}.`, ...endedLines]);
    if (remaining.length > ended.length)
      terminal.remark(`${riskOf(remaining)} “raftpad invites --end all” prevents that.`);
    return 'done';
  },
});

function riskOf(open: readonly InviteLine[]): string {
  return `The group has ${pluralize(open.length, 'open invite')}. A removed person could use one to join from another laptop or profile.`;
}

function findLaptop(known: readonly NamedLaptop[], wanted: string): NamedLaptop {
  const fitting = known.filter(({ member, fingerprint, name }) => {
    // The ellipsis in a fingerprint is hard to type, so accept just the part after it.
    const ids = [member, fingerprint, fingerprint.split('…').at(-1)];
    return ids.includes(wanted) || isSameName(name, wanted);
  });
  const [first, ...others] = fitting;
  if (first !== undefined && others.length === 0) return first;
  const candidates = (first === undefined ? known : fitting).map(({ member, fingerprint, name }) => ({
    member,
    fingerprint,
    name,
  }));
  const text =
    first === undefined
      ? `No laptop is called “${wanted}”. These laptops are in the group:`
      : `Several laptops are called “${wanted}”. Use the end of a fingerprint:`;
  const message = [text, ...candidates.map((laptop) => `  ${labelOf(laptop)}`)].join('\n');
  throw new CommandFailure(first === undefined ? 'notFound' : 'ambiguous', message, { candidates });
}

const labelOf = ({ name, fingerprint }: NamedLaptop): string => `${name} (${fingerprint})`;
