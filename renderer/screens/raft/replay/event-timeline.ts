import { Narrator, type CoreEvent, type NarratedMember } from '../../../../src/simulation/lab/view/narrator.ts';
import type { LabEvent, RolePeriod } from '../../../../src/simulation/lab/view/view.ts';
import { isUnreachable, type ClusterState, type RecordedLine, type ReplayedMember } from './cluster-state.ts';
import { countUntil } from './search.ts';
import { groupView } from './live-view.ts';

/**
 * Members are indexes into `ClusterState.members`. Text is empty, because traces contain none. `formerLeader` is the
 * leader that a member followed before it asked for pre-votes.
 */
export type LiveEvent =
  | (LabEvent & { readonly formerLeader?: number })
  | Readonly<{ atMs: number; member: number } & ({ type: 'lost' } | { type: 'back' })>;

/** The events worth narrating, and the members' roles over time. */
export class EventTimeline {
  readonly events: LiveEvent[] = [];
  /** `events` without individual commands, which go by too fast to read. */
  readonly headlines: LiveEvent[] = [];
  readonly commits: Extract<LiveEvent, { type: 'committed' }>[] = [];
  readonly #narrator = new Narrator();
  readonly #ended: RolePeriod[] = [];
  readonly #current = new Map<number, RolePeriod>();

  constructor(state: ClusterState, atMs: number) {
    this.#updatePeriods(state, atMs);
  }

  /** Ongoing periods end at `Infinity`. */
  periods(count: number): RolePeriod[] {
    return [...this.#ended.slice(-count), ...this.#current.values()];
  }

  /** Returns the index of the last command committed by `fromMs`, or null if no more were committed by `toMs`. */
  committedBefore(fromMs: number, toMs: number): number | null {
    const count = countUntil(this.commits, fromMs);
    return count === countUntil(this.commits, toMs) ? null : (this.commits[count - 1]?.index ?? 0);
  }

  add(line: RecordedLine, before: ClusterState, after: ClusterState): void {
    if ('role' in line.event || line.event.type === 'lost') this.#updatePeriods(after, line.atMs);
    for (const event of this.#eventsOf(line, before)) {
      this.events.push(event);
      if (event.type === 'committed') this.commits.push(event);
      else if (event.type !== 'appended') this.headlines.push(event);
    }
  }

  #eventsOf({ member: id, atMs, event }: RecordedLine, state: ClusterState): LiveEvent[] {
    const member = numbersIn(state)(id);
    const before = state.members[member];
    if (before === undefined) return [];
    if (event.type === 'state') return before.isAwaited ? [{ type: 'back', atMs, member }] : [];
    if (event.type === 'lost') return isUnreachable(before) ? [] : [{ type: 'lost', atMs, member }];
    const happening = happeningOf(event, before, state);
    if (happening === null) return [];
    const formerLeader = numbersIn(state)(before.leader ?? '');
    return this.#narrator
      .tell(member, happening, narrated(state))
      .map((told) => ({ ...told, atMs, ...(told.type === 'pre-vote' && formerLeader !== -1 && { formerLeader }) }));
  }

  #updatePeriods({ members }: ClusterState, atMs: number): void {
    members.forEach(({ contact, role, term }, member) => {
      const state = contact === 'lost' ? 'off' : role === 'pre-candidate' ? 'candidate' : role;
      const current = this.#current.get(member);
      if (current?.state === state && current.term === term) return;
      if (current !== undefined) this.#ended.push({ ...current, toMs: atMs });
      if (state === 'follower') this.#current.delete(member);
      else this.#current.set(member, { member, state, term, fromMs: atMs, toMs: Infinity });
    });
  }
}

function narrated(state: ClusterState): NarratedMember[] {
  const numberOf = numbersIn(state);
  const group = groupView(state.group, numberOf);
  return state.members.map(({ role, term, votedFor, contact }) => ({
    role,
    term,
    votedFor: votedFor === null ? null : numberOf(votedFor),
    group,
    isUnknown: contact !== 'watched' && contact !== 'past',
  }));
}

/** Translates an event of a real member for the narrator. */
function happeningOf(event: RecordedLine['event'], before: ReplayedMember, state: ClusterState): CoreEvent | null {
  const numberOf = numbersIn(state);
  switch (event.type) {
    case 'role':
      // A laptop without a majority requests pre-votes repeatedly.
      if (event.role === 'pre-candidate' && before.role === event.role) return null;
      return { ...event, leader: event.leader === null ? null : numberOf(event.leader) };
    case 'vote':
      return { ...event, candidate: numberOf(event.candidate) };
    case 'appended':
      return before.role === 'leader' && event.kind === 'command'
        ? { type: 'appended', index: event.to, text: '' }
        : null;
    case 'committed':
      if (before.role !== 'leader') return null;
      return before.log.findLast(({ from }) => from <= event.index)?.kind === 'command' ? { ...event, text: '' } : null;
    case 'truncated':
      return { ...event, texts: [] };
    case 'group':
      return { type: 'group', group: groupView(event, numberOf) };
    case 'transfer':
    case 'snapshot-sent':
      return numberOf(event.to) === -1 ? null : { ...event, to: numberOf(event.to) };
    case 'stepped-down':
    case 'snapshot-taken':
    case 'snapshot-installed':
      return { ...event };
    case 'state':
    case 'lost':
    case 'unwatched':
    case 'heartbeat':
    case 'sent':
    case 'received':
    case 'stored':
      return null;
  }
}

const numbersIn =
  ({ members }: ClusterState) =>
  (id: string): number =>
    members.findIndex((member) => member.id === id);
