import { leaderIn } from '../view/view.ts';
import { eventsOf, hasEvent, hasLeadersLog, hasOutcome, isOff, isLeader, receivedBy } from './conditions.ts';
import { ana, anaLeads, bo, cuts, dee, eli } from './set-ups.ts';
import { memberAction } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabMoment } from '../moment.ts';
import type { ClientRequest } from '../view/view.ts';

export const replication = {
  id: 'replication',
  tasks: [
    {
      id: 'write',
      begin: anaLeads('paper', 2),
      solution: () => [{ type: 'write', member: ana, text: 'soup' }],
      statements: [
        {
          id: 'leader-appends',
          isTrue: (task) =>
            eventsOf(task, 'appended', ana).some(({ index }) =>
              task.now.messages.some(
                (message) => message.from === ana && message.kind === 'entries' && message.index >= index,
              ),
            ),
        },
        { id: 'majority-commits', isTrue: (task) => ownCommits(task).length > 0 },
        { id: 'client-answered', isTrue: (task) => answeredCommits(task).length > 0 },
        {
          id: 'followers-apply',
          isTrue: (task) =>
            !hasEvent(task, 'elected') &&
            !hasEvent(task, 'snapshot-installed') &&
            answeredCommits(task).some((index) =>
              task.now.members.every(({ appliedIndex = 0 }) => appliedIndex >= index),
            ),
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
            ownCommits(task).some((index) => index > (task.now.members[dee]?.lastIndex ?? Infinity)),
        },
      ],
    },
    {
      id: 'restart-follower',
      fits: (start) => !hasLeadersLog(start, dee),
      solution: memberAction(dee, 'start'),
      statements: [
        {
          id: 'leader-retries',
          isTrue: (task) =>
            leaderIn(task.now) === ana &&
            hasLeadersLog(task.now, dee) &&
            hasOutcome(task, ana, dee, 'entries-accepted') &&
            !hasEvent(task, 'elected'),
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
      strays: hasCaughtUpByEntries,
      solution: memberAction(eli, 'start'),
      statements: [
        { id: 'snapshot-sent', isTrue: (task) => eventsOf(task, 'snapshot-sent', ana).some(({ to }) => to === eli) },
        {
          id: 'snapshot-installed',
          isTrue: (task) =>
            eventsOf(task, 'snapshot-installed', eli).some(
              ({ index }) => index === task.now.members[ana]?.snapshotIndex,
            ) &&
            !isOff(task.now, eli) &&
            task.now.members[eli]?.appliedIndex === task.now.members[ana]?.appliedIndex,
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** Ana is cut off, but still leads her term. Bo leads the others, and has committed “soup”. */
const deposedAna = (options: string): LabMoment =>
  anaLeads(options, 7, 720, cuts(ana, [1, 2, 3, 4], 450), 'time-out,1@550;write,1,soup@550');

/** Long enough for several heartbeat rounds. */
const longWaitMs = 150;

export const latestText = {
  id: 'latest-text',
  tasks: [
    {
      id: 'ask-careless-leader',
      begin: deposedAna('unconfirmed-read;paper'),
      prediction: 'no',
      strays: (task) => eventsOf(task, 'answered', ana)[0]?.text === 'soup',
      solution: memberAction(ana, 'read'),
      statements: [
        { id: 'old-answer', isTrue: (task) => eventsOf(task, 'answered', ana).some(({ text }) => text === 'bread') },
      ],
    },
    {
      id: 'ask-cut-off-laptop',
      begin: deposedAna('paper'),
      solution: memberAction(ana, 'read'),
      statements: [{ id: 'no-old-answer', isTrue: waitsUnheard }],
    },
    {
      id: 'ask-new-leader',
      begin: deposedAna('paper'),
      solution: memberAction(bo, 'read'),
      statements: [
        { id: 'sends-round', isTrue: hasBoSentRound },
        {
          id: 'latest-answer',
          isTrue: (task) =>
            isLeader(task.now, bo) &&
            task.now.members[bo]?.lastIndex === task.start.members[bo]?.lastIndex &&
            eventsOf(task, 'answered', bo).some(({ text }) => text === 'soup'),
        },
      ],
    },
  ],
} as const satisfies Lesson;

/** Returns the indexes of the commands that Ana has appended and committed during the task. */
function ownCommits(task: TaskHistory): number[] {
  const appended = eventsOf(task, 'appended', ana);
  return eventsOf(task, 'committed', ana)
    .filter(({ index, text }) => appended.some((entry) => entry.index === index && entry.text === text))
    .map(({ index }) => index);
}

/** Returns those of `ownCommits` that are in Ana's state machine, and whose clients have their answers. */
function answeredCommits(task: TaskHistory): number[] {
  const { members, requests = [] } = task.now;
  return ownCommits(task).filter(
    (index) => index <= (members[ana]?.appliedIndex ?? 0) && requests.some((request) => request.index === index),
  );
}

/** Another leader may still have the entries that Ana has deleted. */
function hasCaughtUpByEntries(task: TaskHistory): boolean {
  return hasLeadersLog(task.now, eli) && !hasEvent(task, 'snapshot-installed', eli);
}

/** Returns the oldest read at this leader that has waited longer than this time. */
function waitingRead({ now }: TaskHistory, leader: number, longerThanMs: number): ClientRequest | undefined {
  if (!isLeader(now, leader)) return undefined;
  return now.requests?.find(
    ({ kind, member, state, sentAtMs }) =>
      kind === 'read' && member === leader && state === 'waiting' && now.atMs - sentAtMs > longerThanMs,
  );
}

function waitsUnheard(task: TaskHistory): boolean {
  const read = waitingRead(task, ana, longWaitMs);
  return read !== undefined && receivedBy(task, ana).every(({ end }) => end.atMs < read.sentAtMs);
}

/** Waits briefly, so that the heartbeats have visibly left Bo. */
function hasBoSentRound(task: TaskHistory): boolean {
  const read = waitingRead(task, bo, 5);
  if (read === undefined) return false;
  const round = task.now.messages.filter(
    ({ from, kind, sentAtMs }) => from === bo && kind === 'heartbeat' && sentAtMs >= read.sentAtMs,
  );
  return task.now.members.every((_, member) => member === bo || round.some(({ to }) => to === member));
}
