import { prefersReducedMotion } from 'svelte/motion';
import { labBugs, type LabBugId } from '../../src/simulation/lab/bugs.ts';
import { lessons } from '../../src/simulation/lab/lessons.ts';
import { decodeMoment, type LabMoment } from '../../src/simulation/lab/moment.ts';
import { leaderIn, slowMotion, type LabTimeline, type LabView } from '../../src/simulation/lab/view.ts';
import { remember, remembered } from '../lib/window-memory.ts';
import { repairs, restartOfLeader } from './composed-actions.ts';
import { LabWorker } from './lab-worker.ts';
import { updatedView, type LabFrame, type LabRequest, type TaskState } from './session.ts';
import type { LabAction } from '../../src/simulation/lab/actions.ts';

/** A link to a moment is this address or that of the web page, `#`, and the encoded moment. */
export const practiceAddress = 'raftpad://practice';

const speeds = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10] as const;

const timelineEveryMs = 100;
/** A window that was hidden or busy does not run the missed time. */
const longestFrameMs = 60;
const passedKey = 'lab.passed';

/** The events that reveal a bug. The same events do no harm while the bug is switched off. */
export interface BugExample {
  readonly bug: LabBugId;
  readonly isOn: boolean;
}

/** The practice lab of this window. It keeps its state while the person looks at other screens. */
export class PracticeState {
  readonly #Thread: new () => Worker;
  #worker: LabWorker | null = null;
  #view = $state.raw<LabView | null>(null);
  #timeline = $state.raw<LabTimeline>({ endMs: 0, periods: [], commitsMs: [] });
  #endMs = $state(0);
  #task = $state.raw<TaskState | null>(null);
  #example = $state.raw<BugExample | null>(null);
  #passed = $state.raw<readonly string[]>([]);
  #isPlaying = $state(false);
  #speed = $state<number>(speeds.indexOf(1));
  #moment = '';
  /** A lesson, or a moment. */
  #beginning: string | LabMoment = '';
  #mustResume = false;
  #written = 0;
  #animation = 0;
  #lastFrameMs = 0;
  #lastTimelineMs = 0;
  /** Called when an action was impossible, failed, or discarded a part of the recording. */
  onOutcome: (outcome: 'refused' | 'failed' | 'forked') => void = () => undefined;

  /** `Thread` runs `worker.ts`. */
  constructor(Thread: new () => Worker) {
    this.#Thread = Thread;
    const passed = remembered(passedKey);
    if (Array.isArray(passed)) this.#passed = passed.filter((id): id is string => typeof id === 'string');
  }

  /** Null until the worker has started. */
  get view(): LabView | null {
    return this.#view;
  }
  get timeline(): LabTimeline {
    return this.#timeline;
  }
  get endMs(): number {
    return this.#endMs;
  }
  /** True if the shown moment is not the last one. */
  get isPast(): boolean {
    return this.#view !== null && this.#view.atMs < this.#endMs;
  }
  /** Null: a practice without a lesson. */
  get task(): TaskState | null {
    return this.#task;
  }
  get example(): BugExample | null {
    return this.#example;
  }
  /** The lessons that the person has completed, also before the last start. */
  get passed(): readonly string[] {
    return this.#passed;
  }
  /** True while a task holds the time. The time goes on by itself after the person has acted. */
  get isWaiting(): boolean {
    return this.#task?.isWaiting === true;
  }
  get isPlaying(): boolean {
    return this.#isPlaying && !this.isWaiting;
  }
  /** True if messages must be hidden, because they would move. */
  get isStill(): boolean {
    return prefersReducedMotion.current && this.isPlaying;
  }
  get speed(): number {
    return speeds[this.#speed] ?? 1;
  }
  /** The shown moment as a text, for other people. */
  get moment(): string {
    return this.#moment;
  }

  /** Shows the lab, which goes on if it was running. The first time, it starts with this lesson; null: without one. */
  enter(lesson: string | null): void {
    if (this.#worker !== null) return this.release();
    if (lesson === null) this.beginFreely(5);
    else this.begin(lesson);
    if (prefersReducedMotion.current) this.pause();
  }

  leave(): void {
    this.hold();
  }

  /** Stops the time until `release`. */
  hold(): void {
    this.#mustResume ||= this.#isPlaying;
    this.#stop();
  }

  release(): void {
    if (this.#mustResume) this.play();
  }

  begin(from: string | LabMoment, shownMs = Infinity): void {
    this.#worker ??= new LabWorker(new this.#Thread(), (frame) => this.#take(frame));
    this.#beginning = from;
    this.#example = typeof from === 'string' || from.bug === undefined ? null : { bug: from.bug, isOn: true };
    // The logs of most lessons already contain the first three texts.
    this.#written = typeof from === 'string' ? 3 : 0;
    this.#request({ type: 'begin', from, shownMs });
    // The first election needs no action, so it would be over before a person has read the lesson.
    if (from === lessons[0]?.id) this.pause();
    else this.play();
  }

  beginFreely(members: number): void {
    this.begin({ seed: Math.floor(Math.random() * 2 ** 32), members, actions: [], atMs: 0 });
  }

  /** Records the whole example, and plays it from its start. */
  beginExample(example: BugExample): void {
    const { bug, isOn } = example;
    const moment = decodeMoment(labBugs[bug].moment);
    if (moment === null) throw new Error(`The example of the bug ${bug} is no moment.`);
    this.begin(isOn ? { ...moment, bug } : moment, 0);
    this.#example = example;
  }

  beginAgain(): void {
    if (this.#example === null) this.begin(this.#beginning);
    else this.beginExample(this.#example);
  }

  /** Opens a link of the app or of the web page. Returns false if the link contains no moment. */
  openMoment(link: string): boolean {
    const moment = decodeMoment(link.slice(link.indexOf('#') + 1).trim());
    if (moment === null) return false;
    this.begin(moment);
    this.pause();
    return true;
  }

  play(): void {
    this.#mustResume = false;
    if (this.#isPlaying) return;
    this.#isPlaying = true;
    this.#lastFrameMs = performance.now();
    this.#animation = requestAnimationFrame((now) => this.#advance(now));
  }

  pause(): void {
    this.#mustResume = false;
    this.#stop();
  }

  toggle(): void {
    if (this.isPlaying) this.pause();
    else this.play();
  }

  changeSpeed(steps: number): void {
    this.#speed = Math.max(0, Math.min(speeds.length - 1, this.#speed + steps));
  }

  seek(atMs: number): void {
    this.pause();
    this.#request({ type: 'show', atMs, withTimeline: true });
  }

  step(isBack = false): void {
    this.pause();
    this.#request({ type: 'step', isBack });
  }

  act(...actions: readonly LabAction[]): void {
    if (actions.length === 0) this.onOutcome('refused');
    else this.#request({ type: 'act', actions });
  }

  /** Writes the next of these texts on a laptop; by default, on the one that leads. */
  write(texts: readonly string[], member = this.#view === null ? 0 : (leaderIn(this.#view) ?? 0)): void {
    const text = texts[this.#written % texts.length];
    if (text === undefined) return;
    this.#written += 1;
    this.act({ type: 'write', member, text });
  }

  restartLeader(): void {
    if (this.#view !== null) this.act(...restartOfLeader(this.#view));
  }

  repairAll(): void {
    if (this.#view !== null) this.act(...repairs(this.#view));
  }

  addLaptop(): void {
    if (this.#view !== null) this.act({ type: 'add', member: this.#view.members.length });
  }

  /** Solves the current task. */
  solve(): void {
    this.#request({ type: 'solve' });
    this.play();
  }

  nextTask(): void {
    this.#request({ type: 'next-task' });
    this.play();
  }

  /** Discards everything after the shown moment. */
  continueFromHere(): void {
    this.#request({ type: 'continue' });
  }

  /** Brings back what was discarded last. */
  returnToDiscarded(): void {
    this.pause();
    this.#request({ type: 'return' });
  }

  #stop(): void {
    if (!this.#isPlaying) return;
    this.#isPlaying = false;
    cancelAnimationFrame(this.#animation);
    // The latest frame may have had no timeline.
    this.#request({ type: 'stay' });
  }

  #request(request: LabRequest): void {
    void this.#worker?.request(request).then((frame) => {
      if (frame === null) {
        this.pause();
        this.onOutcome('failed');
      } else if (frame.isRefused) this.onOutcome('refused');
      else if (frame.hasForked) this.onOutcome('forked');
    });
  }

  /** Asks for the next frame, unless the worker is still busy. */
  #advance(nowMs: number): void {
    if (!this.#isPlaying) return;
    if (this.#worker?.isBusy === false && this.#view !== null) {
      const passedMs = Math.min(longestFrameMs, Math.max(0, nowMs - this.#lastFrameMs));
      const withTimeline = nowMs - this.#lastTimelineMs >= timelineEveryMs;
      if (withTimeline) this.#lastTimelineMs = nowMs;
      this.#lastFrameMs = nowMs;
      this.#request({ type: 'show', atMs: this.#view.atMs + (passedMs * this.speed) / slowMotion, withTimeline });
    }
    this.#animation = requestAnimationFrame((now) => this.#advance(now));
  }

  #take(frame: LabFrame): void {
    this.#view = updatedView(this.#view, frame);
    this.#endMs = frame.endMs;
    if (frame.timeline !== null) this.#timeline = frame.timeline;
    if (frame.moment !== null) this.#moment = frame.moment;
    this.#takeTask(frame.task);
    if (this.#view.broken !== null && !this.isPast) this.pause();
  }

  #takeTask(task: TaskState | null): void {
    if (JSON.stringify(task) === JSON.stringify(this.#task)) return;
    this.#task = task;
    const tasks = lessons.find(({ id }) => id === task?.lesson)?.tasks ?? [];
    const isPassed = task?.task === tasks.length - 1 && task.done === tasks.at(-1)?.statements.length;
    if (!isPassed || this.#passed.includes(task.lesson)) return;
    this.#passed = [...this.#passed, task.lesson];
    remember(passedKey, this.#passed);
  }
}
