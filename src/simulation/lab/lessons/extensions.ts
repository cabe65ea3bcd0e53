import { leaderIn } from '../view/view.ts';
import {
  allFollowLeader,
  asksForVotes,
  eventsOf,
  has,
  hasApplied,
  hasRequest,
  hasSplitVote,
  isCutOff,
  leads,
} from './conditions.ts';
import { ana, anaLeads, bo, eli } from './set-ups.ts';
import { cutOff, healLinks } from './solutions.ts';
import type { LabAction } from '../actions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabView } from '../view/view.ts';

// Each lesson has the same run twice: as in the paper, and with one extension.

export const preVote = {
  id: 'pre-vote',
  tasks: [
    {
      id: 'cut-off-without',
      begin: anaLeads('paper', 4),
      solution: cutOff(eli),
      statements: [
        {
          id: 'term-grows',
          isTrue: (task) =>
            isCutOff(task.now, eli) && eventsOf(task, 'campaign', eli).length > 1 && asksForVotes(task.now),
        },
      ],
    },
    {
      id: 'heal-without',
      prediction: 'no',
      solution: healLinks,
      statements: [
        { id: 'leader-deposed', isTrue: (task) => !isCutOff(task.now, eli) && has(task, 'stepped-down', ana) },
      ],
    },
    {
      id: 'cut-off-follower',
      begin: anaLeads('paper,pre-vote', 4),
      solution: cutOff(eli),
      statements: [
        { id: 'asks-first', isTrue: (task) => isCutOff(task.now, eli) && has(task, 'pre-vote', eli) },
        {
          id: 'term-stays',
          isTrue: (task) => eventsOf(task, 'pre-vote', eli).length > 1 && !has(task, 'campaign', eli),
        },
      ],
    },
    {
      id: 'heal-links',
      prediction: 'yes',
      solution: healLinks,
      statements: [
        {
          id: 'leader-stays',
          isTrue: (task) => allFollowLeader(task.now) && leaderIn(task.now) === ana && !has(task, 'campaign'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

export const checkQuorum = {
  id: 'check-quorum',
  tasks: [
    {
      id: 'cut-off-without',
      begin: anaLeads('paper', 3),
      prediction: 'no',
      solution: cutOff(ana),
      statements: [{ id: 'two-leaders', isTrue: ({ now }) => leads(now, ana) && leaderIn(now) !== ana }],
    },
    {
      id: 'cut-off-with',
      begin: anaLeads('paper,check-quorum', 3),
      solution: cutOff(ana),
      statements: [
        {
          id: 'leader-steps-down',
          isTrue: (task) => eventsOf(task, 'stepped-down', ana).some(({ reason }) => reason === 'no-quorum'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

const alignTimers = (): LabAction[] => [{ type: 'align-timers' }];
const shortestTimeoutMs = 180;

export const earlyRetries = {
  id: 'early-retries',
  tasks: [
    {
      id: 'split-without',
      begin: anaLeads('paper', 2, 470, 'stop,0@450'),
      solution: alignTimers,
      statements: [{ id: 'candidates-wait', isTrue: (task) => (retriedAfterMs(task) ?? 0) >= shortestTimeoutMs }],
    },
    {
      id: 'split-with',
      begin: anaLeads('paper,early-retries', 2, 470, 'stop,0@450'),
      solution: alignTimers,
      statements: [{ id: 'retries-soon', isTrue: (task) => (retriedAfterMs(task) ?? Infinity) < shortestTimeoutMs }],
    },
  ],
} as const satisfies Lesson;

export const resending = {
  id: 'resending',
  tasks: [
    {
      id: 'lose-without',
      begin: anaLeads('paper', 2, 457, 'write,1,soup@450'),
      prediction: 'no',
      solution: loseCommand,
      statements: [
        {
          id: 'client-gives-up',
          isTrue: ({ now }) => hasRequest(now, 'soup', 'unanswered') && !hasApplied(now, ana, 'soup'),
        },
      ],
    },
    {
      id: 'lose-with',
      begin: anaLeads('paper,resending', 2, 457, 'write,1,soup@450'),
      solution: loseCommand,
      statements: [
        { id: 'sent-again', isTrue: hasSentAgain },
        { id: 'applied-once', isTrue: ({ now }) => hasRequest(now, 'soup', 'answered') },
      ],
    },
  ],
} as const satisfies Lesson;

/** Returns the time from the first campaign of a split vote to the first one of a later term. */
function retriedAfterMs(task: TaskHistory): number | null {
  const [first, ...later] = eventsOf(task, 'campaign');
  const retry = later.find(({ term }) => term !== first?.term);
  return first === undefined || retry === undefined || !hasSplitVote(task) ? null : retry.atMs - first.atMs;
}

function loseCommand({ messages }: LabView): LabAction[] {
  return messages.flatMap(({ id, kind }) => (kind === 'command' ? [{ type: 'drop', message: id }] : []));
}

function hasSentAgain({ start, now }: TaskHistory): boolean {
  return now.messages.some(
    ({ kind, from, sentAtMs, rpc }) =>
      kind === 'command' &&
      from === bo &&
      sentAtMs > start.atMs &&
      !hasApplied(now, ana, 'soup') &&
      rpc?.fields.some((field) => 'value' in field && field.value === 'soup') === true,
  );
}
