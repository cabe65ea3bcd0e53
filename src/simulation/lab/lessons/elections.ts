import { leaderIn } from '../view.ts';
import { firstMemberLeads, moment } from './set-ups.ts';
import { healLinks, startAll, stopLeader } from './solutions.ts';
import { allFollowLeader, allHaveLeadersLog, committed, has, hasNewLeader, isOldLeaderOff } from './conditions.ts';
import type { Lesson, TaskHistory } from '../lesson.ts';
import type { LabEvent } from '../view.ts';

export const firstElection = {
  id: 'first-election',
  // With this seed, the timeout of member 1 ends clearly before the others.
  begin: moment('5;42;0'),
  tasks: [
    {
      id: 'watch-timeouts',
      solution: () => [{ type: 'time-out', member: 1 }],
      statements: [
        { id: 'follower-asks', isTrue: ({ events }) => has(events, 'pre-vote') },
        { id: 'majority-elects', isTrue: ({ events }) => has(events, 'elected') },
        { id: 'heartbeats-reset-timeouts', isTrue: ({ now }) => allFollowLeader(now) },
      ],
    },
  ],
} as const satisfies Lesson;

export const splitVote = {
  id: 'split-vote',
  begin: firstMemberLeads(2),
  tasks: [
    {
      id: 'align-timeouts',
      solution: (view) => [...stopLeader(view), { type: 'align-timers' }],
      holdsTime: waitsForTimers,
      statements: [
        {
          id: 'votes-are-split',
          isTrue: ({ events }) => events.some((event) => event.type === 'not-elected' && event.candidates.length > 1),
        },
        { id: 'next-try-succeeds', isTrue: hasNewLeader },
      ],
    },
    {
      id: 'spread-timeouts',
      solution: (view) => [...startAll(view), ...stopLeader(view), { type: 'spread-timers' }],
      holdsTime: waitsForTimers,
      statements: [
        { id: 'only-one-asks', isTrue: ({ events }) => events.some((event) => isWonByFirst(event, events)) },
      ],
    },
  ],
} as const satisfies Lesson;

export const leaderCrash = {
  id: 'leader-crash',
  begin: firstMemberLeads(3),
  tasks: [
    {
      id: 'stop-leader',
      solution: stopLeader,
      statements: [
        { id: 'heartbeats-missing', isTrue: (task) => isOldLeaderOff(task) && has(task.events, 'pre-vote') },
        { id: 'majority-elects', isTrue: (task) => isOldLeaderOff(task) && leaderIn(task.now) !== null },
        {
          id: 'committed-entries-kept',
          isTrue: ({ start, now }) =>
            committed(now).length > committed(start).length &&
            committed(start).every(({ index, term }) =>
              committed(now).some((entry) => entry.index === index && entry.term === term),
            ),
        },
      ],
    },
    {
      id: 'restart-old-leader',
      solution: startAll,
      statements: [
        { id: 'follows-new-leader', isTrue: ({ now }) => allFollowLeader(now) },
        { id: 'log-repaired', isTrue: ({ now }) => allHaveLeadersLog(now) },
      ],
    },
  ],
} as const satisfies Lesson;

export const preVote = {
  id: 'pre-vote',
  begin: firstMemberLeads(4),
  tasks: [
    {
      id: 'cut-off-follower',
      solution: () => [0, 1, 2, 3].map((to) => ({ type: 'cut', from: 4, to })),
      statements: [
        { id: 'asks-first', isTrue: ({ events }) => has(events, 'pre-vote') },
        {
          id: 'term-stays',
          isTrue: ({ start, now, events }) =>
            events.filter(({ type }) => type === 'pre-vote').length > 1 &&
            now.members.every(({ term }, member) => term === start.members[member]?.term),
        },
      ],
    },
    {
      id: 'heal-links',
      solution: healLinks,
      statements: [
        {
          id: 'leader-stays',
          isTrue: (task) => allFollowLeader(task.now) && !hasNewLeader(task) && !has(task.events, 'campaign'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** True from the last heartbeat of a stopped leader until the person has changed the timers. */
function waitsForTimers(task: TaskHistory): boolean {
  const actions = task.events.flatMap((event) => (event.type === 'action' ? [event.action.type] : []));
  const areChanged = actions.slice(actions.lastIndexOf('stop')).some((type) => type.endsWith('-timers'));
  return isOldLeaderOff(task) && !areChanged && task.now.messages.every(({ from }) => from !== leaderIn(task.start));
}

/** True if the event is the election of the first candidate in its term. */
function isWonByFirst(event: LabEvent, events: readonly LabEvent[]): boolean {
  if (event.type !== 'elected') return false;
  const [first] = events.flatMap((each) => (each.type === 'campaign' && each.term === event.term ? [each.member] : []));
  return first === event.member;
}
