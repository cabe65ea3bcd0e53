/** `raftpad recover` and `raftpad restore`: the ways to go on without the other laptops. */
import path from 'node:path';
import { isName } from '../../notes/text/names.ts';
import { findMember, groupNameOf, memberOptions, requireGroup } from '../members/find-member.ts';
import { callWithFile } from '../members/file-calls.ts';
import { CommandFailure } from '../shared/failure.ts';
import { subcommand, yesOption } from '../shared/subcommand.ts';
import { counted } from '../shared/terminal.ts';
import { printStanding } from './joining.ts';

export const recover = subcommand({
  operands: '',
  description:
    'Goes on without the other laptops, after the majority was lost for good. Do this on one laptop only.\n' +
    'A member with damaged files that no other laptop can repair goes on with its readable notes.',
  examples: ['raftpad recover'],
  options: { ...yesOption, ...memberOptions },
  async run({ options, terminal }) {
    const { member, status } = await findMember(options);
    if (status.phase.type === 'read-only') {
      await terminal.confirm('This starts a new group with the readable notes. Damaged notes stay lost.', options.yes);
      await member.call('backup.startAnew', {});
    } else {
      const { name, lostMajority, elsewhere } = requireGroup(status);
      if (lostMajority === null || lostMajority.neighbourWithLeader !== undefined)
        throw new CommandFailure('refused', 'The group has a majority, and needs no recovery. Nothing was changed.');
      const missing = lostMajority.missing.map((laptop) => laptop.name).join(', ');
      const consequences = [
        `“${name}” goes on with the notes of this member, without ${missing || 'the others'}. Changes that only they have are left out.`,
        ...elsewhere.map(({ by }) => `It went on with ${by} already, so this splits it. “raftpad rejoin” would not.`),
      ];
      await terminal.confirm(consequences.join('\n'), options.yes);
      await member.call('recover', { clusterName: name });
    }
    printStanding(await member.status(), terminal);
    return 'done';
  },
});

export const restore = subcommand({
  operands: 'FILE',
  description:
    'Starts a new group with the notes and the history of a backup. A member that is in a group leaves it last.\n' +
    '“raftpad import FILE” adds the notes to the present group instead.',
  examples: ['raftpad restore "Field team 2027-03-14.raftpad"'],
  options: {
    name: { value: 'NAME', help: 'the name of the new group (default: that in the backup)' },
    ...yesOption,
    ...memberOptions,
  },
  async run({ operands: [file = ''], options, terminal }) {
    const { member, status } = await findMember(options);
    const source = { path: path.resolve(file) };
    const clusterName = options.name?.trim();
    if (clusterName !== undefined && !isName(clusterName))
      throw new CommandFailure('usage', 'A name is one line of at most 80 characters.');
    const backup = await callWithFile(member, terminal, 'backup.inspect', source);
    const hasGroup = ['member', 'read-only', 'repairing', 'rejoining'].includes(status.phase.type);
    if (hasGroup) {
      await terminal.confirm(
        `This member leaves the group “${groupNameOf(status) ?? ''}”, and keeps only a copy of its notes. It starts a new ` +
          `group with the ${counted(backup.notes, 'note')} of ${new Date(backup.savedAtMs).toLocaleString()}.`,
        options.yes,
      );
    }
    const leave = hasGroup ? { force: status.cluster?.writable !== true } : undefined;
    await callWithFile(member, terminal, 'backup.restore', { ...source, clusterName, leave });
    printStanding(await member.status(), terminal);
    return 'done';
  },
});
