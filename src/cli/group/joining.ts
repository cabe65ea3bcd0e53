/** `raftpad join` and `raftpad rejoin`, which add a running member to a group. */
import { setTimeout } from 'node:timers/promises';
import type { MemberStatus, RecoveredElsewhere, RepairStep } from '../../api/contract.ts';
import { problemsOf, describeMembership, warningsOf } from '../../api/cluster/condition.ts';
import { findMember, memberOptions } from '../members/find-member.ts';
import type { RunningMember } from '../members/running-member.ts';
import { CommandFailure } from '../shared/failure.ts';
import { subcommand, yesOption } from '../shared/subcommand.ts';
import type { Terminal } from '../shared/terminal.ts';

/** How long the CLI waits for offline laptops. The member keeps trying afterwards. */
const patienceMs = 60_000;
const pollMs = 200;

const rejoinConsequence =
  'This member will rejoin the group and merge its changes. Text that cannot be merged is kept as recovered text.';

export const join = subcommand({
  operands: 'LINK',
  description: 'Joins the running member to a group using an invite link. Also works after a removal or a recovery.',
  examples: ["raftpad join 'raftpad://join/…'"],
  options: { ...yesOption, ...memberOptions },
  async run({ operands: [link = ''], options, terminal }) {
    const { member } = await findMember(options);
    const { standing, clusterName, rejoins = false } = await member.call('readInvite', { link });
    if (standing === 'other') {
      const advice = 'Run “raftpad call leave” first, or start another member with its own --data-dir.';
      throw new CommandFailure('refused', `This member is in another group, not “${clusterName}”. ${advice}`);
    }
    if (rejoins) await terminal.confirm(rejoinConsequence, options.yes);
    terminal.progress(`Joining “${clusterName}”…`);
    if (rejoins || standing === 'none') await member.call('joinByInvite', { link });
    else terminal.remark('The link was not used, because this member is already in that group.');
    printMembership(await untilMember(member, terminal), terminal);
    return 'done';
  },
});

export const rejoin = subcommand({
  operands: '[EPOCH]',
  description:
    'Rejoins a group that has continued without this member. No invite is needed.\n' +
    'If the group was recovered on several laptops, EPOCH selects which one to join.',
  examples: ['raftpad rejoin'],
  options: { ...yesOption, ...memberOptions },
  async run({ operands: [chosen], options, terminal }) {
    const { member, status } = await findMember(options);
    const { epoch, by } = chooseEpoch(status, chosen);
    await terminal.confirm(`The group continued with ${by}. ${rejoinConsequence}`, options.yes);
    await member.call('rejoin', { epoch });
    printMembership(await untilMember(member, terminal), terminal);
    return 'done';
  },
});

function chooseEpoch(status: MemberStatus, chosen: string | undefined): RecoveredElsewhere {
  const step = stepOf(status);
  const all = step?.type === 'recovered' ? step.elsewhere : (status.cluster?.elsewhere ?? []);
  if (all.length === 0) {
    const message = `No nearby laptop has continued without this member, which ${describeMembership(status)}.`;
    throw new CommandFailure('refused', message);
  }
  const [first, ...others] = all.filter(({ epoch }) => chosen === undefined || String(epoch) === chosen);
  if (first !== undefined && others.length === 0) return first;
  const lines = all.map(({ epoch, by }) => `  raftpad rejoin ${epoch}   (with ${by})`);
  const reason = first === undefined ? 'notFound' : 'ambiguous';
  throw new CommandFailure(reason, ['Choose one of these:', ...lines].join('\n'), { candidates: all });
}

/** Waits until the member has joined. Time spent catching up or awaiting approval is not limited. Throws CommandFailure. */
async function untilMember(member: RunningMember, terminal: Terminal): Promise<MemberStatus> {
  let waitedMs = 0;
  let shown = '';
  for (;;) {
    const status = await member.status();
    if (status.phase.type === 'member') return status;
    const step = stepOf(status)?.type;
    const awaitsDecision = status.cluster?.proposedRemovals !== undefined;
    const sentence = awaitsDecision ? warningsOf(status).join(' ') : `This member ${describeMembership(status)}.`;
    if (step === undefined || ['refused', 'unanswered', 'recovered'].includes(step))
      throw new CommandFailure('refused', sentence);
    if (step !== 'approval' && step !== 'catching-up') waitedMs += pollMs;
    if (waitedMs > patienceMs)
      throw new CommandFailure('unconfirmed', `${sentence} It will keep trying in the background.`);
    // Progress is only shown on a terminal, but the approval code must always be printed.
    if (step !== 'approval' && !awaitsDecision) terminal.progress(sentence);
    else if (sentence !== shown) terminal.remark(sentence);
    shown = sentence;
    await setTimeout(pollMs);
  }
}

const stepOf = ({ phase }: MemberStatus): RepairStep | null => ('step' in phase ? phase.step : null);

/** Prints the outcome of a membership change, or the full status with `--json`. */
export function printMembership(status: MemberStatus, terminal: Terminal): void {
  // Don't report a missing majority: right after a membership change, the leader is often not known yet.
  const problems = problemsOf(status).filter(({ kind }) => kind !== 'no-majority');
  terminal.result(status, [
    `${status.self.name} ${describeMembership(status)}.`,
    ...problems.map(({ text }) => text),
    ...warningsOf(status),
  ]);
}
