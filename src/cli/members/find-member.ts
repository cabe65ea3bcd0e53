import path from 'node:path';
import type { ClusterStatus, MemberStatus } from '../../api/contract.ts';
import { CommandFailure } from '../shared/failure.ts';
import { isSameName } from '../shared/names.ts';
import type { OptionTable, OptionValues } from '../shared/subcommand.ts';
import type { Terminal } from '../shared/terminal.ts';
import { problemsOf, describeMembership } from '../../api/cluster/condition.ts';
import { directoryFromEnvironment, candidateDataDirectories } from './data-directories.ts';
import { RunningMember } from './running-member.ts';

/** Options shared by all subcommands that talk to a member. */
export const memberOptions = {
  group: { value: 'NAME', help: 'use the running member of the group with this name or ID' },
  'data-dir': { value: 'DIR', help: 'use the member running in this folder (default: RAFTPAD_DATA_DIR)' },
} as const satisfies OptionTable;

export type MemberChoice = OptionValues<typeof memberOptions>;

export interface FoundMember {
  readonly member: RunningMember;
  /** The member's status when it was found. */
  readonly status: MemberStatus;
}

/**
 * Connects to the one running member that fits the options.
 *
 * @throws CommandFailure if there is none, or if there are several
 */
export async function findMember({ group, 'data-dir': folder }: MemberChoice): Promise<FoundMember> {
  if (folder === '') throw new CommandFailure('usage', '--data-dir is empty.');
  const named = folder !== undefined ? path.resolve(folder) : group === undefined ? directoryFromEnvironment() : null;
  const running = await runningIn(named === null ? candidateDataDirectories() : [named]);
  if (running.length === 0) throw noMemberFailure(named);

  const [first, ...others] = group === undefined ? running : running.filter(({ status }) => isInGroup(status, group));
  if (first === undefined)
    throw withCandidates(
      'unavailable',
      `No running member is in the group “${group ?? ''}”. Running members:`,
      running,
    );
  if (others.length === 0) return first;
  const advice = group === undefined ? '--group NAME or --data-dir DIR' : '--data-dir DIR';
  throw withCandidates('ambiguous', `Several members are running. Choose one with ${advice}:`, [first, ...others]);
}

async function runningIn(folders: readonly string[]): Promise<FoundMember[]> {
  const connected = await Promise.all(folders.map((folder) => RunningMember.connect(folder)));
  const members = connected.filter((member) => member !== null);
  const found = await Promise.all(members.map(async (member) => ({ member, status: await member.status() })));
  // Deduplicate, because symbolic links can make one member reachable under two paths.
  return [...new Map(found.map((each) => [each.status.self.dataDirectory, each])).values()];
}

/** Returns the status of the member's group. If it is not in one, throws a CommandFailure that explains why. */
export function requireGroup(status: MemberStatus): ClusterStatus {
  if (status.phase.type === 'member' && status.cluster !== null) return status.cluster;
  throw new CommandFailure('unavailable', `This member ${describeMembership(status)}.`);
}

/** Writes succeed even without the other laptops, so warn the user if they will not be replicated. */
export function warnOfProblems(status: MemberStatus, terminal: Terminal): void {
  for (const { text } of problemsOf(status)) terminal.remark(`raftpad: warning: ${text}`);
}

/** A member that was removed or is repairing its files still knows its group's name. */
export function groupNameOf({ cluster, phase }: MemberStatus): string | null {
  return cluster?.name ?? ('clusterName' in phase ? phase.clusterName : null);
}

function isInGroup(status: MemberStatus, group: string): boolean {
  const name = groupNameOf(status);
  return status.cluster?.id === group || (name !== null && isSameName(name, group));
}

function noMemberFailure(folder: string | null): CommandFailure {
  const message =
    folder === null
      ? 'No member is running under this account. Open the app, run “raftpad member”, or specify a folder with --data-dir. For a service, use sudo.'
      : `No member is running in ${folder} under this account. Start one with “raftpad member”, or specify its folder with --data-dir.`;
  return new CommandFailure('unavailable', message);
}

function withCandidates(
  reason: 'unavailable' | 'ambiguous',
  text: string,
  found: readonly FoundMember[],
): CommandFailure {
  const candidates = found.map(({ member, status }) => ({
    group: groupNameOf(status),
    name: status.self.name,
    dataDirectory: member.dataDirectory,
  }));
  const lines = candidates.map(
    ({ group, name, dataDirectory }) => `  ${group === null ? 'no group' : `“${group}”`}: ${name}, in ${dataDirectory}`,
  );
  return new CommandFailure(reason, [text, ...lines].join('\n'), { candidates });
}
