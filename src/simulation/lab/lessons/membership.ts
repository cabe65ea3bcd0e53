import { leaderIn, votersIn } from '../view/view.ts';
import { eventsOf, hasEvent, hasLeadersLog, leaderState } from './conditions.ts';
import { campaignRequesterOf } from './election-conditions.ts';
import { ana, anaLeads, bo, fay, moment } from './set-ups.ts';
import { memberAction } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { GroupView, LabView } from '../view/view.ts';

export const newMembers = {
  id: 'new-members',
  tasks: [
    {
      id: 'free-disk',
      // Dee and Eli are promoted together, because the full disks hold up “rope” and the membership change that follows
      // it.
      begin: moment(
        '3;4;500',
        'time-out,0@1;add,3@150;pause,3@151;full-disk,1@220;full-disk,2@220;write,0,rope@225;add,4@230;resume,3@240',
      ),
      solution: memberAction(bo, 'normal-disk'),
      statements: [
        {
          id: 'both-majorities',
          isTrue: (task) =>
            leaderIn(task.now) === ana && isThreeToFive(group(task.now)) && hasAppended(task, ana, isThreeToFive),
        },
        {
          id: 'joint-committed',
          isTrue: (task) => leaderIn(task.now) === ana && isFive(group(task.now)) && hasAppended(task, ana, isFive),
        },
        { id: 'new-majority', isTrue: ({ now }) => isFive(group(now)) && isSettled(now) },
      ],
    },
    {
      id: 'add-another',
      prediction: 'no',
      solution: memberAction(fay, 'add'),
      statements: [
        { id: 'learns-first', isTrue: ({ now }) => leaderIn(now) === ana && isEmptyLearner(now, fay) },
        {
          id: 'votes-later',
          isTrue: (task) =>
            knowsOfVote(task.now, fay) &&
            group(task.now).voters.length === 6 &&
            hasAppended(task, ana, ({ voters }) => voters.includes(fay)) &&
            eventsOf(task, 'group-changed').every((change) => change.group.votersOutgoing.length === 0),
        },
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
      solution: memberAction(ana, 'remove'),
      statements: [
        {
          id: 'leads-without-vote',
          isTrue: ({ now }) => leaderIn(now) === ana && !votersIn(group(now)).includes(ana) && !isSettled(now),
        },
        { id: 'successor-leads-at-once', isTrue: (task) => isSettled(task.now) && hasHandedOver(task) },
      ],
    },
    {
      id: 'add-again',
      prediction: 'no',
      strays: (task) => hasEvent(task, 'elected', ana),
      solution: memberAction(ana, 'add'),
      statements: [
        {
          id: 'learns-first',
          isTrue: ({ now }) => isEmptyLearner(now, ana) && now.members[ana]?.term === leaderState(now)?.term,
        },
        {
          id: 'votes-again',
          isTrue: ({ now }) => knowsOfVote(now, ana),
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

function isThreeToFive({ voters, votersOutgoing }: GroupView): boolean {
  return votersOutgoing.length === 3 && voters.length === 5;
}

function isFive({ voters, votersOutgoing }: GroupView): boolean {
  return votersOutgoing.length === 0 && voters.length === 5;
}

function hasAppended(task: TaskHistory, leader: number, isMeant: (group: GroupView) => boolean): boolean {
  return eventsOf(task, 'group-changed', leader).some((change) => isMeant(change.group));
}

function isEmptyLearner(view: LabView, member: number): boolean {
  return group(view).learners.includes(member) && view.members[member]?.lastIndex === 0;
}

/** True if Ana has stepped down after her removal, and the member that she asked has won the next term and leads. */
function hasHandedOver(task: TaskHistory): boolean {
  const end = eventsOf(task, 'stepped-down', ana).find(({ reason }) => reason === 'removed');
  const victory = eventsOf(task, 'elected').find(({ term }) => term - 1 === end?.term);
  return victory !== undefined && campaignRequesterOf(task, victory) === ana && leaderIn(task.now) === victory.member;
}

/** True if everything in the leader's log is committed. Only then can the next change start. */
function isSettled(view: LabView): boolean {
  const leader = leaderState(view);
  return leader !== undefined && leader.commitIndex === leader.lastIndex;
}
