import { isQuorumOf, votersIn } from './view.ts';
import type { GroupView, LabEvent, MemberView, StepDownReason } from './view.ts';

type WithoutTime<Of> = Of extends unknown ? Omit<Of, 'atMs'> : never;
export type NarratedEvent = WithoutTime<LabEvent>;

export interface NarratedMember extends Pick<MemberView, 'role' | 'term' | 'votedFor' | 'group'> {
  /** Whether the member's state may have changed without our seeing it. */
  readonly isUnknown?: boolean;
}

/** An event reported by a member's core. `text` is empty if unknown. */
export type CoreEvent = Readonly<
  /** `votes`: the number that a new leader has counted, if that is known. */
  | { type: 'role'; role: MemberView['role']; term: number; leader: number | null; votes?: number }
  | { type: 'vote'; term: number; candidate: number; granted: boolean; isPreVote: boolean }
  | { type: 'stepped-down'; reason: Exclude<StepDownReason, 'newer-term'> }
  /** Only for commands. `stored`: the number of voters that have the entry on disk, as far as the leader knows. */
  | { type: 'appended'; index: number; text: string }
  | { type: 'committed'; index: number; text: string; stored?: number }
  | { type: 'truncated'; from: number; texts: readonly string[] }
  | { type: 'group'; group: GroupView }
  | { type: 'transfer' | 'transfer-aborted'; to: number }
  | { type: 'snapshot-sent'; to: number; index: number }
  | { type: 'snapshot-taken' | 'snapshot-installed'; index: number }
>;

/** Selects the events worth narrating, in both the practice lab and the live view. */
export class Narrator {
  /** Who voted for whom, in each term that could still elect a leader. */
  readonly #elections = new Map<number, Map<number, number>>();

  /** `members` is the state before the event. */
  tell(member: number, happening: CoreEvent, members: readonly NarratedMember[]): NarratedEvent[] {
    const before = members[member];
    if (before === undefined) return [];
    const told = toldOf(member, happening, before);
    // Once an election is decided, a candidate giving up is not worth mentioning.
    const isNews = told !== null && (told.type !== 'not-elected' || this.#elections.has(told.term));
    return [...(isNews ? [told] : []), ...this.#splitVotes(member, happening, members)];
  }

  /** A vote is split only once no member can get a quorum in its term. That is no news after a later term has begun. */
  #splitVotes(member: number, happening: CoreEvent, members: readonly NarratedMember[]): NarratedEvent[] {
    if (happening.type !== 'role' && happening.type !== 'vote') return [];
    const elections = this.#elections;
    const { term } = happening;
    if (happening.type === 'vote') {
      if (happening.granted && !happening.isPreVote) elections.get(term)?.set(member, happening.candidate);
    } else if (happening.role === 'leader' || happening.leader !== null) {
      elections.delete(term);
    } else if (happening.role === 'candidate' && !hasLeader(members, term)) {
      elections.set(term, (elections.get(term) ?? new Map<number, number>()).set(member, member));
    }
    const now = members.map((each, number) => (number === member ? applyCoreEvent(member, each, happening) : each));
    return [...elections].flatMap(([electionTerm, ballots]) => {
      if (now.some((_, candidate) => canWin(candidate, electionTerm, ballots, now))) return [];
      elections.delete(electionTerm);
      const candidates = [...ballots.keys()].filter((voter) => ballots.get(voter) === voter).sort((a, b) => a - b);
      const isLatest = now.every((each) => each.term <= electionTerm);
      return candidates.length > 1 && isLatest
        ? [{ type: 'not-elected', member, term: electionTerm, candidates } as const]
        : [];
    });
  }
}

/** Returns a member's state after one of its own events. */
export function applyCoreEvent(member: number, before: NarratedMember, happening: CoreEvent): NarratedMember {
  if (happening.type === 'group') return { ...before, group: happening.group };
  if (happening.type === 'vote')
    return happening.granted && !happening.isPreVote ? { ...before, votedFor: happening.candidate } : before;
  if (happening.type !== 'role') return before;
  const { role, term } = happening;
  const votedFor = role === 'candidate' ? member : term === before.term ? before.votedFor : null;
  return { group: before.group, role, term, votedFor };
}

function hasLeader(members: readonly NarratedMember[], term: number): boolean {
  return members.some((each) => each.role === 'leader' && each.term === term);
}

function canWin(
  candidate: number,
  term: number,
  ballots: ReadonlyMap<number, number>,
  members: readonly NarratedMember[],
): boolean {
  const own = members[candidate];
  if (own === undefined) return false;
  const isRunning = own.term < term || (own.term === term && (own.role === 'candidate' || own.role === 'leader'));
  if (!isRunning && own.isUnknown !== true) return false;
  return isQuorumOf(own.group, (number) => {
    const voter = members[number];
    if (ballots.get(number) === candidate || voter === undefined) return true;
    if (voter.isUnknown === true) return !ballots.has(number);
    return voter.term < term || (voter.term === term && (voter.votedFor ?? candidate) === candidate);
  });
}

function toldOf(member: number, happening: CoreEvent, before: NarratedMember): NarratedEvent | null {
  const isLeader = before.role === 'leader';
  switch (happening.type) {
    case 'role':
      return toldOfRole(member, happening, before);
    case 'vote':
      return null;
    case 'stepped-down':
      return { ...happening, member, term: before.term };
    case 'appended':
      return isLeader ? { ...happening, member } : null;
    case 'committed':
      return isLeader ? { stored: null, ...happening, member, voters: votersIn(before.group).length } : null;
    case 'truncated':
      return { type: 'rolled-back', member, fromIndex: happening.from, texts: happening.texts };
    case 'group':
      return isLeader ? { type: 'group-changed', member, group: happening.group } : null;
    case 'transfer':
    case 'transfer-aborted':
    case 'snapshot-sent':
    case 'snapshot-taken':
    case 'snapshot-installed':
      return { ...happening, member };
  }
}

function toldOfRole(
  member: number,
  { role, term, leader, votes }: Extract<CoreEvent, { type: 'role' }>,
  before: NarratedMember,
): NarratedEvent | null {
  if (role === 'leader')
    return { type: 'elected', member, term, votes: votes ?? null, voters: votersIn(before.group).length };
  if (role === 'candidate') return { type: 'campaign', member, term };
  if (role === 'pre-candidate') return { type: 'pre-vote', member, term: term + 1 };
  if (term > before.term)
    return before.role === 'leader' ? { type: 'stepped-down', member, term, reason: 'newer-term' } : null;
  if (before.role === 'pre-candidate') return { type: 'pre-vote-failed', member, leader };
  return before.role === 'candidate' && leader === null
    ? { type: 'not-elected', member, term, candidates: [member] }
    : null;
}
