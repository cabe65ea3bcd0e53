/** Predicates and queries about a run, used to build the lessons' statements. */
import { clientTimeoutMs } from '../clients.ts';
import { leaderIn } from '../view/view.ts';
import type { TaskHistory } from './lesson.ts';
import type { EntryView, LabEvent, LabView, MemberView, MessageOutcome, PastMessage } from '../view/view.ts';

export type EventOf<Type> = Extract<LabEvent, { type: Type }>;

/** Returns the events of one type, optionally for a single member. */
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

export function hasEvent(task: TaskHistory, type: LabEvent['type'], member?: number): boolean {
  return eventsOf(task, type, member).length > 0;
}

/** Returns the view just before a time. */
export function viewBefore(task: TaskHistory, atMs: number): LabView {
  return task.at(Math.max(0, atMs - 0.001));
}

type Received = PastMessage & { readonly end: NonNullable<PastMessage['end']> };

/** Returns the messages that the core of this member has handled. */
export function receivedBy(task: TaskHistory, member: number): Received[] {
  return task
    .messages()
    .filter(
      (message): message is Received =>
        message.to === member && message.end !== null && !['lost', 'waits'].includes(message.end.outcome),
    );
}

export function hasOutcome(task: TaskHistory, from: number, to: number, outcome: MessageOutcome): boolean {
  return receivedBy(task, to).some((message) => message.from === from && message.end.outcome === outcome);
}

export function isLeader({ members }: LabView, member: number): boolean {
  return members[member]?.role === 'leader' && members[member].power === 'on';
}

export function isOff({ members }: LabView, member: number): boolean {
  return members[member]?.power === 'off';
}

/** Whether all of the member's links are cut in both directions. */
export function isCutOff({ members, links }: LabView, member: number): boolean {
  const cuts = links.filter(({ from, to, fault }) => fault === 'cut' && (from === member || to === member));
  return cuts.length === 2 * (members.length - 1);
}

export function leaderState(view: LabView): MemberView | undefined {
  return view.members[leaderIn(view) ?? -1];
}

/** Whether the member is running, and follows the newest leader in that leader's term. Also true for the leader itself. */
export function followsLeader(view: LabView, member: number): boolean {
  const { power, leader, term } = view.members[member] ?? {};
  return power === 'on' && leader === leaderIn(view) && term === leaderState(view)?.term;
}

export function allFollowLeader(view: LabView): boolean {
  return view.members.every((_, member) => followsLeader(view, member));
}

/**
 * Whether the member's log matches the leader's. By log matching, it is enough to compare the last entries. The log may
 * be empty after a snapshot.
 */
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

export function entryAt({ members }: LabView, member: number, index: number): EntryView | undefined {
  return members[member]?.log.find((entry) => entry.index === index);
}

export function lastLogTerm({ members }: LabView, member: number): number {
  const { log = [], snapshot } = members[member] ?? {};
  return log.at(-1)?.term ?? snapshot?.lastTerm ?? 0;
}

/** Returns the number of logs that contain a word. */
export function countLogsWith({ members }: LabView, text: string): number {
  return members.filter(({ log }) => log.some((entry) => entry.text === text)).length;
}

export function isAppliedAnywhere({ members }: LabView, text: string): boolean {
  return members.some(({ applied = [] }) => applied.includes(text));
}

export function hasRolledBack(task: TaskHistory, member: number, text: string): boolean {
  return eventsOf(task, 'rolled-back', member).some(({ texts }) => texts.includes(text));
}

/** Whether the client timed out. False if it stopped waiting because its laptop crashed. */
export function hasGivenUp({ requests = [] }: LabView, text: string): boolean {
  return requests.some(
    (request) =>
      request.text === text &&
      request.state === 'unanswered' &&
      request.endedAtMs === request.sentAtMs + clientTimeoutMs,
  );
}
