/**
 * Predicates about elections. Most only hold while the ring diagram shows the votes, because that is when a lesson
 * pauses.
 */
import { eventsOf, receivedBy } from './conditions.ts';
import type { EventOf } from './conditions.ts';
import type { TaskHistory } from './lesson.ts';
import type { LabEvent, LabView } from '../view/view.ts';

/**
 * Whether the member is requesting votes. A candidate only counts its own vote and sends its requests once its new term
 * is on disk.
 */
export function isRequestingVotes({ members }: LabView, member: number, term = members[member]?.term): boolean {
  const { power, role, votes = [], term: ownTerm } = members[member] ?? {};
  return power === 'on' && role === 'candidate' && ownTerm === term && votes.includes(member);
}

/** Returns the campaigns that were started by a timeout and are still in progress. */
export function openCampaigns(task: TaskHistory): EventOf<'campaign'>[] {
  return eventsOf(task, 'campaign').filter(
    (campaign) =>
      isRequestingVotes(task.now, campaign.member, campaign.term) && campaignRequesterOf(task, campaign) === undefined,
  );
}

/** Returns the leader that requested this campaign, or undefined if a timeout started it. */
export function campaignRequesterOf(
  task: TaskHistory,
  { member, term }: EventOf<'campaign' | 'elected'>,
): number | undefined {
  return receivedBy(task, member).find((message) => message.kind === 'campaign-now' && message.term === term - 1)?.from;
}

/** Returns the election whose winning votes the ring shows now. */
export function displayedElectionWin(task: TaskHistory): EventOf<'elected'> | undefined {
  const { members } = task.now;
  const victory = eventsOf(task, 'elected').at(-1);
  const winner = members[victory?.member ?? -1];
  if (winner?.power !== 'on' || winner.role !== 'leader' || winner.votes.length === 0) return undefined;
  return members.every(({ term }) => term <= winner.term) ? victory : undefined;
}

export function isWonWith(victory: EventOf<'elected'> | undefined, votes: number, voters: number): boolean {
  return victory?.votes === votes && victory.voters === voters;
}

export function splitVotes(task: TaskHistory): EventOf<'not-elected'>[] {
  return eventsOf(task, 'not-elected').filter(({ candidates }) => candidates.length > 1);
}

/** Whether the ring shows the voter rejecting the candidate, in the candidate's term, because its log is behind. */
export function rejectsStaleLog(task: TaskHistory, voter: number, candidate: number): boolean {
  const { members } = task.now;
  const { refused, votedFor, term } = members[voter] ?? {};
  if (refused !== candidate || votedFor !== null || term !== members[candidate]?.term) return false;
  return receivedBy(task, voter).some(
    (message) => message.from === candidate && message.term === term && message.end.outcome === 'log-behind',
  );
}

/** Whether the user has fired or adjusted an election timer since this event. */
export function areTimersChangedAfter({ events }: TaskHistory, earlier: LabEvent): boolean {
  return events
    .slice(events.indexOf(earlier) + 1)
    .some(
      (event) => event.type === 'action' && ['time-out', 'align-timers', 'spread-timers'].includes(event.action.type),
    );
}
