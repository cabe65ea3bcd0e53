import { leaderIn } from '../view/view.ts';
import { eventsOf, has, hasLeadersLog, leaderState, leads } from './conditions.ts';
import { ana, anaLeads, bo, fay, moment } from './set-ups.ts';
import { doAt } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { GroupView, LabView } from '../view/view.ts';

export const newMembers = {
  id: 'new-members',
  tasks: [
    {
      id: 'free-disk',
      // Dee and Eli become voters in one step, because “rope” and the change after it wait for the full disks until then.
      begin: moment(
        '3;4;500',
        'time-out,0@1;add,3@150;pause,3@151;full-disk,1@220;full-disk,2@220;write,0,rope@225;add,4@230;resume,3@240',
      ),
      solution: doAt(bo, 'normal-disk'),
      statements: [
        { id: 'both-majorities', isTrue: ({ now }) => group(now).votersOutgoing.length > 0 },
        {
          id: 'joint-committed',
          isTrue: ({ now }) => group(now).voters.length === 5 && group(now).votersOutgoing.length === 0,
        },
        { id: 'new-majority', isTrue: ({ now }) => group(now).voters.length === 5 && isSettled(now) },
      ],
    },
    {
      id: 'add-another',
      prediction: 'no',
      solution: doAt(fay, 'add'),
      statements: [
        { id: 'learns-first', isTrue: ({ now }) => group(now).learners.includes(fay) },
        { id: 'votes-later', isTrue: ({ now }) => knowsOfVote(now, fay) && group(now).voters.length === 6 },
      ],
    },
  ],
} as const satisfies Lesson;

export const removedLeader = {
  id: 'removed-leader',
  tasks: [
    {
      id: 'remove-leader',
      begin: anaLeads('', 8),
      solution: doAt(ana, 'remove'),
      statements: [
        { id: 'leads-without-vote', isTrue: ({ now }) => leaderIn(now) === ana && !group(now).voters.includes(ana) },
        { id: 'successor-leads-at-once', isTrue: (task) => isSettled(task.now) && pauseWithoutLeaderMs(task) < 180 },
      ],
    },
    {
      id: 'add-again',
      prediction: 'no',
      solution: doAt(ana, 'add'),
      statements: [
        { id: 'learns-first', isTrue: ({ now }) => group(now).learners.includes(ana) },
        {
          id: 'votes-again',
          isTrue: (task) => knowsOfVote(task.now, ana) && !leads(task.now, ana) && !has(task, 'elected', ana),
        },
      ],
    },
  ],
} as const satisfies Lesson;

function group(view: LabView): GroupView {
  return leaderState(view)?.group ?? { voters: [], votersOutgoing: [], learners: [] };
}

function knowsOfVote(view: LabView, member: number): boolean {
  return group(view).voters.includes(member) && hasLeadersLog(view, member);
}

/** Returns the time from the end of Ana's leadership to the next election. An election timeout is 180 ms or more. */
function pauseWithoutLeaderMs(task: TaskHistory): number {
  const endedMs = eventsOf(task, 'stepped-down', ana).find(({ reason }) => reason === 'removed')?.atMs ?? -Infinity;
  return (eventsOf(task, 'elected').find(({ atMs }) => atMs > endedMs)?.atMs ?? Infinity) - endedMs;
}

/** True if everything in the leader's log is committed. Only then can the next change start. */
function isSettled(view: LabView): boolean {
  const leader = leaderState(view);
  return leader !== undefined && leader.commitIndex === leader.lastIndex;
}
