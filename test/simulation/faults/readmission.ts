import { isForgotten, isMemberMissing, rejoinAsLearner } from '../../../src/simulation/faults/membership-changes.ts';
import { isQuorum } from '../../../src/simulation/invariants/quorums.ts';
import { partitionFor } from './network-faults.ts';
import type { Action } from '../../../src/simulation/faults/actions.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';

const patienceMs = 1000;

/**
 * Removes several voters, wipes them and adds them again. Each is cut off from the rest when it has only the start of the
 * log, which still lists it as a voter. Together they may be a quorum of that old configuration, but must not elect a leader.
 */
export function readmit(cluster: SimulatedCluster, action: Extract<Action, { type: 'readmit' }>): void {
  const leader = cluster.leader();
  const voters = leader?.status?.configuration.voters ?? [];
  if (leader === null || voters.length <= action.count || isMemberMissing(cluster)) return;
  const ids = voters.filter((_, place) => (place + action.first) % voters.length < action.count);
  const group = ids.map((id) => cluster.member(id));
  leader.changeMembership(ids.map((member) => ({ type: 'remove', member })));
  const isRemoved = (): boolean => isForgotten(cluster, ...ids) && !group.some(({ isGone }) => isGone);
  when(cluster, isRemoved, () => {
    cluster.coverage.count('groups of wiped members readmitted');
    rejoinAsLearner(cluster, ...group);
    cutOffWhileBehind(cluster, group, action.durationMs);
  });
}

function cutOffWhileBehind(cluster: SimulatedCluster, group: readonly SimulatedMember[], durationMs: number): void {
  const cutOff = new Set<SimulatedMember>();
  const isOldQuorum = ({ status }: SimulatedMember): boolean =>
    status !== null && isQuorum(status.configuration, (id) => cutOff.has(cluster.member(id)));
  for (const member of group) {
    const isLinkToRest = (from: SimulatedMember, to: SimulatedMember): boolean =>
      (from === member && !group.includes(to)) || (to === member && !group.includes(from));
    when(
      cluster,
      () => hasPartOfLog(member),
      () => {
        partitionFor(cluster, durationMs, false, isLinkToRest);
        cutOff.add(member);
        if (cutOff.size === group.length && group.every(hasPartOfLog) && group.some(isOldQuorum))
          cluster.coverage.count('readmitted members cut off as an old quorum');
      },
    );
  }
}

function hasPartOfLog({ status, joinedAt }: SimulatedMember): boolean {
  return status !== null && status.lastIndex > 0 && status.lastIndex < (joinedAt?.index ?? 0);
}

/** Checks every millisecond, because the next message may end the condition. Gives up after a while. */
function when(cluster: SimulatedCluster, holds: () => boolean, act: () => void, waitedMs = 0): void {
  if (holds()) act();
  else if (waitedMs < patienceMs) cluster.scheduleFault(1, () => when(cluster, holds, act, waitedMs + 1));
}
