import { leaderIn } from '../view/view.ts';
import {
  allFollowLeader,
  viewBefore,
  eventsOf,
  followsLeader,
  hasEvent,
  hasLeadersLog,
  isOff,
  leaderState,
  isLeader,
  receivedBy,
} from './conditions.ts';
import {
  areTimersChangedAfter,
  campaignRequesterOf,
  isRequestingVotes,
  isWonWith,
  openCampaigns,
  displayedElectionWin,
  splitVotes,
} from './election-conditions.ts';
import { ana, anaLeads, bo, moment } from './set-ups.ts';
import { memberAction } from './solutions.ts';
import type { EventOf } from './conditions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';

export const firstElection = {
  id: 'first-election',
  tasks: [
    {
      id: 'watch-timeouts',
      // With this seed, Bo times out well before the others.
      begin: moment('paper;5;42;0'),
      solution: memberAction(bo, 'time-out'),
      statements: [
        { id: 'follower-asks', isTrue: (task) => campaignsOfFollowers(task).length > 0 },
        { id: 'majority-elects', isTrue: (task) => isWonWith(displayedElectionWin(task), 3, 5) },
        { id: 'heartbeats-reset-timeouts', isTrue: ({ now }) => allFollowLeader(now) },
      ],
    },
  ],
} as const satisfies Lesson;

/** A heartbeat in flight would reset the timers after they had been aligned. */
const betweenHeartbeats = anaLeads('paper', 2, 470);

export const splitVote = {
  id: 'split-vote',
  tasks: [
    {
      id: 'align-timeouts',
      begin: betweenHeartbeats,
      solution: () => [{ type: 'stop', member: ana }, { type: 'align-timers' }],
      holdsTime: waitsForTimers,
      statements: [
        { id: 'votes-are-split', isTrue: showsSplitVote },
        { id: 'next-try-succeeds', isTrue: isWonAfterSplit },
      ],
    },
    {
      id: 'spread-timeouts',
      begin: betweenHeartbeats,
      solution: () => [{ type: 'stop', member: ana }, { type: 'spread-timers' }],
      holdsTime: waitsForTimers,
      statements: [{ id: 'only-one-asks', isTrue: isWonByFirst }],
    },
  ],
} as const satisfies Lesson;

export const leaderCrash = {
  id: 'leader-crash',
  tasks: [
    {
      id: 'stop-leader',
      begin: anaLeads('paper', 3),
      solution: memberAction(ana, 'stop'),
      statements: [
        {
          id: 'heartbeats-missing',
          isTrue: (task) =>
            isOff(task.now, ana) &&
            campaignsOfFollowers(task).some(
              ({ atMs }) => isOff(task.at(atMs), ana) && leaderIn(task.at(atMs)) === null,
            ),
        },
        {
          id: 'majority-elects',
          isTrue: (task) => leaderIn(task.now) !== ana && isWonWith(displayedElectionWin(task), 3, 5),
        },
        {
          id: 'committed-entries-kept',
          isTrue: ({ start, now }) => {
            const { log = [], commitIndex = 0, term } = leaderState(now) ?? {};
            const before = leaderState(start)?.log ?? [];
            const committed = log.filter(({ index }) => index <= commitIndex);
            return (
              leaderIn(now) !== ana &&
              committed.at(-1)?.term === term &&
              before.every((entry) => committed.some(({ index, text }) => index === entry.index && text === entry.text))
            );
          },
        },
      ],
    },
    {
      id: 'restart-old-leader',
      fits: ({ members }) => members[ana]?.term === 2,
      prediction: 'no',
      strays: (task) => hasEvent(task, 'elected', ana),
      solution: memberAction(ana, 'start'),
      statements: [
        { id: 'follows-new-leader', isTrue: ({ now }) => leaderIn(now) !== ana && followsLeader(now, ana) },
        {
          id: 'log-repaired',
          isTrue: (task) =>
            !hasLeadersLog(task.start, ana) &&
            hasLeadersLog(task.now, ana) &&
            !hasEvent(task, 'snapshot-installed', ana),
        },
      ],
    },
  ],
} as const satisfies Lesson;

export const quickReturn = {
  id: 'quick-return',
  tasks: [
    {
      id: 'wake-leader',
      begin: anaLeads('paper', 3, 540, 'pause,0@470'),
      prediction: 'yes',
      strays: (task) => hasEvent(task, 'elected'),
      solution: memberAction(ana, 'resume'),
      statements: [{ id: 'nobody-noticed', isTrue: hasReachedAllInHerTerm }],
    },
    {
      id: 'restart-leader',
      begin: anaLeads('paper', 3, 540, 'stop,0@470'),
      prediction: 'no',
      solution: memberAction(ana, 'start'),
      statements: [
        {
          id: 'returns-as-follower',
          isTrue: (task) => task.now.members[ana]?.power === 'on' && isSameTerm(task) && leaderIn(task.now) === null,
        },
        { id: 'election-follows', isTrue: (task) => displayedElectionWin(task) !== undefined },
      ],
    },
  ],
} as const satisfies Lesson;

function isSameTerm({ start, now }: TaskHistory): boolean {
  return now.members.every(({ term }) => term === start.members[ana]?.term);
}

function hasReachedAllInHerTerm(task: TaskHistory): boolean {
  const hasHeard = (member: number): boolean =>
    member === ana ||
    receivedBy(task, member).some(({ from, sentAtMs }) => from === ana && sentAtMs >= task.start.atMs);
  return isLeader(task.now, ana) && isSameTerm(task) && task.now.members.every((_, member) => hasHeard(member));
}

/** True once Ana has stopped and her last heartbeat has arrived, until the user adjusts the timers. */
function waitsForTimers(task: TaskHistory): boolean {
  const actions = eventsOf(task, 'action').map(({ action }) => action.type);
  const areChanged = actions.slice(actions.lastIndexOf('stop')).some((type) => type.endsWith('-timers'));
  return isOff(task.now, ana) && !areChanged && task.now.messages.every(({ from }) => from !== ana);
}

function campaignsOfFollowers(task: TaskHistory): EventOf<'campaign'>[] {
  return openCampaigns(task).filter(({ member, atMs }) => viewBefore(task, atMs).members[member]?.role === 'follower');
}

/** True if each candidate of a split vote among five shows its own vote. */
function showsSplitVote(task: TaskHistory): boolean {
  const { now } = task;
  return splitVotes(task).some(({ candidates, term }) =>
    candidates.every(
      (member) => isRequestingVotes(now, member, term) && now.members[member]?.group.voters.length === 5,
    ),
  );
}

/** Whether a candidate from a split vote has gone on to win through randomised timeouts alone. */
function isWonAfterSplit(task: TaskHistory): boolean {
  const victory = displayedElectionWin(task);
  if (victory === undefined) return false;
  return splitVotes(task).some(
    (split) =>
      split.term < victory.term && split.candidates.includes(victory.member) && !areTimersChangedAfter(task, split),
  );
}

/** Whether the winner timed out before every other candidate in its term. */
function isWonByFirst(task: TaskHistory): boolean {
  const victory = displayedElectionWin(task);
  if (victory === undefined || campaignRequesterOf(task, victory) !== undefined) return false;
  const [first, second] = eventsOf(task, 'campaign').filter(({ term }) => term === victory.term);
  return first?.member === victory.member && (second === undefined || second.atMs >= first.atMs + 1);
}
