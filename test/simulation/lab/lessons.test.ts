import { describe, expect, it } from 'vitest';
import { labForTask, patienceMs, TaskProgress } from '../../../src/simulation/lab/lessons/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { lessonCores } from './cores.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LabView } from '../../../src/simulation/lab/view/view.ts';

const cores = await lessonCores();
const tasks = lessons.flatMap((lesson) => lesson.tasks.map((task, position) => ({ lesson, task, position })));
/** Half as long as the longest wait for a solution, and longer than any solution takes. */
const waitMs = patienceMs / 2;

/** Returns the number of statements that become true after these actions. */
function doneAfter({ lesson, position }: (typeof tasks)[number], actions: readonly LabAction[]): number {
  const lab = labForTask(cores, lesson, position);
  const progress = new TaskProgress(lesson, position, lab);
  for (const action of actions) lab.act(action);
  progress.update(lab);
  progress.run(lab, lab.nowMs + waitMs);
  return progress.done;
}

describe.each(tasks)('Task $task.id in lesson $lesson.id', (each) => {
  const { lesson, task, position } = each;
  const solution = task.solution?.(labForTask(cores, lesson, position).view()) ?? [];
  // In figure 8, Eli times out even without help.
  const needsNoAction = task.id.startsWith('watch') || task.id === 'replace-entry';

  it('is completed by its solution, and by doing nothing only if it just asks the user to watch', () => {
    expect(doneAfter(each, solution)).toBe(task.statements.length);
    expect(doneAfter(each, []) === task.statements.length).toBe(needsNoAction);
  });

  // Find an action that must target a specific laptop. Any laptop may write, or win the first election.
  const named = solution.find((action) => action.type !== 'write' && ('member' in action || 'from' in action));
  if (named === undefined || needsNoAction) return;
  it('makes no progress if the same actions are applied to the wrong laptop', () => {
    const own = 'member' in named ? named.member : 'from' in named ? named.from : 0;
    const other = own === 3 ? 2 : 3;
    const swap = (member: number): number => (member === own ? other : member === other ? own : member);
    const actions = solution.map((action): LabAction => {
      if ('from' in action) return { ...action, from: swap(action.from), to: swap(action.to) };
      return 'member' in action ? { ...action, member: swap(action.member) } : action;
    });
    expect(doneAfter(each, actions)).toBe(0);
  });
});

describe('The lessons based on the Raft paper', () => {
  const terms = ({ members }: LabView): string[] => members.map(({ log }) => log.map(({ term }) => term).join(''));
  const lessonNamed = (name: string) => lessons.find(({ id }) => id === name)!;

  it('reproduce the logs in figure 7, and the leader wins term 8', () => {
    const lesson = lessonNamed('different-logs');
    const lab = labForTask(cores, lesson, 1);
    expect(terms(lab.view())).toEqual([
      '1114455666',
      '111445566',
      '1114',
      '11144556666',
      '111445566677',
      '1114444',
      '11122233333',
    ]);
    new TaskProgress(lesson, 1, lab).solve(lab);
    expect(terms(lab.view())).toEqual(Array(7).fill('11144556668'));
    lab.advance(lab.nowMs + 100);
    lab.act({ type: 'read', member: 0 });
    lab.advance(lab.nowMs + 100);
    expect(lab.view().event).toMatchObject({ type: 'answered', text: 'tent' });
  });

  it('reproduce parts (c), (d) and (e) of figure 8', () => {
    const lesson = lessonNamed('older-term');
    const [replaced, committed] = [0, 1].map((position) => {
      const lab = labForTask(cores, lesson, position);
      expect(terms(lab.view())).toEqual(['124', '12', '12', '1', '13']);
      new TaskProgress(lesson, position, lab).solve(lab);
      return lab.view();
    });
    // Unlike in the figure, the new leader has appended a no-op.
    expect(terms(replaced!).slice(1)).toEqual(['13', '13', expect.stringMatching(/^13?$/), '135']);
    expect(terms(committed!)).toEqual(['124', '124', '124', '1', '13']);
    expect(committed!.members[0]).toMatchObject({ commitIndex: 3, applied: ['rope'] });
  });
});
