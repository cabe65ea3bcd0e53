import type { MemberLine } from '../../api/contract.ts';
import { findMember, memberOptions, requireGroup } from '../members/find-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName } from '../shared/names.ts';
import { subcommand, yesOption } from '../shared/subcommand.ts';

type NamedLaptop = Pick<MemberLine, 'member' | 'fingerprint' | 'name'>;

export const remove = subcommand({
  operands: 'LAPTOP…',
  description:
    'Removes laptops from the group. LAPTOP is a name or a fingerprint, as “raftpad status” prints them.\n' +
    'Needs a majority. Without one, see “raftpad recover”.',
  examples: [`raftpad remove "Bo's laptop"`],
  options: { ...yesOption, ...memberOptions },
  async run({ operands, options, terminal }) {
    const { member, status } = await findMember(options);
    const cluster = requireGroup(status);
    const known = [...cluster.members, ...(cluster.recovery?.former ?? [])];
    const laptops = operands.map((operand) => findLaptop(known, operand));
    const names = laptops.map(labelOf).join(', ');
    await terminal.confirm(
      `This removes ${names} from “${cluster.name}”. Changes that exist only there stay out of the notes, ` +
        'and only a new invite leads back.',
      options.yes,
    );
    terminal.progress('Waiting for the other laptops…');
    const removed = laptops.map((laptop) => laptop.member);
    await member.call('remove', { members: removed });
    terminal.result({ removed }, [`Removed ${names}.`]);
    return 'done';
  },
});

function findLaptop(known: readonly NamedLaptop[], wanted: string): NamedLaptop {
  const fitting = known.filter(({ member, fingerprint, name }) => {
    // The ellipsis of a fingerprint is hard to type, so its end is enough.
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
      ? `No laptop is called “${wanted}”. The group has these:`
      : `Several laptops are called “${wanted}”. Use the end of a fingerprint:`;
  const message = [text, ...candidates.map((laptop) => `  ${labelOf(laptop)}`)].join('\n');
  throw new CommandFailure(first === undefined ? 'notFound' : 'ambiguous', message, { candidates });
}

const labelOf = ({ name, fingerprint }: NamedLaptop): string => `${name} (${fingerprint})`;
