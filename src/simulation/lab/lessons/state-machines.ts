import { hasEvent, isOff, leaderState } from './conditions.ts';
import { anaLeads, bo, dee, eli } from './set-ups.ts';
import { memberAction } from './solutions.ts';
import type { Lesson, TaskHistory } from './lesson.ts';
import type { LabView } from '../view/view.ts';

export const sameOrder = {
  id: 'same-order',
  tasks: [
    {
      id: 'write-on-two',
      begin: anaLeads('paper', 2),
      prediction: 'yes',
      solution: () => [
        { type: 'write', member: bo, text: 'soup' },
        { type: 'write', member: eli, text: 'salt' },
      ],
      statements: [
        { id: 'leader-orders', isTrue: hasLeaderOrderedTwo },
        { id: 'equal-results', isTrue: ({ start, now }) => areEqual(now, wordsOf(start).length + 2) },
      ],
    },
    {
      id: 'catch-up',
      // The same order in which the solution of the first task commits the words.
      begin: anaLeads('paper', 2, 650, 'stop,3@450;write,0,salt@460;write,0,soup@470'),
      solution: memberAction(dee, 'start'),
      statements: [
        {
          id: 'same-log-same-result',
          isTrue: (task) =>
            areEqual(task.now, wordsOf(task.start).length) && !hasEvent(task, 'snapshot-installed', dee),
        },
      ],
    },
  ],
} as const satisfies Lesson;

const wordsOf = ({ members }: LabView, member = 0): readonly string[] => members[member]?.applied ?? [];

function hasLeaderOrderedTwo({ start, now }: TaskHistory): boolean {
  const commands = leaderState(now)?.log.filter(({ kind }) => kind === 'command') ?? [];
  return commands.length >= wordsOf(start).length + 2;
}

/** Whether all members are running and have applied the same sequence of at least `words` words. */
function areEqual(view: LabView, words: number): boolean {
  const first = wordsOf(view);
  return (
    first.length >= words &&
    view.members.every((_, member) => !isOff(view, member) && wordsOf(view, member).join() === first.join())
  );
}
