import { tracedEntries, type TracedGroup } from '../../../../src/api/cluster/trace.ts';
import type { EntryView, GroupView, LabView, MemberView } from '../../../../src/simulation/lab/view/view.ts';
import { isUnreachable, type ClusterState, type ReplayedMember } from './cluster-state.ts';

/** The group's members at one moment, in the form that the lab's components use. `ids` are in ring order. */
export type LiveMembers = Pick<LabView, 'members' | 'links'> & { readonly ids: readonly string[] };

export type EntryPosition = Pick<EntryView, 'index' | 'term'>;
type EntryWords = (entry: EntryPosition) => Pick<EntryView, 'text' | 'label'>;

const noWords: EntryWords = () => ({ text: '' });

/** A shared constant, so that the ring does not redraw its links. */
const noLinks: LiveMembers['links'] = [];

export function liveMembers(state: ClusterState, wordsOf = noWords): LiveMembers {
  const { voters, votersOutgoing, learners } = state.group;
  const inGroup = new Set([...voters, ...votersOutgoing, ...learners]);
  const shown = state.members.filter(({ id }, position) => position === 0 || inGroup.has(id));
  const ids = shown.map(({ id }) => id);
  const numberOf = (id: string | null): number | null => (id !== null && ids.includes(id) ? ids.indexOf(id) : null);
  const group = groupView(state.group, (id) => ids.indexOf(id));
  const members = shown.map((member): MemberView => ({
    ...member,
    power: member.contact === 'lost' ? 'off' : 'on',
    disk: 'normal',
    leader: numberOf(member.leader),
    votedFor: numberOf(member.votedFor),
    votes: shown.flatMap((voter, number) => (supports(voter, member) ? [number] : [])),
    electionTimer: null,
    log: entriesOf(member, wordsOf),
    group,
  }));
  const links = shown.flatMap((member, other) =>
    isUnreachable(member)
      ? ([
          { from: 0, to: other, fault: 'cut' },
          { from: other, to: 0, fault: 'cut' },
        ] as const)
      : [],
  );
  return { ids, members, links: links.length === 0 ? noLinks : links };
}

export function groupView(
  { voters, votersOutgoing, learners }: TracedGroup,
  numberOf: (id: string) => number,
): GroupView {
  return {
    voters: voters.map(numberOf),
    votersOutgoing: votersOutgoing.map(numberOf),
    learners: learners.map(numberOf),
  };
}

function supports(voter: ReplayedMember, { id, role, term, preVoters }: ReplayedMember): boolean {
  if (role === 'pre-candidate') return voter.id === id || preVoters.includes(voter.id);
  return role === 'candidate' && voter.votedFor === id && voter.term === term;
}

/** Counts back from the last index, because a malicious member could report overlapping or unbounded ranges. */
export function entriesOf({ log, lastIndex }: ReplayedMember, wordsOf = noWords): EntryView[] {
  const entries: EntryView[] = [];
  let index = lastIndex;
  for (const { from, to, term, kind } of [...log].reverse()) {
    for (; from <= index && index <= to && entries.length < tracedEntries; index -= 1) {
      entries.push({ index, term, kind, ...wordsOf({ index, term }) });
    }
  }
  return entries.reverse();
}
