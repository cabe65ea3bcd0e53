/** `raftpad recover` and `raftpad restore`, for continuing without the other laptops. */
import path from 'node:path';
import { cleanName } from '../../api/shared/names.ts';
import { isValidName } from '../../notes/text/names.ts';
import { findMember, groupNameOf, memberOptions, requireGroup } from '../members/find-member.ts';
import { callWithFile } from '../members/file-calls.ts';
import { CommandFailure } from '../shared/failure.ts';
import { subcommand, yesOption } from '../shared/subcommand.ts';
import { pluralize } from '../shared/terminal.ts';
import { printMembership } from './joining.ts';

export const recover = subcommand({
  operands: '',
  description:
    'Continues without the other laptops after the majority is permanently lost. Run this on one laptop only.\n' +
    "If this member's files are damaged and no other laptop can repair them, it continues with the readable notes.",
  examples: ['raftpad recover'],
  options: { ...yesOption, ...memberOptions },
  async run({ options, terminal }) {
    const { member, status } = await findMember(options);
    if (status.phase.type === 'read-only') {
      await terminal.confirm(
        'This starts a new group with the readable notes. Damaged notes will not be recovered.',
        options.yes,
      );
      await member.call('backup.startAnew', {});
    } else {
      const { name, lostMajority, elsewhere } = requireGroup(status);
      if (lostMajority === null || lostMajority.neighbourWithLeader !== undefined)
        throw new CommandFailure(
          'refused',
          'The group has a majority, so there is no need to recover it. Nothing was changed.',
        );
      const missing = lostMajority.missing.map((laptop) => laptop.name).join(', ');
      const consequences = [
        `“${name}” will continue with this member's notes, without ${missing || 'the others'}. Changes that only they have will be left out.`,
        ...elsewhere.map(
          ({ by }) =>
            `${by} has already recovered the group, so this would split it. Use “raftpad rejoin” to avoid that.`,
        ),
      ];
      await terminal.confirm(consequences.join('\n'), options.yes);
      await member.call('recover', { clusterName: name });
    }
    printMembership(await member.status(), terminal);
    return 'done';
  },
});

export const restore = subcommand({
  operands: 'FILE',
  description:
    "Starts a new group with a backup's notes and history. The member leaves its current group once the new one is ready.\n" +
    'To add the notes to the current group instead, use “raftpad import FILE”.',
  examples: ['raftpad restore "Field team 2027-03-14.raftpad"'],
  options: {
    name: { value: 'NAME', help: 'the name of the new group (default: the name in the backup)' },
    share: { help: 'restore a backup of private notes, although other laptops can then ask to join them' },
    ...yesOption,
    ...memberOptions,
  },
  async run({ operands: [file = ''], options, terminal }) {
    const { member, status } = await findMember(options);
    const source = { path: path.resolve(file) };
    const clusterName = options.name && cleanName(options.name);
    if (clusterName !== undefined && !isValidName(clusterName))
      throw new CommandFailure('usage', 'A name must be a single line of at most 80 characters.');
    const backup = await callWithFile(member, terminal, 'backup.inspect', source);
    const hasGroup = ['member', 'read-only', 'repairing', 'rejoining'].includes(status.phase.type);
    if (hasGroup) {
      await terminal.confirm(
        `This member will leave the group “${groupNameOf(status) ?? ''}” and keep only an archived copy. It will start a new ` +
          `group with the ${pluralize(backup.notes, 'note')} saved on ${new Date(backup.savedAtMs).toLocaleString()}.`,
        options.yes,
      );
    }
    const leave = hasGroup ? { force: status.cluster?.writable !== true } : undefined;
    await callWithFile(member, terminal, 'backup.restore', { ...source, clusterName, leave, share: options.share });
    printMembership(await member.status(), terminal);
    return 'done';
  },
});
