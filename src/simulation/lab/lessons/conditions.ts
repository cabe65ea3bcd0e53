import { leaderIn } from '../view/view.ts';
import type { TaskHistory } from './lesson.ts';
import type { LabEvent, LabView, MemberView, MessageOutcome } from '../view/view.ts';

type EventOf<Type> = Extract<LabEvent, { type: Type }>;

/** Returns the events of one type, of this member or of all. */
export function eventsOf<Type extends LabEvent['type']>(
  { events }: TaskHistory,
  type: Type,
  member?: number,
): EventOf<Type>[] {
  return events.filter(
    (event): event is EventOf<Type> =>
      event.type === type && (member === undefined || ('member' in event && event.member === member)),
  );
}

export function has(task: TaskHistory, type: LabEvent['type'], member?: number): boolean {
  return eventsOf(task, type, member).length > 0;
}

/** A candidate counts its own vote, and sends its requests, once its new term is on the disk. */
export function asksForVotes({ members }: LabView): boolean {
  return members.some(({ role, votes }) => role === 'candidate' && votes.length > 0);
}

export function hasSplitVote(task: TaskHistory): boolean {
  return eventsOf(task, 'not-elected').some(({ candidates }) => candidates.length > 1);
}

/** True if a member has refused a request of the candidate, because its own log is more up to date. */
export function hasRefused(task: TaskHistory, voter: number, candidate: number): boolean {
  return hasOutcome(task, candidate, voter, ['log-behind']);
}

export function hasOutcome(task: TaskHistory, from: number, to: number, outcomes: readonly MessageOutcome[]): boolean {
  return task
    .messages()
    .some(
      ({ end, ...message }) =>
        message.from === from && message.to === to && end !== null && outcomes.includes(end.outcome),
    );
}

export function leads({ members }: LabView, member: number): boolean {
  return members[member]?.role === 'leader';
}

export function isOff({ members }: LabView, member: number): boolean {
  return members[member]?.power === 'off';
}

export function isCutOff({ members, links }: LabView, member: number): boolean {
  return links.filter(({ from, fault }) => from === member && fault === 'cut').length === members.length - 1;
}

export function leaderState(view: LabView): MemberView | undefined {
  return view.members[leaderIn(view) ?? -1];
}

export function allFollowLeader(view: LabView): boolean {
  return leaderIn(view) !== null && view.members.every(({ leader }) => leader === leaderIn(view));
}

/** Compares the last entries, which is enough (log matching). After a snapshot, the log may be empty. */
export function hasLeadersLog(view: LabView, member: number): boolean {
  const leader = leaderState(view);
  const { lastIndex, log = [] } = view.members[member] ?? {};
  return (
    leader !== undefined && lastIndex === leader.lastIndex && (log.length === 0 || log.at(-1) === leader.log.at(-1))
  );
}

export function allHaveLeadersLog(view: LabView): boolean {
  return view.members.every((_, member) => hasLeadersLog(view, member));
}

export function hasApplied({ members }: LabView, member: number, text: string): boolean {
  return members[member]?.applied?.includes(text) === true;
}

export function hasRolledBack(task: TaskHistory, member: number, text: string): boolean {
  return eventsOf(task, 'rolled-back', member).some(({ texts }) => texts.includes(text));
}

export function hasRequest({ requests = [] }: LabView, text: string, state: 'answered' | 'unanswered'): boolean {
  return requests.some((request) => request.text === text && request.state === state);
}
