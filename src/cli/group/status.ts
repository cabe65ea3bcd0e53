/** `raftpad status` and `raftpad invite`. */
import { setTimeout } from 'node:timers/promises';
import type { MemberLine, MemberStatus } from '../../api/contract.ts';
import { problemsOf, describeMembership, warningsOf } from '../../api/cluster/condition.ts';
import { findMember, memberOptions, type FoundMember } from '../members/find-member.ts';
import { subcommand } from '../shared/subcommand.ts';
import { describeLaptop } from './find-laptop.ts';

/** How long to wait for a leader, so that an ordinary election does not raise an alarm. */
const electionGraceMs = 3_000;
const pollMs = 100;

export const status = subcommand({
  operands: '',
  description: "Shows the member's group, which laptops are online, any problems, and the Raft term and commit index.",
  examples: ['raftpad status', 'raftpad status --check > /dev/null || echo "Raftpad needs help"'],
  options: {
    check: { help: 'exit with 2 if the member is unhealthy' },
    ...memberOptions,
  },
  async run({ options, terminal }) {
    const found = await findMember(options);
    const current = options.check ? await afterElection(found) : found.status;
    const problems = problemsOf(current);
    terminal.result({ ...current, problems, warnings: warningsOf(current) }, linesOf(current));
    return options.check && problems.length > 0 ? 'unhealthy' : 'done';
  },
});

export const invite = subcommand({
  operands: '',
  description: 'Prints a single-use invite link that is valid for one hour.',
  examples: ['raftpad invite'],
  options: memberOptions,
  async run({ options, terminal }) {
    const { member } = await findMember(options);
    const created = await member.call('createInvite', {});
    terminal.result(created, [created.link]);
    const until = new Date(created.expiresAtMs).toLocaleString();
    terminal.remark(`This link admits one laptop and is valid until ${until}. Treat it like a password.`);
    return 'done';
  },
});

async function afterElection({ member, status: first }: FoundMember): Promise<MemberStatus> {
  const isElecting = ({ cluster }: MemberStatus): boolean => cluster?.leader === null && cluster.lostMajority === null;
  let current = first;
  for (let waitedMs = 0; isElecting(current) && waitedMs < electionGraceMs; waitedMs += pollMs) {
    await setTimeout(pollMs);
    current = await member.status();
  }
  return current;
}

function linesOf(current: MemberStatus): string[] {
  const { self, cluster } = current;
  const members = cluster?.members ?? [];
  // The first line already says so if the member is not in a group.
  const problems = problemsOf(current).filter(({ kind }) => kind !== 'not-a-member');
  return [
    `${self.name} (${self.fingerprint}) ${describeMembership(current)}.`,
    ...(cluster?.writable === false ? ['Changes wait until a majority of the laptops can store them.'] : []),
    ...members.map((line) => `  ${describeLaptop(line, members)}: ${stateOf(line, members)}`),
    ...problems.map(({ text }) => text),
    ...warningsOf(current),
    ...(cluster?.namesakes?.some(({ state }) => state === 'unanswered') === true
      ? ['Another laptop has your name. To say whether it is yours, see “raftpad mine”.']
      : []),
    ...(cluster === null ? [] : [`Raft term ${cluster.term}, commit index ${cluster.commitIndex}.`]),
  ];
}

function stateOf({ connected, role, through }: MemberLine, members: readonly MemberLine[]): string {
  if (!connected) return 'away';
  const relay = members.find(({ member }) => member === through);
  return relay === undefined ? `here, ${role}` : `here, ${role}, through ${relay.name}`;
}
