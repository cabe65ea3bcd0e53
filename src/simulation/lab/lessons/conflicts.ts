import { leaderIn } from '../view/view.ts';
import {
  allHaveLeadersLog,
  eventsOf,
  has,
  hasApplied,
  hasOutcome,
  hasRefused,
  hasRequest,
  hasRolledBack,
  leads,
} from './conditions.ts';
import { ana, anaLeads, bo, chen, cuts, dee, eli, fay, gus, moment } from './set-ups.ts';
import { doAt, healLinks } from './solutions.ts';
import type { Lesson } from './lesson.ts';
import type { LabMoment } from '../moment.ts';

export const partition = {
  id: 'partition',
  tasks: [
    {
      id: 'write-to-majority',
      // Ana and Bo lose the other three, who elect Chen. Ana still leads, and appends “soup”.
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
          isTrue: (task) => has(task, 'committed', chen) && leads(task.now, ana) && !hasApplied(task.now, ana, 'soup'),
        },
      ],
    },
    {
      id: 'heal-links',
      prediction: 'no',
      solution: healLinks,
      statements: [
        { id: 'old-leader-steps-down', isTrue: (task) => has(task, 'stepped-down', ana) },
        { id: 'conflict-rolled-back', isTrue: (task) => hasRolledBack(task, ana, 'soup') },
        { id: 'client-unanswered', isTrue: ({ now }) => hasRequest(now, 'soup', 'unanswered') },
      ],
    },
  ],
} as const satisfies Lesson;

/** The connections are open by then. A member that connects later would get a second request. */
const figure7 = moment('figure-7;paper;7;1;20');

export const differentLogs = {
  id: 'different-logs',
  tasks: [
    {
      id: 'long-log-asks',
      begin: figure7,
      prediction: 'no',
      solution: doAt(gus, 'time-out'),
      statements: [
        {
          id: 'all-refuse',
          isTrue: (task) => [ana, bo, chen, dee, eli, fay].every((voter) => hasRefused(task, voter, gus)),
        },
      ],
    },
    {
      id: 'top-log-asks',
      begin: figure7,
      prediction: 'yes',
      solution: doAt(ana, 'time-out'),
      statements: [
        {
          id: 'majority-is-enough',
          isTrue: (task) => leads(task.now, ana) && hasRefused(task, dee, ana) && hasRefused(task, eli, ana),
        },
        { id: 'leader-steps-back', isTrue: (task) => hasOutcome(task, gus, ana, ['next-lowered']) },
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

/** Ana stops, together with her messages, and Eli is back. */
const withoutAna = (atMs: number): LabMoment =>
  figure8(atMs + 25, cuts(ana, [1, 2, 4], atMs), `stop,0@${atMs};heal-all@${atMs};start,4@${atMs}`);

export const olderTerm = {
  id: 'older-term',
  tasks: [
    {
      id: 'replace-entry',
      begin: withoutAna(123),
      prediction: 'yes',
      solution: doAt(eli, 'time-out'),
      statements: [
        { id: 'newer-log-wins', isTrue: ({ now }) => leads(now, eli) },
        {
          id: 'majority-entry-replaced',
          isTrue: (task) => leads(task.now, eli) && [bo, chen].every((member) => hasRolledBack(task, member, 'rope')),
        },
      ],
    },
    {
      id: 'watch-own-term',
      begin: figure8(123),
      statements: [
        {
          id: 'commits-in-own-term',
          isTrue: (task) => eventsOf(task, 'committed', ana).some(({ text }) => text === 'rope'),
        },
      ],
    },
    {
      id: 'fail-to-replace',
      begin: withoutAna(215),
      prediction: 'no',
      solution: doAt(eli, 'time-out'),
      statements: [{ id: 'no-majority', isTrue: (task) => [bo, chen].every((voter) => hasRefused(task, voter, eli)) }],
    },
  ],
} as const satisfies Lesson;
