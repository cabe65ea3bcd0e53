import { findMember, memberOptions } from './members/find-member.ts';
import { CommandFailure } from './shared/failure.ts';
import { readInput } from './shared/input.ts';
import { subcommand } from './shared/subcommand.ts';

export const call = subcommand({
  operands: 'METHOD [JSON]',
  description:
    'Calls a method of the API (docs/api.md) with the parameters in JSON, and prints its result as JSON.\n' +
    'With - in place of JSON, the parameters come from standard input.',
  examples: ['raftpad call tags.list', `raftpad call tags.notes '{"tag":"travel"}'`],
  options: memberOptions,
  async run({ operands: [method = '', json = '{}'], options, terminal }) {
    const params = parsed(json === '-' ? await readInput() : json);
    const { member } = await findMember(options);
    terminal.json(await member.request(method, params));
    return 'done';
  },
});

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    throw new CommandFailure('usage', `The parameters are not JSON. ${(error as SyntaxError).message}`);
  }
}
