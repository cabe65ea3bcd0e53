import { describe, expect, it } from 'vitest';
import { LabSession, applyFrame } from '../../../../renderer/lab/practice/session.ts';
import { lessons } from '../../../../src/simulation/lab/lessons/lessons.ts';
import { ana, bo, chen, dee, eli } from '../../../../src/simulation/lab/lessons/set-ups.ts';
import { lessonCores } from '../../../simulation/lab/cores.ts';
import type { LabRequest, TaskState } from '../../../../renderer/lab/practice/session.ts';
import type { LabAction } from '../../../../src/simulation/lab/actions.ts';
import type { LabView } from '../../../../src/simulation/lab/view/view.ts';

const cores = await lessonCores();
const write = (member: number): LabAction => ({ type: 'write', member, text: 'tent' });
const stop = (member: number): LabAction => ({ type: 'stop', member });

/** Drives one task as the window does, which looks ahead whenever a frame asks for it. */
class Attempt {
  view: LabView;
  task: TaskState;
  wasEverStuck = false;
  readonly #session = new LabSession(cores);
  readonly #looksAhead: boolean;

  constructor(lesson: string, position: number, { looksAhead = true } = {}) {
    this.#looksAhead = looksAhead;
    const frame = this.#session.handle({ type: 'begin', from: lesson, position });
    this.view = applyFrame(null, frame);
    this.task = frame.task!;
  }

  request(request: LabRequest): this {
    const frame = this.#session.handle(request);
    this.view = applyFrame(this.view, frame);
    this.task = frame.task!;
    this.wasEverStuck ||= this.task.isStuck;
    return frame.needsLookAhead && this.#looksAhead ? this.request({ type: 'look-ahead' }) : this;
  }

  act(...actions: readonly LabAction[]): this {
    return this.request({ type: 'act', actions });
  }

  wait(ms: number): this {
    for (let waited = 0; waited < ms; waited += 10)
      this.request({ type: 'show', atMs: this.view.atMs + 10, withTimeline: false });
    return this;
  }
}

describe('a task says that it is stuck', () => {
  it('once the election has happened that Ana was meant to restart before', () => {
    const attempt = new Attempt('quick-return', 1).wait(30);
    expect(attempt.task.isStuck).toBe(false);
    expect(attempt.wait(400).task).toMatchObject({ isStuck: true, done: 0 });
    expect(attempt.act({ type: 'start', member: ana }).wait(400).task).toMatchObject({ isStuck: true, done: 0 });
  });

  it.each<[string, number, LabAction[]]>([
    ['partition', 0, [{ type: 'heal-all' }]],
    ['same-order', 0, [stop(chen)]],
    ['leader-crash', 0, [stop(bo), stop(chen)]],
    ['resending', 1, []],
  ])('in lesson %s, task %i, after %j', (lesson, position, actions) => {
    expect(new Attempt(lesson, position).act(...actions).wait(200).task.isStuck).toBe(true);
  });

  it('but not at an earlier moment, and not after a restart or the automatic solution', () => {
    const late = (): Attempt => new Attempt('quick-return', 1).wait(500);
    expect(late().request({ type: 'show', atMs: 550, withTimeline: true }).task.isStuck).toBe(false);
    expect(late().request({ type: 'solve' }).task.isStuck).toBe(false);
    const restarted = late().request({ type: 'restart-task' });
    expect(restarted.task).toMatchObject({ task: 1, isStuck: false, wasReset: true });
    expect(restarted.act({ type: 'start', member: ana }).wait(500).task.done).toBe(2);
  });
});

describe('a prediction', () => {
  /** Looking ahead is slow, and happens in copies of the run. The first test shows that it changes no answer. */
  const quickAttempt = (lesson: string, position: number): Attempt =>
    new Attempt(lesson, position, { looksAhead: false });
  const questions = lessons.flatMap(({ id, tasks }) =>
    tasks.flatMap((task, position) => (task.prediction === undefined ? [] : [{ id, position, task }])),
  );

  it.each(questions)('in $id, $task.id is judged after the steps that it asks about', ({ id, position, task }) => {
    const attempt = new Attempt(id, position);
    expect(attempt.act(...task.solution!(attempt.view)).wait(1_200).task.answer).toBe(task.prediction);
  });

  // In figure 8, Eli times out even without help.
  it.each(questions.filter(({ task }) => task.id !== 'replace-entry'))(
    'in $id, $task.id is not judged if the student only presses Play',
    ({ id, position }) => expect(quickAttempt(id, position).wait(1_200).task.answer).toBeNull(),
  );

  it.each<[string, number, LabAction]>([
    ['pre-vote', 1, stop(ana)],
    ['pre-vote', 3, stop(ana)],
    ['different-logs', 1, { type: 'time-out', member: dee }],
    ['older-term', 0, { type: 'time-out', member: bo }],
  ])('in %s, task %i, is not judged after %j instead', (lesson, position, action) => {
    expect(quickAttempt(lesson, position).act(action).wait(400).task.answer).toBeNull();
  });
});

describe('a task stops asking for its steps', () => {
  it('once the student has done them all, but not at an earlier moment', () => {
    const attempt = new Attempt('split-vote', 0).act(stop(ana)).wait(50);
    const { atMs } = attempt.view;
    expect(attempt.task.isFollowed).toBe(false);
    expect(attempt.act({ type: 'align-timers' }).wait(20).task).toMatchObject({ isFollowed: true, done: 0 });
    expect(attempt.request({ type: 'show', atMs: atMs - 1, withTimeline: true }).task.isFollowed).toBe(false);
  });

  it('unless it only involves watching, or their order was wrong', () => {
    expect(new Attempt('older-term', 1).task.isFollowed).toBe(false);
    expect(new Attempt('split-vote', 0).act({ type: 'align-timers' }, stop(ana)).wait(50).task.isFollowed).toBe(false);
    expect(new Attempt('replication', 1).act(write(ana)).wait(200).act(stop(dee)).task.isFollowed).toBe(false);
  });
});

describe('a task is never called stuck', () => {
  it.each(lessons)('while a student follows the text of lesson $id, one action at a time', ({ id, tasks }) => {
    for (const [position, { solution, statements }] of tasks.entries()) {
      const attempt = new Attempt(id, position);
      const actions = solution?.(attempt.view) ?? [];
      // One menu item cuts all of a laptop's links.
      if (actions[0]?.type === 'cut') attempt.act(...actions);
      else for (const action of actions) attempt.act(action).wait(100);
      attempt.wait(1_200);
      expect([attempt.task.done, attempt.wasEverStuck], `task ${position}`).toEqual([statements.length, false]);
    }
  });

  it.each([10, 20, 30, 40, 50])('while a student watches for %i ms before splitting the vote', (ms) => {
    const attempt = new Attempt('split-vote', 0).wait(ms).act(stop(ana)).wait(100).act({ type: 'align-timers' });
    expect([attempt.wait(1_200).task.done, attempt.wasEverStuck]).toEqual([2, false]);
  });

  it('if Dee is switched off after the word has reached her, because writing again works', () => {
    const attempt = new Attempt('replication', 1).act(write(ana)).wait(200).act(stop(dee)).wait(100);
    expect(attempt.task).toMatchObject({ isFollowed: false, done: 0 });
    expect([attempt.act(write(ana)).wait(200).task.done, attempt.wasEverStuck]).toEqual([1, false]);
  });

  it.each([20, 80])('if the timers are aligned %i ms before Ana stops, because aligning again works', (ms) => {
    const attempt = new Attempt('split-vote', 0).act({ type: 'align-timers' }).wait(ms).act(stop(ana)).wait(40);
    expect([attempt.act({ type: 'align-timers' }).wait(1_200).task.done, attempt.wasEverStuck]).toEqual([2, false]);
  });

  it('after an unrelated action, or the right ones in an order that works', () => {
    const attempt = new Attempt('same-order', 0).act(write(eli)).wait(50).act({ type: 'slow-disk', member: chen });
    expect([attempt.act(write(bo)).wait(500).task.done, attempt.wasEverStuck]).toEqual([2, false]);
  });
});
