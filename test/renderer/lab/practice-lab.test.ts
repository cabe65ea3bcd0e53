import { describe, expect, it, vi } from 'vitest';
import { faultPage } from '../../../renderer/lab/inspector/fault-items.ts';
import { sentenceFor } from '../../../renderer/lab/sentence.ts';
import { LabSession, applyFrame, type LabFrame, type LabRequest } from '../../../renderer/lab/practice/session.ts';
import { labEn } from '../../../renderer/i18n/en/lab.ts';
import { labZhCN } from '../../../renderer/i18n/zh-CN/lab.ts';
import { translateView } from '../../../renderer/lab/practice/translate-view.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { labForTask } from '../../../src/simulation/lab/lessons/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { decodeLink, encodeLink } from '../../../src/simulation/lab/link.ts';
import { decodeMoment } from '../../../src/simulation/lab/moment.ts';
import type { LabView } from '../../../src/simulation/lab/view/view.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { correctCore as core, lessonCores } from '../../simulation/lab/cores.ts';
import { drawAction } from '../../simulation/lab/random-actions.ts';

const cores = await lessonCores();

/** Runs until this time, resuming whenever the lesson pauses. */
function runTo(session: LabSession, atMs: number): LabFrame {
  for (let done = -1; ;) {
    const frame = session.handle({ type: 'show', atMs, withTimeline: true });
    if (frame.task === null || frame.task.done === done) return frame;
    ({ done } = frame.task);
  }
}

describe("a window's practice lab", () => {
  it('rebuilds the complete state from incremental frames', () => {
    const session = new LabSession(cores);
    let view: LabView | null = null;
    const handle = (request: LabRequest): LabFrame => {
      const frame = session.handle(request);
      view = applyFrame(view, frame);
      return frame;
    };
    handle({ type: 'begin', from: 'leader-crash' });
    handle({ type: 'solve' });
    for (let atMs = 450; atMs < 1500; atMs += 7.5) handle({ type: 'show', atMs, withTimeline: false });
    handle({ type: 'step', isBack: true });
    const { moment, task } = handle({ type: 'stay' });
    expect(task).toMatchObject({ lesson: 'leader-crash', task: 0, done: 3 });
    const expected = new Lab(core, decodeMoment(moment!)!).view();
    expect(view).toEqual({ ...expected, atMs: view!.atMs });
  });

  it('completes a task that the user resumes halfway through', () => {
    const session = new LabSession(cores);
    const { endMs } = session.handle({ type: 'begin', from: 'leader-crash' });
    session.handle({ type: 'solve' });
    for (const laterMs of [20, 10]) session.handle({ type: 'show', atMs: endMs + laterMs, withTimeline: true });
    expect(session.handle({ type: 'continue' }).task).toMatchObject({ isSolving: false });
    expect(runTo(session, endMs + 1_000).task).toMatchObject({ done: 3 });
  });

  it('can share a link that reproduces the exact state after each step', () => {
    const session = new LabSession(cores);
    let view = applyFrame(null, session.handle({ type: 'begin', from: 'leader-crash' }));
    for (let step = 0; step < 10; step += 1) {
      const frame = session.handle({ type: 'step', isBack: false });
      view = applyFrame(view, frame);
      expect(new Lab(core, decodeMoment(frame.moment!)!).view()).toEqual(view);
    }
  });

  it.each([0, 14, 28, 42])('waits for a slow user who splits a vote manually after %i ms', (delayMs) => {
    const session = new LabSession(cores);
    let frame = session.handle({ type: 'begin', from: 'split-vote' });
    const wait = (ms: number): void => {
      frame = runTo(session, frame.endMs + ms);
    };
    const slowly = (...actions: readonly LabAction[]): void => {
      for (const action of actions) {
        frame = session.handle({ type: 'act', actions: [action] });
        wait(1_000);
      }
    };
    wait(delayMs);
    slowly({ type: 'stop', member: 0 }, { type: 'align-timers' });
    expect(frame.task).toMatchObject({ task: 0, done: 2 });
    frame = session.handle({ type: 'next-task' });
    wait(delayMs);
    slowly({ type: 'stop', member: 0 }, { type: 'spread-timers' });
    expect(frame.task).toMatchObject({ task: 1, done: 1 });
  });

  it('stops reporting a failed pre-vote once the member hears from the leader again', () => {
    const lab = new Lab(core, decodeMoment('5;2;300;time-out,0@0;cut,0,3@300')!);
    while (lab.view().event?.type !== 'pre-vote-failed') lab.advance(lab.nowMs + 1);
    const { event } = lab.view();
    expect(sentenceFor(lab.view(), labEn)).toBe('Dee goes back to waiting without starting an election.');
    lab.act({ type: 'heal-all' });
    lab.advance(lab.nowMs + 200);
    expect(sentenceFor({ ...lab.view(), event }, labEn)).toBe('Dee hears from Ana and follows.');
  });

  it('restores a run that was discarded by acting at an earlier moment', () => {
    const session = new LabSession(cores);
    session.handle({ type: 'begin', from: 'replication' });
    session.handle({ type: 'show', atMs: 900, withTimeline: true });
    session.handle({ type: 'show', atMs: 500, withTimeline: true });
    expect(session.handle({ type: 'act', actions: [{ type: 'stop', member: 0 }] })).toMatchObject({
      hasForked: true,
      endMs: 500,
    });
    expect(session.handle({ type: 'return' })).toMatchObject({ hasForked: false, endMs: 900 });
  });
});

describe('a lesson', () => {
  const solve = { type: 'solve' } as const;
  const next = { type: 'next-task' } as const;
  const fork = { type: 'continue' } as const;
  const act = (...actions: readonly LabAction[]): LabRequest => ({ type: 'act', actions });
  const show = (atMs: number): LabRequest => ({ type: 'show', atMs, withTimeline: true });
  const cutAnaOff = act(...[1, 2, 3, 4].map((to) => ({ type: 'cut', from: 0, to }) as const));
  const heal = act({ type: 'heal-all' });
  const wait = 2_000;

  /** Plays these steps in a lesson, and returns the last frame. A numeric step waits that many milliseconds. */
  function play(lesson: string, ...steps: readonly (LabRequest | number)[]): LabFrame {
    const session = new LabSession(cores);
    return steps.reduce<LabFrame>(
      ({ endMs }, step) => (typeof step === 'number' ? runTo(session, endMs + step) : session.handle(step)),
      session.handle({ type: 'begin', from: lesson }),
    );
  }

  it.each(lessons)('$id can be finished manually, whatever the user did before each task', ({ id, tasks }) => {
    for (const seed of [0, 1, 2]) {
      const random = new Random(seed);
      const session = new LabSession(cores);
      let view = applyFrame(null, session.handle({ type: 'begin', from: id }));
      const handle = (request: LabRequest): LabFrame => {
        const frame = session.handle(request);
        view = applyFrame(view, frame);
        return frame;
      };
      for (const [position, { begin, solution, statements }] of tasks.entries()) {
        const wasReset = position > 0 && begin !== undefined;
        let { task } = handle(act(...(solution?.(view) ?? [])));
        for (let pause = 0; pause < statements.length && task!.done < statements.length; pause += 1)
          ({ task } = handle(show(view.atMs + wait)));
        expect(task, `seed ${seed}`).toMatchObject({ done: statements.length, ...(seed === 0 && { wasReset }) });
        for (let turn = 0; turn < 3 * seed; turn += 1) {
          handle(turn === 0 && seed === 1 ? heal : act(drawAction(random, view)));
          handle(show(view.atMs + random.between(0, 150)));
        }
        handle(next);
      }
    }
  });

  it.each([
    ['different-logs', 'time-out', 6],
    ['older-term', 'time-out', 4],
  ])('%s has its action %s on the first page of the menu', (name, action, member) => {
    const lesson = lessons.find(({ id }) => id === name)!;
    const view = labForTask(cores, lesson, 0).view();
    const firstPage = (requestedActions: readonly LabAction[]) =>
      faultPage({ type: 'member', member }, { view, requestedActions, act: vi.fn(), write: vi.fn() }, labEn)!.items.map(
        ({ id }) => id,
      );
    expect(firstPage([])).not.toContain(action);
    expect(firstPage(lesson.tasks[0].solution!(view))).toContain(action);
  });

  it('pauses each time one of its statements comes true', () => {
    const dones = [1, 2, 3].map(
      (times) => play('leader-crash', solve, ...Array<LabRequest>(times).fill(show(5_000))).task!.done,
    );
    expect(dones).toEqual([1, 2, 3]);
  });

  it.each(lessons.filter(({ tasks }) => tasks.length > 1))('$id moves on only from a complete task', ({ id }) => {
    expect(play(id, next).task).toMatchObject({ task: 0 });
    expect(play(id, solve, wait, next, next).task).toMatchObject({ task: 1, done: 0 });
  });

  it('tells the user if it resets the laptops for a task', () => {
    expect(play('partition', solve, 100, heal, 300, next).task).toMatchObject({ task: 1, done: 0, wasReset: true });
  });

  it('reports that solving had to restart the task, until the user returns to the old run', () => {
    const stopMajority = act(...[0, 2, 3].map((member) => ({ type: 'stop', member }) as const));
    expect(play('same-order', stopMajority, solve).task?.wasReset).toBe(true);
    expect(play('same-order', stopMajority, solve, { type: 'return' }).task?.wasReset).toBe(false);
  });

  it('about ordering keeps the committed words in order for its second task', () => {
    const applied = ({ moment }: LabFrame) => new Lab(core, decodeMoment(moment!)!).view().members[0]?.applied;
    expect(applied(play('same-order', solve, wait, next))).toEqual(applied(play('same-order', solve, wait)));
  });

  it('can be shared as a link, with its task and progress', () => {
    const { moment, task } = play('partition', solve, 100, next, solve, show(5_000));
    const link = decodeLink(encodeLink({ moment: decodeMoment(moment!)!, task: task! }))!;
    const opened = new LabSession(cores).handle({ type: 'begin', from: link.moment, task: link.task });
    expect(opened).toMatchObject({ moment, task: { lesson: 'partition', task: 1, done: 1 } });
  });

  it('counts as the user’s own only if its link is to the very beginning', () => {
    const isBorrowed = ({ moment, task }: LabFrame): boolean | undefined =>
      new LabSession(cores).handle({ type: 'begin', from: decodeMoment(moment!)!, task: task! }).task?.isBorrowed;
    const later = [play('partition', solve), play('first-election', 100), play('split-vote', solve, wait, next)];
    expect(later.map(isBorrowed)).toEqual([true, true, true]);
    expect(isBorrowed(play('partition'))).toBe(false);
  });

  it.each([
    'lesson,unknown,0,0,0',
    'lesson,partition,9,0,0',
    'lesson,partition,0,101,0',
    'lesson,partition,0,0,1',
    'example,unknown',
  ])('is left out of a link that starts with %s', (prefix) =>
    expect(decodeLink(`${prefix};5;7;100`)).toEqual({ moment: decodeMoment('5;7;100') }),
  );

  it('shows its example words in Chinese', () => {
    for (const { id } of lessons) {
      const { members } = translateView(applyFrame(null, play(id)), labZhCN.examples);
      const texts = members.flatMap(({ log, applied }) => [...log.map(({ text }) => text), ...applied!]);
      expect(texts.join(''), id).not.toMatch(/[a-z]/);
    }
  });

  it('can still be solved automatically after the user has made the task impossible', () => {
    expect(play('leader-crash', cutAnaOff, wait, solve, wait).task).toMatchObject({ task: 0, done: 3 });
    expect(play('partition', heal, wait, solve, wait).task).toMatchObject({ task: 0, done: 1 });
  });

  it('can still be solved automatically if the user made the task impossible before it began', () => {
    expect(play('partition', solve, wait, heal, wait, next, solve, wait).task).toMatchObject({ task: 1, done: 3 });
  });

  it('solves the current task even if the timeline is rewound to an earlier one', () => {
    expect(play('leader-crash', solve, wait, next, show(460), solve, wait).task).toMatchObject({ task: 1, done: 2 });
  });

  it('reports that it is waiting for a choice, until the automatic solution makes it', () => {
    const steps = [act({ type: 'stop', member: 0 }), wait];
    expect(play('split-vote', ...steps).task).toMatchObject({ isWaiting: true });
    expect(play('split-vote', ...steps, solve, wait).task).toMatchObject({ isWaiting: false, done: 2 });
  });

  it('offers the automatic solution again if the user interrupts it', () => {
    expect(play('leader-crash', solve, act({ type: 'start', member: 0 })).task).toMatchObject({ isSolving: false });
  });

  it.each([0, 500])('returns to the first task if the user resumes from %i ms, before the crash', (atMs) => {
    const steps = [100, solve, wait, next, 100, show(atMs), fork, wait];
    expect(play('leader-crash', ...steps).task).toMatchObject({ task: 0, done: 0 });
    expect(play('leader-crash', ...steps, solve, wait).task).toMatchObject({ task: 0, done: 3 });
    expect(play('leader-crash', ...steps, { type: 'return' }).task).toMatchObject({ task: 1, done: 0 });
  });
});
