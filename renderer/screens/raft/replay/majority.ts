import type { TracedGroup } from '../../../../src/api/cluster/trace.ts';

/** During a joint configuration, returns both the old and the new voters. */
export const votersIn = ({ voters, votersOutgoing }: TracedGroup): string[] => [
  ...new Set([...voters, ...votersOutgoing]),
];

export function isMajority(members: readonly string[], group: TracedGroup): boolean {
  return [group.voters, group.votersOutgoing].every(
    (voters) => voters.length === 0 || 2 * voters.filter((voter) => members.includes(voter)).length > voters.length,
  );
}
