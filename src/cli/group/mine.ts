/** `raftpad mine`. */
import type { MemberStatus, NamesakeLine } from '../../api/contract.ts';
import { findMember, memberOptions, requireGroup } from '../members/find-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { subcommand } from '../shared/subcommand.ts';
import { describeLaptop, findLaptop } from './find-laptop.ts';

const states: Readonly<Record<NamesakeLine['state'], string>> = {
  own: 'yours',
  paused: 'yours once the names match again',
  unanswered: 'not answered',
  other: 'not yours',
};

export const mine = subcommand({
  operands: '[LAPTOP]',
  description:
    'Lists the other laptops that have your name. With LAPTOP, a name or a fingerprint, says that it is yours,\n' +
    'so that its work counts as your own. Only this laptop stores the answer.',
  examples: ['raftpad mine', 'raftpad mine x7Kq', 'raftpad mine x7Kq --no'],
  options: { no: { help: 'say that LAPTOP is not yours' }, ...memberOptions },
  async run({ operands: [wanted], options, terminal }) {
    if (wanted === undefined && options.no) throw new CommandFailure('usage', '--no needs a LAPTOP.');
    const { member, status } = await findMember(options);
    let { namesakes = [] } = requireGroup(status);
    if (wanted !== undefined) {
      if (namesakes.length === 0) throw new CommandFailure('notFound', noneOf(status.self.name));
      await member.call('setOwnLaptop', { member: findLaptop(namesakes, wanted).member, isMine: !options.no });
      ({ namesakes = [] } = requireGroup(await member.status()));
    }
    terminal.result(
      { namesakes },
      namesakes.map((laptop) => lineOf(laptop, status.self)),
    );
    if (namesakes.length === 0) terminal.remark(noneOf(status.self.name));
    return 'done';
  },
});

const noneOf = (name: string): string => `No other laptop is called “${name}”.`;

function lineOf(laptop: NamesakeLine, self: MemberStatus['self']): string {
  return `${describeLaptop(laptop, [self])}${laptop.isFormer ? ', no longer in the group' : ''}: ${states[laptop.state]}`;
}
