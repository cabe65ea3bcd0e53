import { leaderIn } from '../view/view.ts';
import { eventsOf, has, hasApplied, hasLeadersLog, hasRequest, isOff, leads } from './conditions.ts';
import { ana, anaLeads, bo, cuts, dee, eli } from './set-ups.ts';
import { doAt } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabMoment } from '../moment.ts';

export const replication = {
  id: 'replication',
  tasks: [
    {
      id: 'write',
      begin: anaLeads('paper', 2),
      solution: () => [{ type: 'write', member: ana, text: 'soup' }],
      statements: [
        { id: 'leader-appends', isTrue: (task) => has(task, 'appended', ana) },
        { id: 'majority-commits', isTrue: (task) => has(task, 'committed', ana) },
        { id: 'client-answered', isTrue: (task) => hasRequest(task.now, firstCommit(task).text, 'answered') },
        {
          id: 'followers-apply',
          isTrue: (task) => task.now.members.every(({ appliedIndex = 0 }) => appliedIndex >= firstCommit(task).index),
        },
      ],
    },
    {
      id: 'write-without-one',
      prediction: 'yes',
      solution: () => [
        { type: 'stop', member: dee },
        { type: 'write', member: ana, text: 'salt' },
      ],
      statements: [
        {
          id: 'commits-without-one',
          isTrue: (task) =>
            isOff(task.now, dee) &&
            eventsOf(task, 'committed', ana).some(
              ({ index }) => index > (task.now.members[dee]?.lastIndex ?? Infinity),
            ),
        },
      ],
    },
    {
      id: 'restart-follower',
      solution: doAt(dee, 'start'),
      statements: [
        {
          id: 'leader-retries',
          isTrue: ({ start, now }) => !hasLeadersLog(start, dee) && leaderIn(now) === ana && hasLeadersLog(now, dee),
        },
      ],
    },
  ],
} as const satisfies Lesson;

export const snapshot = {
  id: 'snapshot',
  tasks: [
    {
      id: 'take-snapshot',
      // Eli misses four commands. The others have applied nine entries, and take a snapshot at ten.
      begin: anaLeads(
        'snapshots;paper',
        6,
        750,
        'stop,4@450',
        ...['soup', 'salt', 'tea', 'lamp'].map((text, place) => `write,0,${text}@${500 + 50 * place}`),
      ),
      solution: () => [{ type: 'write', member: ana, text: 'tent' }],
      statements: [
        {
          id: 'old-entries-deleted',
          isTrue: ({ now: { members } }) => (members[eli]?.lastIndex ?? 0) + 1 < (members[ana]?.log[0]?.index ?? 0),
        },
      ],
    },
    {
      id: 'start-lagging-member',
      prediction: 'no',
      solution: doAt(eli, 'start'),
      statements: [
        { id: 'snapshot-sent', isTrue: (task) => eventsOf(task, 'snapshot-sent', ana).some(({ to }) => to === eli) },
        {
          id: 'snapshot-installed',
          isTrue: (task) =>
            has(task, 'snapshot-installed', eli) &&
            task.now.members[eli]?.appliedIndex === task.now.members[ana]?.appliedIndex,
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** Ana is cut off, but still leads her term. Bo leads the others, and has committed “soup”. */
const deposedAna = (options: string): LabMoment =>
  anaLeads(options, 7, 720, cuts(ana, [1, 2, 3, 4], 450), 'time-out,1@550;write,1,soup@550');

/** The time of several rounds of heartbeats. */
const longWaitMs = 150;

export const latestText = {
  id: 'latest-text',
  tasks: [
    {
      id: 'ask-careless-leader',
      begin: deposedAna('unconfirmed-read;paper'),
      prediction: 'no',
      solution: doAt(ana, 'read'),
      statements: [
        { id: 'old-answer', isTrue: (task) => eventsOf(task, 'answered', ana).some(({ text }) => text === 'bread') },
      ],
    },
    {
      id: 'ask-cut-off-laptop',
      begin: deposedAna('paper'),
      solution: doAt(ana, 'read'),
      statements: [{ id: 'no-old-answer', isTrue: (task) => leads(task.now, ana) && waitedMs(task, ana) > longWaitMs }],
    },
    {
      id: 'ask-new-leader',
      begin: deposedAna('paper'),
      solution: doAt(bo, 'read'),
      statements: [
        { id: 'sends-round', isTrue: (task) => leads(task.now, bo) && waitedMs(task, bo) > 5 },
        {
          id: 'latest-answer',
          isTrue: (task) =>
            hasApplied(task.now, bo, 'soup') && eventsOf(task, 'answered', bo).some(({ text }) => text === 'soup'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

function firstCommit(task: TaskHistory): { readonly index: number; readonly text: string } {
  return eventsOf(task, 'committed', ana)[0] ?? { index: Infinity, text: '' };
}

/** Returns how long a read at this member has waited; 0: none waits. */
function waitedMs({ now: { atMs, requests = [] } }: TaskHistory, member: number): number {
  const read = requests.find((each) => each.kind === 'read' && each.member === member && each.state === 'waiting');
  return atMs - (read?.sentAtMs ?? atMs);
}
