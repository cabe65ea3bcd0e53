import type { ClusterStatus, MemberLine } from '../../src/api/contract.ts';

type Voter = Pick<MemberLine, 'vote' | 'self' | 'connected'>;

/** Returns the only voter of a cluster with several members, or null. Its commits exist on one disk only. */
export function soleVoter<Line extends Voter>(members: readonly Line[]): Line | null {
  const [voter, ...otherVoters] = members.filter((each) => each.vote);
  return voter === undefined || otherVoters.length > 0 || members.length === 1 ? null : voter;
}

/** Returns how many reachable voters can fail without losing the majority. Negative if it is already lost. */
export function spareVoters(members: readonly Voter[]): number {
  const voters = members.filter((each) => each.vote);
  const majority = Math.floor(voters.length / 2) + 1;
  return voters.filter((each) => each.self || each.connected).length - majority;
}

/** Why writes currently cannot reach a majority. */
export type WriteBlocker = 'no-leader' | 'leader-unreachable' | 'no-room';

/** Returns null if the cluster is writable. */
export function writeBlockerOf(cluster: {
  readonly writable: boolean;
  readonly leader: string | null;
  readonly members: readonly Pick<MemberLine, 'member' | 'self' | 'connected'>[];
}): WriteBlocker | null {
  const { writable, leader, members } = cluster;
  if (writable) return null;
  if (leader === null) return 'no-leader';
  const isReached = members.some(({ member, self, connected }) => member === leader && (self || connected));
  return isReached ? 'no-room' : 'leader-unreachable';
}

/** Whether leadership can be transferred to this member right now. */
export function mayLead({ member, vote, connected }: MemberLine, cluster: ClusterStatus): boolean {
  return vote && connected && cluster.writable && member !== cluster.leader && !isLocalObserver(cluster);
}

/** Whether this laptop is an observer: a non-voting guest with no say in membership. */
export function isLocalObserver({ members }: Pick<ClusterStatus, 'members'>): boolean {
  return members.some(({ self, observer }) => self && observer);
}
