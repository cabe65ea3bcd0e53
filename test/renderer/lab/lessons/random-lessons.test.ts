import { expect, it } from 'vitest';
import { LabSession, applyFrame } from '../../../../renderer/lab/practice/session.ts';
import { Lab } from '../../../../src/simulation/lab/lab.ts';
import { lessons } from '../../../../src/simulation/lab/lessons/lessons.ts';
import { decodeMoment } from '../../../../src/simulation/lab/moment.ts';
import { Random } from '../../../../src/simulation/shared/random.ts';
import { seeds } from '../../../support/seeded-random.ts';
import { lessonCores } from '../../../simulation/lab/cores.ts';
import { drawAction } from '../../../simulation/lab/random-actions.ts';
import { claims, yesConditions, Screen } from './claims.ts';
import type { LabRequest, TaskState } from '../../../../renderer/lab/practice/session.ts';
import type { LabAction } from '../../../../src/simulation/lab/actions.ts';
import type { Lesson } from '../../../../src/simulation/lab/lessons/lesson.ts';
import type { LabView } from '../../../../src/simulation/lab/view/view.ts';
import { sampleSize } from '../../../support/thorough.ts';

const cores = await lessonCores();
const runs = sampleSize(4);
const allClaims: Readonly<Record<string, Readonly<Record<string, (screen: Screen) => boolean>>>> = claims;

/** Plays a lesson, and compares each new tick and answer with the screen. */
class Student {
  readonly errata: string[] = [];
  view: LabView;
  task: TaskState;
  readonly #lesson: Lesson;
  readonly #session = new LabSession(cores);

  constructor(lesson: Lesson) {
    const frame = this.#session.handle({ type: 'begin', from: lesson.id });
    this.#lesson = lesson;
    this.view = applyFrame(null, frame);
    this.task = frame.task!;
  }

  request(request: LabRequest): void {
    const before = this.task;
    const frame = this.#session.handle(request);
    this.view = applyFrame(this.view, frame);
    this.task = frame.task!;
    const { done, answer, task, atMs } = this.task;
    const isNewAnswer = answer !== null && before.answer === null;
    if (done <= before.done && !isNewAnswer) return;
    const link = this.#session.handle({ type: 'stay' }).moment!;
    const moment = decodeMoment(link)!;
    const screen = new Screen(
      new Lab(cores[moment.bug ?? 'correct'], { ...moment, atMs: Math.ceil(this.view.atMs) }),
      atMs,
    );
    const { id: lesson, tasks } = this.#lesson;
    for (const { id } of tasks[task]!.statements.slice(before.done, done))
      if (!allClaims[lesson]![id]!(screen)) this.errata.push(`${id} in ${link}`);
    const isYes = yesConditions[`${lesson} ${tasks[task]!.id}`];
    if (isNewAnswer && isYes !== undefined && isYes(screen) !== (answer === 'yes'))
      this.errata.push(`${answer} to ${tasks[task]!.id} in ${link}`);
  }

  /** Uses short frames, as the window does, because an answer does not pause the simulation. */
  wait(ms: number, frameMs = 10): void {
    for (let waited = 0; waited < ms && !this.isDone; waited += frameMs)
      this.request({ type: 'show', atMs: this.view.atMs + frameMs, withTimeline: false });
  }

  get isDone(): boolean {
    return this.task.done === this.#lesson.tasks[this.task.task]!.statements.length;
  }
}

/** Returns a random action, with extra weight on crashes and timeouts because they affect a run most. */
function otherAction(random: Random, view: LabView): LabAction {
  if (random.chance(0.6)) return drawAction(random, view);
  return { type: random.pick(['time-out', 'time-out', 'stop', 'start']), member: random.below(view.members.length) };
}

it.each(lessons)('the ticks and answers in lesson $id always match the screen, whatever the student does', (lesson) => {
  for (const seed of seeds(runs)) {
    const random = new Random(seed * 100 + lessons.indexOf(lesson));
    const student = new Student(lesson);
    for (const { solution } of lesson.tasks) {
      for (let turn = 0; turn < 5 && !student.isDone; turn += 1) {
        const actions = random.chance(0.35) ? (solution?.(student.view) ?? []) : [otherAction(random, student.view)];
        student.request({ type: 'act', actions });
        student.wait(random.pick([0, 10, 30, 120, 400]));
      }
      if (!student.isDone) student.request({ type: 'solve' });
      student.wait(2_500);
      expect(student.errata, `seed ${seed}`).toEqual([]);
      expect(student.isDone, `seed ${seed}`).toBe(true);
      student.request({ type: 'next-task' });
    }
  }
});
