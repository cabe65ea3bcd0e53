import { leaderIn } from '../view/view.ts';
import {
  allFollowLeader,
  countLogsWith,
  eventsOf,
  hasEvent,
  hasGivenUp,
  isAppliedAnywhere,
  isCutOff,
  isLeader,
  receivedBy,
} from './conditions.ts';
import { areTimersChangedAfter, isRequestingVotes, displayedElectionWin, splitVotes } from './election-conditions.ts';
import { ana, anaLeads, bo, eli } from './set-ups.ts';
import { cutOff, healLinks } from './solutions.ts';
import type { LabAction } from '../actions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabView, MessageView } from '../view/view.ts';

// Each lesson plays the same run twice: once as in the paper, and once with an extension.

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
            isCutOff(task.now, eli) && eventsOf(task, 'campaign', eli).length > 1 && isRequestingVotes(task.now, eli),
        },
      ],
    },
    {
      id: 'heal-without',
      fits: (start) => start.members.every(({ leader }, member) => member === eli || leader === ana),
      prediction: 'no',
      solution: healLinks,
      statements: [{ id: 'leader-deposed', isTrue: isDeposedByEli }],
    },
    {
      id: 'cut-off-follower',
      begin: anaLeads('paper,pre-vote', 4),
      solution: cutOff(eli),
      statements: [
        { id: 'asks-first', isTrue: (task) => isCutOff(task.now, eli) && onlyAsks(task, eli) },
        {
          id: 'term-stays',
          isTrue: (task) =>
            eventsOf(task, 'pre-vote', eli).length > 1 &&
            onlyAsks(task, eli) &&
            receivedBy(task, eli).every(({ kind }) => kind !== 'pre-vote' && kind !== 'no-pre-vote'),
        },
      ],
    },
    {
      id: 'heal-links',
      fits: ({ members }) => members[eli]?.leader === null,
      prediction: 'yes',
      strays: ({ now }) => !isLeader(now, ana),
      solution: healLinks,
      statements: [
        {
          id: 'leader-stays',
          isTrue: (task) => allFollowLeader(task.now) && leaderIn(task.now) === ana && !hasEvent(task, 'campaign'),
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
      statements: [
        {
          id: 'two-leaders',
          isTrue: (task) =>
            isLeader(task.now, ana) && isCutOff(task.now, ana) && (displayedElectionWin(task)?.member ?? ana) !== ana,
        },
      ],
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
      statements: [
        { id: 'candidates-wait', isTrue: (task) => retries(task).some(({ afterMs }) => afterMs >= shortestTimeoutMs) },
      ],
    },
    {
      id: 'split-with',
      begin: anaLeads('paper,early-retries', 2, 470, 'stop,0@450'),
      solution: alignTimers,
      statements: [
        {
          id: 'retries-soon',
          isTrue: (task) => retries(task).some(({ afterMs, wasRefused }) => wasRefused && afterMs < shortestTimeoutMs),
        },
      ],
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
      strays: ({ now }) => isAppliedAnywhere(now, 'soup'),
      solution: loseCommand,
      statements: [
        {
          id: 'client-gives-up',
          isTrue: (task) =>
            hasGivenUp(task.now, 'soup') &&
            countLogsWith(task.now, 'soup') === 0 &&
            task.messages().every((message) => !carriesSoup(message) || message.end?.outcome === 'lost'),
        },
      ],
    },
    {
      id: 'lose-with',
      begin: anaLeads('paper,resending', 2, 457, 'write,1,soup@450'),
      solution: loseCommand,
      statements: [
        { id: 'sent-again', isTrue: hasSentAgain },
        {
          id: 'applied-once',
          isTrue: ({ now: { requests = [] } }) =>
            requests.some(({ kind, text, state }) => kind === 'write' && text === 'soup' && state === 'answered'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** Whether Ana has stepped down because of a term that only Eli could have started. */
function isDeposedByEli(task: TaskHistory): boolean {
  const isDeposed = eventsOf(task, 'stepped-down', ana).some(({ reason }) => reason === 'newer-term');
  return isDeposed && !isLeader(task.now, ana) && eventsOf(task, 'campaign').every(({ member }) => member === eli);
}

/** True for a pre-candidate that is still in the term in which the task began. */
function onlyAsks({ start, now }: TaskHistory, member: number): boolean {
  const { role, term, power } = now.members[member] ?? {};
  return power === 'on' && role === 'pre-candidate' && term === start.members[member]?.term;
}

interface Retry {
  /** The time since the first campaign of the split vote. */
  readonly afterMs: number;
  readonly wasRefused: boolean;
}

/**
 * Returns the first campaign after each split vote, provided that it is still in progress and the user has not touched
 * the timers.
 */
function retries(task: TaskHistory): Retry[] {
  const campaigns = eventsOf(task, 'campaign');
  return splitVotes(task).flatMap((split) => {
    const first = campaigns.find(({ term }) => term === split.term);
    const retry = campaigns.find(({ term }) => term > split.term);
    if (first === undefined || retry === undefined || areTimersChangedAfter(task, first)) return [];
    if (!split.candidates.includes(retry.member) || !isRequestingVotes(task.now, retry.member, retry.term)) return [];
    const wasRefused = receivedBy(task, retry.member).some(
      ({ kind, term }) => kind === 'no-vote' && term === split.term,
    );
    return { afterMs: retry.atMs - first.atMs, wasRefused };
  });
}

function loseCommand({ messages }: LabView): LabAction[] {
  return messages.flatMap(({ id, kind }) => (kind === 'command' ? [{ type: 'drop', message: id }] : []));
}

function carriesSoup({ kind, rpc }: MessageView): boolean {
  return kind === 'command' && rpc?.fields.some((field) => 'value' in field && field.value === 'soup') === true;
}

/** Excludes the immediate resend of “soup” that happens when Bo gets a new connection or leader. */
const noticeableWaitMs = 100;

/** Whether Bo's resend of “soup” is in flight. A duplicate made by the user does not count. */
function hasSentAgain(task: TaskHistory): boolean {
  const { start, now } = task;
  const copiedAtMs = eventsOf(task, 'action').flatMap(({ action, atMs }) =>
    action.type === 'duplicate' ? [atMs] : [],
  );
  return now.messages.some(
    (message) =>
      carriesSoup(message) &&
      message.from === bo &&
      message.sentAtMs >= start.atMs + noticeableWaitMs &&
      !copiedAtMs.includes(message.sentAtMs),
  );
}
