import { leaderIn } from '../view/view.ts';
import {
  allHaveLeadersLog,
  viewBefore,
  countLogsWith,
  entryAt,
  eventsOf,
  hasEvent,
  hasGivenUp,
  hasLeadersLog,
  hasOutcome,
  hasRolledBack,
  isAppliedAnywhere,
  lastLogTerm,
  isLeader,
  receivedBy,
} from './conditions.ts';
import { isRequestingVotes, isWonWith, rejectsStaleLog, displayedElectionWin } from './election-conditions.ts';
import { ana, anaLeads, bo, chen, cuts, dee, eli, fay, gus, moment } from './set-ups.ts';
import { memberAction, healLinks } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabMoment } from '../moment.ts';
import type { LabView } from '../view/view.ts';

export const partition = {
  id: 'partition',
  tasks: [
    {
      id: 'write-to-majority',
      // Ana and Bo are partitioned from the other three, who elect Chen. Ana still acts as leader, and appends “soup”.
      begin: anaLeads(
        'paper',
        5,
        700,
        cuts(ana, [2, 3, 4], 450),
        cuts(bo, [2, 3, 4], 450),
        'write,0,soup@450;time-out,2@550',
      ),
      solution: () => [{ type: 'write', member: chen, text: 'salt' }],
      statements: [
        {
          id: 'majority-commits',
          isTrue: (task) =>
            eventsOf(task, 'committed', chen).some(({ stored, voters }) => stored === 3 && voters === 5) &&
            areBothLeading(task.now) &&
            countLogsWith(task.now, 'soup') === 2,
        },
      ],
    },
    {
      id: 'heal-links',
      fits: areBothLeading,
      prediction: 'no',
      solution: healLinks,
      statements: [
        {
          id: 'old-leader-steps-down',
          isTrue: (task) =>
            eventsOf(task, 'stepped-down', ana).some(({ reason }) => reason === 'newer-term') &&
            !isLeader(task.now, ana),
        },
        {
          id: 'conflict-rolled-back',
          isTrue: (task) =>
            hasRolledBack(task, ana, 'soup') &&
            hasOutcome(task, chen, ana, 'log-truncated') &&
            leaderIn(task.now) === chen &&
            hasLeadersLog(task.now, ana),
        },
        { id: 'client-unanswered', isTrue: ({ now }) => hasGivenUp(now, 'soup') },
      ],
    },
  ],
} as const satisfies Lesson;

/** Start at 20 ms, when the connections are open. A member that connected later would get a second request. */
const figure7 = moment('figure-7;paper;7;1;20');

export const differentLogs = {
  id: 'different-logs',
  tasks: [
    {
      id: 'long-log-asks',
      begin: figure7,
      prediction: 'no',
      strays: (task) => hasEvent(task, 'elected', gus),
      solution: memberAction(gus, 'time-out'),
      statements: [
        {
          id: 'all-refuse',
          isTrue: (task) =>
            isRequestingVotes(task.now, gus) &&
            lastLogTerm(task.now, gus) === 3 &&
            [ana, bo, chen, dee, eli, fay].every(
              (voter) => rejectsStaleLog(task, voter, gus) && lastLogTerm(task.now, voter) > 3,
            ),
        },
      ],
    },
    {
      id: 'top-log-asks',
      begin: figure7,
      prediction: 'yes',
      strays: (task) => (eventsOf(task, 'elected')[0]?.member ?? ana) !== ana,
      solution: memberAction(ana, 'time-out'),
      statements: [
        {
          id: 'majority-is-enough',
          isAnswer: true,
          isTrue: (task) => {
            const victory = displayedElectionWin(task);
            const isWon = victory?.member === ana && victory.term === 8 && isWonWith(victory, 4, 7);
            return isWon && [dee, eli].every((voter) => rejectsStaleLog(task, voter, ana));
          },
        },
        { id: 'leader-steps-back', isTrue: hasSkippedBackForGus },
        { id: 'logs-repaired', isTrue: ({ now }) => leaderIn(now) === ana && allHaveLeadersLog(now) },
      ],
    },
  ],
} as const satisfies Lesson;

/**
 * Part (c) of figure 8, from 123 ms on. Ana wins term 4, and Eli stops. Her entry 3 gets lost on the way to Bo and to Chen, and
 * Chen gets “rope”.
 */
const figure8 = (atMs: number, ...later: readonly string[]): LabMoment =>
  moment(`figure-8;paper;5;1;${atMs}`, 'time-out,0@1;stop,4@29;cut,0,3@29;drop,15@42;drop,26@99', ...later);

/** Ana stops, her in-flight messages are lost, and Eli restarts. */
const withoutAna = (atMs: number): LabMoment =>
  figure8(atMs + 25, cuts(ana, [1, 2, 4], atMs), `stop,0@${atMs};heal-all@${atMs};start,4@${atMs}`);

export const olderTerm = {
  id: 'older-term',
  tasks: [
    {
      id: 'replace-entry',
      begin: withoutAna(123),
      prediction: 'yes',
      strays: ({ now }) => isAppliedAnywhere(now, 'rope'),
      solution: memberAction(eli, 'time-out'),
      statements: [
        { id: 'newer-log-wins', isTrue: hasEliWonWithMap },
        {
          id: 'majority-entry-replaced',
          isTrue: (task) =>
            isLeader(task.now, eli) &&
            [bo, chen].every(
              (member) => hasRolledBack(task, member, 'rope') && entryAt(task.now, member, 2)?.text === 'map',
            ),
        },
      ],
    },
    {
      id: 'watch-own-term',
      begin: figure8(123),
      statements: [
        {
          id: 'commits-in-own-term',
          isTrue: (task) =>
            isLeader(task.now, ana) &&
            task.now.members[ana]?.term === 4 &&
            eventsOf(task, 'committed', ana).some(({ text }) => text === 'rope'),
        },
      ],
    },
    {
      id: 'fail-to-replace',
      begin: withoutAna(215),
      prediction: 'no',
      strays: (task) => hasEvent(task, 'elected', eli),
      solution: memberAction(eli, 'time-out'),
      statements: [
        {
          id: 'no-majority',
          isTrue: (task) =>
            isRequestingVotes(task.now, eli) &&
            [bo, chen].every((voter) => rejectsStaleLog(task, voter, eli) && lastLogTerm(task.now, voter) === 4),
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** True while Ana leads with “soup” at index 6, and Chen with another entry there. */
function areBothLeading(view: LabView): boolean {
  const own = entryAt(view, ana, 6);
  const other = entryAt(view, chen, 6);
  return isLeader(view, ana) && isLeader(view, chen) && own?.text === 'soup' && other !== undefined && other !== own;
}

/** True while Ana's nextIndex for Gus is several entries lower than before one of his refusals. */
function hasSkippedBackForGus(task: TaskHistory): boolean {
  const nextIndexIn = ({ members }: LabView): number =>
    members[ana]?.peers?.find(({ member }) => member === gus)?.nextIndex ?? NaN;
  return receivedBy(task, ana).some(
    ({ from, end }) =>
      from === gus &&
      end.outcome === 'next-lowered' &&
      nextIndexIn(viewBefore(task, end.atMs)) - nextIndexIn(task.now) > 1,
  );
}

/** True if Eli has just won with a log that ended with term 3, and the logs of his voters end with earlier terms. */
function hasEliWonWithMap(task: TaskHistory): boolean {
  const victory = displayedElectionWin(task);
  if (victory?.member !== eli) return false;
  const { votes = [], log = [] } = task.now.members[eli] ?? {};
  return log.at(-2)?.term === 3 && votes.every((voter) => voter === eli || lastLogTerm(task.now, voter) < 3);
}
