import {
  tracedEntries,
  type TracedEvent,
  type TracedGroup,
  type TracedState,
  type TraceLine,
} from '../../../../src/api/cluster/trace.ts';
import { transientDisconnects } from './transient-disconnects.ts';

/** The window adds `unwatched` when it stops watching. Until the next `state`, only roles and votes are known. */
export type RecordedLine = TraceLine | (Omit<TraceLine, 'event'> & { readonly event: { readonly type: 'unwatched' } });

/** The cluster at one moment, as far as the events show it. */
export interface ClusterState {
  /** The first member is the laptop that recorded the events. */
  readonly members: readonly ReplayedMember[];
  readonly group: TracedGroup;
  /** The `lost` lines after which the member kept its role. This can only be inferred from later lines. */
  readonly survived: ReadonlySet<RecordedLine>;
}

/** The term is 0 while the role is unknown. */
export interface ReplayedMember extends Omit<TracedState, keyof TracedGroup> {
  readonly id: string;
  /**
   * - `assumed`: no events yet. A restart deletes them, so only the member's followers reveal that it was the leader.
   * - `past`: the role is known, but not the log, because nobody was watching.
   * - `lost`: the member is unreachable.
   * - `cut-off`: the member was unreachable, and reported its role later.
   */
  readonly contact: 'assumed' | 'past' | 'watched' | 'lost' | 'cut-off';
  /** Whether we have been watching ever since the member was lost. Only then does its next `state` mark its return. */
  readonly isAwaited: boolean;
  /** The members that granted this member's latest pre-vote request. A member may grant several pre-votes. */
  readonly preVoters: readonly string[];
}

const emptyLog = { commitIndex: 0, lastIndex: 0, durableIndex: 0, snapshotIndex: 0, log: [] };
const unknownRole = { role: 'follower', term: 0, leader: null } as const;

/** Returns the state before all lines. A member whose role never changed had the role of its first `state`. */
export function initialState(ids: readonly string[], lines: readonly RecordedLine[]): ClusterState {
  const members = ids.map((id): ReplayedMember => {
    const first = lines.find(({ member, event }) => member === id && 'role' in event)?.event;
    const { role, term, leader } = first?.type === 'state' ? first : unknownRole;
    const votes = { votedFor: null, preVoters: [] };
    return { id, contact: 'assumed', isAwaited: false, role, term, leader, ...votes, ...emptyLog };
  });
  const first = lines.find(({ event }) => 'voters' in event)?.event;
  return {
    members,
    group: first !== undefined && 'voters' in first ? first : { voters: ids, votersOutgoing: [], learners: [] },
    survived: transientDisconnects(lines),
  };
}

/** Returns the same object if the line changes nothing. */
export function stateAfter(state: ClusterState, line: RecordedLine): ClusterState {
  const { member: id, event } = line;
  if (event.type === 'unwatched') return { ...state, members: state.members.map(unwatched) };
  const before = memberIn(state, id);
  if (before === undefined) return state;
  const after: ReplayedMember = state.survived.has(line)
    ? { ...before, contact: 'cut-off', isAwaited: true }
    : memberAfter(before, event);
  if (event.type === 'vote' && event.granted && event.isPreVote) return withPreVote(state, id, event);
  // Only take the configuration from the leader or this laptop, because other followers may be far behind.
  const group = 'voters' in event && (after.role === 'leader' || before === state.members[0]) ? event : state.group;
  if (after === before && group === state.group) return state;
  const members = state.members.map((member) => (member === before ? after : otherAfter(member, event)));
  return { ...state, group, members };
}

function withPreVote(state: ClusterState, voter: string, vote: { candidate: string; term: number }): ClusterState {
  const asker = memberIn(state, vote.candidate);
  if (asker?.role !== 'pre-candidate' || vote.term !== asker.term + 1 || asker.preVoters.includes(voter)) return state;
  const granted = { ...asker, preVoters: [...asker.preVoters, voter] };
  return { ...state, members: state.members.map((member) => (member === asker ? granted : member)) };
}

export const isUnreachable = ({ contact }: ReplayedMember): boolean => contact === 'lost' || contact === 'cut-off';

export function memberIn({ members }: ClusterState, id: string): ReplayedMember | undefined {
  return members.find((member) => member.id === id);
}

function memberAfter(member: ReplayedMember, event: TracedEvent): ReplayedMember {
  switch (event.type) {
    case 'state':
      return { ...member, ...event, contact: 'watched', isAwaited: false };
    case 'lost':
      return { ...lost(member), isAwaited: true };
    case 'role': {
      const { role, term, leader } = event;
      const votedFor = role === 'candidate' ? member.id : term === member.term ? member.votedFor : null;
      const contact = member.isAwaited ? 'cut-off' : member.contact === 'watched' ? 'watched' : 'past';
      return {
        ...member,
        role,
        term,
        leader,
        votedFor,
        preVoters: [],
        contact,
      };
    }
    case 'vote':
      return event.granted && !event.isPreVote ? { ...member, votedFor: event.candidate } : member;
    case 'appended':
      return { ...member, lastIndex: event.to, log: [...member.log.slice(1 - tracedEntries), event] };
    case 'truncated': {
      const lastIndex = Math.max(0, event.from - 1);
      const log = member.log
        .filter(({ from }) => from <= lastIndex)
        .map((run) => ({ ...run, to: Math.min(run.to, lastIndex) }));
      return { ...member, lastIndex, durableIndex: Math.min(member.durableIndex, lastIndex), log };
    }
    case 'stored':
      return { ...member, durableIndex: Math.min(event.index, member.lastIndex) };
    case 'committed':
      return { ...member, commitIndex: event.index };
    case 'snapshot-taken':
    case 'snapshot-installed':
      return { ...member, snapshotIndex: event.index };
    case 'heartbeat':
    case 'sent':
    case 'received':
    case 'group':
    case 'transfer':
    case 'snapshot-sent':
    case 'stepped-down':
      return member;
  }
}

/** Infers the role of a member without events from another member's event. */
function otherAfter(member: ReplayedMember, event: TracedEvent): ReplayedMember {
  if (event.type !== 'role' || event.term <= member.term) return member;
  // The leader may have crashed while this laptop was cut off.
  if (member.contact === 'cut-off') return member.role === 'leader' && event.role === 'leader' ? lost(member) : member;
  if (member.contact !== 'assumed') return member;
  if (event.leader === member.id) return { ...member, role: 'leader', term: event.term, leader: member.id };
  return member.role === 'leader' ? { ...member, ...unknownRole } : member;
}

function unwatched(member: ReplayedMember): ReplayedMember {
  return { ...member, ...emptyLog, contact: member.contact === 'watched' ? 'past' : member.contact, isAwaited: false };
}

const lost = (member: ReplayedMember): ReplayedMember => ({
  ...member,
  contact: 'lost',
  role: 'follower',
  leader: null,
});
