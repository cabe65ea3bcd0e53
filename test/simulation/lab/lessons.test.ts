import { describe, expect, it } from 'vitest';
import { Raft, limits, recoverFromLostMajority } from '../../../src/raft/raft.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { TaskProgress } from '../../../src/simulation/lab/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons.ts';
import { figure8 } from '../../../src/simulation/lab/lessons/set-ups.ts';
import { slowMotion } from '../../../src/simulation/lab/view.ts';
import { allMutations } from '../../../src/simulation/mutations/all.ts';
import { loadCore } from '../load-core.ts';
import { mutatedCore } from '../mutated-core.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LessonTask } from '../../../src/simulation/lab/lesson.ts';

const core = { Raft, limits, recoverFromLostMajority };
/** A minute on the screen. */
const patienceMs = 60_000 / slowMotion;

/** Returns the statements that do not become true after these actions. */
function openStatements(lab: Lab, task: LessonTask, actions: readonly LabAction[] = []): string[] {
  const progress = new TaskProgress(task, lab);
  for (const action of actions) expect(lab.act(action), JSON.stringify(action)).toBe(true);
  const endMs = lab.nowMs + patienceMs;
  while (!progress.isComplete && lab.nowMs < endMs) {
    lab.advance(lab.nowMs + 1);
    progress.update(lab);
  }
  return task.statements.slice(progress.done).map(({ id }) => id);
}

describe.each(lessons.map((lesson) => [lesson.id, lesson] as const))('The lesson %s', (_, { begin, tasks }) => {
  it.each([0, 1234])('is solved by the actions of its tasks, with a pause of %i ms before each', (pauseMs) => {
    const lab = new Lab(core, begin);
    for (const task of tasks) {
      lab.advance(lab.nowMs + (task.id.startsWith('watch') ? 0 : pauseMs));
      expect(openStatements(lab, task, task.solution(lab.view())), task.id).toEqual([]);
    }
    expect(lab.view().broken).toBe(null);
  });

  it('has only statements that are false before, and stay false without an action unless the task says “watch”', () => {
    const lab = new Lab(core, begin);
    for (const task of tasks) {
      const start = lab.view();
      const ids = task.statements.map(({ id }) => id);
      const areTrue = task.statements.filter(({ isTrue }) => isTrue({ start, now: start, events: [] }));
      expect(areTrue.map(({ id }) => id)).toEqual([]);
      expect(openStatements(lab.rewound(lab.nowMs), task)).toEqual(task.id.startsWith('watch') ? [] : ids);
      openStatements(lab, task, task.solution(start));
    }
  });
});

it('The lesson older-term shows an entry that a leader without the rule would have committed', async () => {
  const bug = 'a leader commits entries of older terms by counting';
  await using mutated = await mutatedCore(allMutations.find(({ name }) => name === bug)!);
  expect(new Lab(await loadCore(mutated.url), figure8).view().broken?.rule).toBe('current-term-commit');
});
