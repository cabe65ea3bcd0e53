import { findMember, memberOptions } from './members/find-member.ts';
import { CommandFailure } from './shared/failure.ts';
import { inputOptions, isTextGiven, readInput, type InputOptions } from './shared/input.ts';
import { subcommand } from './shared/subcommand.ts';

export const call = subcommand({
  operands: 'METHOD [JSON]',
  description:
    'Calls an API method (see docs/api.md) with JSON parameters and prints the result as JSON.\n' +
    'Use - in place of JSON to read the parameters from standard input.',
  examples: ['raftpad call tags.list', `raftpad call tags.notes '{"tag":"travel"}'`],
  options: { ...inputOptions, ...memberOptions },
  async run({ operands: [method = '', ...words], options, terminal }) {
    const params = parsed(await jsonOf(words, options));
    const { member } = await findMember(options);
    terminal.json(await member.request(method, params));
    return 'done';
  },
});

async function jsonOf(words: readonly string[], input: InputOptions): Promise<string> {
  if (isTextGiven(words, input.file)) return words.join(' ');
  return words.length === 0 && input.file === undefined ? '{}' : await readInput(input);
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    const advice = json.includes('"')
      ? ''
      : '\nIf your shell removes the quotes, as Windows PowerShell does, use --file.';
    throw new CommandFailure('usage', `The parameters are not JSON. ${(error as SyntaxError).message}${advice}`);
  }
}
