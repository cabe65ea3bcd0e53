/**
 * The entry point of `member.cjs`. Besides running a member, the bundle accepts two CLI subcommands, as in
 * `npm run member -- status`. They are combined here so that the member itself does not depend on the CLI.
 */
import { invite, status } from '../src/cli/group/status.ts';
import { runMemberCommand } from '../src/member/main.ts';

async function main(args: string[]): Promise<void> {
  const [first, ...rest] = args;
  if (first === 'invite' || first === 'status') process.exitCode = await { invite, status }[first](first, rest);
  else await runMemberCommand(args);
}

void main(process.argv.slice(2));
