import { leaderIn } from '../view/view.ts';
import {
  allFollowLeader,
  asksForVotes,
  eventsOf,
  has,
  hasLeadersLog,
  hasSplitVote,
  isOff,
  leaderState,
} from './conditions.ts';
import { ana, anaLeads, bo, moment } from './set-ups.ts';
import { doAt } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';

export const firstElection = {
  id: 'first-election',
  tasks: [
    {
      id: 'watch-timeouts',
      // With this seed, the timeout of Bo ends clearly before the others.
      begin: moment('paper;5;42;0'),
      solution: doAt(bo, 'time-out'),
      statements: [
        { id: 'follower-asks', isTrue: ({ now }) => asksForVotes(now) },
        { id: 'majority-elects', isTrue: (task) => has(task, 'elected') },
        { id: 'heartbeats-reset-timeouts', isTrue: ({ now }) => allFollowLeader(now) },
      ],
    },
  ],
} as const satisfies Lesson;

/** A heartbeat on its way would restart the timers after they are aligned. */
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
        { id: 'votes-are-split', isTrue: hasSplitVote },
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
      solution: doAt(ana, 'stop'),
      statements: [
        { id: 'heartbeats-missing', isTrue: ({ now }) => isOff(now, ana) && asksForVotes(now) },
        { id: 'majority-elects', isTrue: ({ now }) => isOff(now, ana) && leaderIn(now) !== null },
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
      prediction: 'no',
      solution: doAt(ana, 'start'),
      statements: [
        { id: 'follows-new-leader', isTrue: ({ now }) => leaderIn(now) !== ana && allFollowLeader(now) },
        { id: 'log-repaired', isTrue: ({ now }) => hasLeadersLog(now, ana) },
      ],
    },
  ],
} as const satisfies Lesson;

/** True from the last heartbeat of the stopped Ana until the person has changed the timers. */
function waitsForTimers(task: TaskHistory): boolean {
  const actions = eventsOf(task, 'action').map(({ action }) => action.type);
  const areChanged = actions.slice(actions.lastIndexOf('stop')).some((type) => type.endsWith('-timers'));
  return isOff(task.now, ana) && !areChanged && task.now.messages.every(({ from }) => from !== ana);
}

function isWonAfterSplit(task: TaskHistory): boolean {
  const split = eventsOf(task, 'not-elected').find(({ candidates }) => candidates.length > 1);
  return eventsOf(task, 'elected').some(({ term }) => term > (split?.term ?? Infinity));
}

/** True if the first candidate of a term has won it. */
function isWonByFirst(task: TaskHistory): boolean {
  const campaigns = eventsOf(task, 'campaign');
  return eventsOf(task, 'elected').some(
    ({ term, member }) => campaigns.find((campaign) => campaign.term === term)?.member === member,
  );
}
