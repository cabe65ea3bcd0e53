import type { ClusterStatus, LogLine } from '../../../../src/api/contract.ts';
import type { TracedRole } from '../../../../src/api/cluster/trace.ts';
import type { ClusterState } from '../replay/cluster-state.ts';
import { entriesOf, type EntryPosition } from '../replay/live-view.ts';
import { votersIn } from '../replay/majority.ts';

/** This laptop's Raft state at one moment. A part is null if the trace does not have it. */
export interface PanelState<Entry extends EntryPosition = LogLine> {
  readonly role: TracedRole | ClusterStatus['role'] | null;
  readonly term: number | null;
  readonly leader: string | null;
  readonly commitIndex: number | null;
  /** The end of the log. */
  readonly newestFirst: readonly Entry[];
}

export type TracedPanelState = PanelState<EntryPosition>;

/** How far a leader has got with an entry. */
export interface LeaderProgress extends EntryPosition {
  readonly leader: string;
  readonly commitIndex: number;
}

/**
 * How much later than the leader's window the others show each moment. Windows are not drawn at exactly the same time,
 * and without this margin a follower could appear to know of a commit first.
 */
export const followerDelayMs = 300;

const unknown: TracedPanelState = { role: null, term: null, leader: null, commitIndex: null, newestFirst: [] };

/** Returns the state of the laptop that is watching. */
export function ownState({ members: [self], group }: ClusterState): TracedPanelState {
  if (self === undefined || (self.contact !== 'watched' && self.contact !== 'past')) return unknown;
  const { id, term, leader, commitIndex } = self;
  const nonVoterRole = group.learners.includes(id) ? 'learner' : 'catching-up';
  const role = self.role === 'follower' && !votersIn(group).includes(id) ? nonVoterRole : self.role;
  if (self.contact === 'past') return { ...unknown, role, term, leader };
  const newestFirst = entriesOf(self).map((entry) => ({ index: entry.index, term: entry.term }));
  return { role, term, leader, commitIndex, newestFirst: newestFirst.reverse() };
}

/**
 * Returns this laptop's state as far as it keeps up with the leader's progress: it is never ahead of the leader, and
 * never has more than it really had in `later`.
 */
export function stateUpTo(later: ClusterState, { index, term, leader, commitIndex }: LeaderProgress): TracedPanelState {
  const own = ownState(later);
  const followerRole = own.role === 'learner' || own.role === 'catching-up' ? own.role : 'follower';
  const role = later.members[0]?.id === leader ? 'leader' : followerRole;
  const newestFirst = own.newestFirst.filter((entry) => entry.index <= index);
  return {
    ...own,
    ...(newestFirst[0]?.term === term && { role, term, leader }),
    commitIndex: own.commitIndex === null ? null : Math.min(own.commitIndex, commitIndex, index),
    newestFirst,
  };
}

export function isSameState(a: TracedPanelState, b: TracedPanelState): boolean {
  const summary = ({ role, term, leader, commitIndex, newestFirst: [last] }: TracedPanelState): string =>
    // The member's status calls a pre-candidate a candidate.
    [role === 'pre-candidate' ? 'candidate' : role, term, leader, commitIndex, last?.index, last?.term].join();
  return summary(a) === summary(b);
}
