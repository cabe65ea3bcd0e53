import { leaderIn, type GroupView, type MemberView } from '../../../src/simulation/lab/view/view.ts';

/** A count out of one configuration's voters. */
export interface VoterCount {
  readonly count: number;
  readonly voters: number;
}

/** A count towards a majority. During a joint configuration, `old` needs a majority too. */
export type Tally = { readonly share: VoterCount; readonly old: VoterCount | null } & (
  | { readonly type: 'votes' | 'pre-votes'; readonly candidate: number | null }
  | { readonly type: 'stored' | 'committed'; readonly index: number }
);

export const isCampaigning = ({ role, power }: MemberView): boolean =>
  power !== 'off' && (role === 'candidate' || role === 'pre-candidate');

/** A new leader keeps its votes until a follower confirms an entry. */
const showsVotes = ({ role, votes }: MemberView): boolean =>
  role === 'candidate' || (role === 'leader' && votes.length > 0);

/**
 * Counts the votes in the latest election, or else the voters with the leader's last entry. Null if the logs are
 * unknown.
 */
export function tallyOf(members: readonly MemberView[]): Tally | null {
  const leader = members[leaderIn({ members }) ?? -1];
  const [campaigner] = members
    .filter(isCampaigning)
    .filter(({ role, term }) => leader === undefined || (role === 'candidate' && term > leader.term))
    .sort((a, b) => rank(b) - rank(a) || b.term - a.term || b.votes.length - a.votes.length);
  const candidate = campaigner ?? (leader !== undefined && showsVotes(leader) ? leader : undefined);
  if (candidate !== undefined) {
    const type = candidate.role === 'pre-candidate' ? 'pre-votes' : 'votes';
    const shares = sharesOf(candidate.group, (voter) => candidate.votes.includes(voter));
    return { type, candidate: members.indexOf(candidate), ...shares };
  }
  if (leader === undefined) {
    const newest = members.reduce((a, b) => (b.lastIndex > a.lastIndex ? b : a));
    return { type: 'votes', candidate: null, ...sharesOf(newest.group, () => false) };
  }
  const index = leader.lastIndex;
  if (index === 0) return null;
  const shares = sharesOf(leader.group, (voter) => hasStored(members[voter], index, leader.log.at(-1)?.term));
  return { type: leader.commitIndex >= index ? 'committed' : 'stored', index, ...shares };
}

const rank = ({ role }: MemberView): number => (role === 'candidate' ? 1 : 0);

function sharesOf({ voters, votersOutgoing }: GroupView, counts: (voter: number) => boolean) {
  const shareOf = (group: readonly number[]): VoterCount => ({
    count: group.filter(counts).length,
    voters: group.length,
  });
  return { share: shareOf(voters), old: votersOutgoing.length === 0 ? null : shareOf(votersOutgoing) };
}

/** `term` is undefined if the leader has the entry only in its snapshot. */
function hasStored(member: MemberView | undefined, index: number, term: number | undefined): boolean {
  if (member === undefined || member.durableIndex < index) return false;
  if (member.snapshotIndex >= index) return true;
  return term === undefined
    ? member.commitIndex >= index
    : member.log.some((e) => e.index === index && e.term === term);
}

/** A member's reply to a candidate in its term. */
interface Ballot {
  readonly candidate: number;
  readonly isGranted: boolean;
}

/** Returns null unless an election in the member's term is open, or has just been won. */
export function ballotOf(
  { votedFor, refused = null, term }: MemberView,
  members: readonly MemberView[],
): Ballot | null {
  const candidate = votedFor ?? refused;
  const isOpen = members.some((other) => other.term === term && showsVotes(other));
  return isOpen && candidate !== null ? { candidate, isGranted: votedFor !== null } : null;
}
