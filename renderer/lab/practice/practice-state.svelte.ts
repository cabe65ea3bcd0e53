import { prefersReducedMotion } from 'svelte/motion';
import type { runLinkPrefix } from '../../../src/api/checked-run/run-link.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { decodeLink, encodeLink, withEnds } from '../../../src/simulation/lab/link.ts';
import {
  allExtensions,
  decodeMoment,
  encodeMoment,
  exampleMoment,
  isInExample,
  type Extensions,
  type LabMoment,
  type LabSetup,
} from '../../../src/simulation/lab/moment.ts';
import {
  leaderIn,
  slowMotionFactor,
  type LabTimeline,
  type LabView,
  type PastMessage,
} from '../../../src/simulation/lab/view/view.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { OpenedRun } from '../checked/read-run.ts';
import { repairActions, restartLeaderActions, splitAction } from './composed-actions.ts';
import { CourseProgress } from './course-progress.svelte.ts';
import { keptOpenedRun, KeptRuns, type BugExample, type KeptRun } from './kept-runs.ts';
import { LabWorker } from './lab-worker.ts';
import { openingSentence, sentenceFor, type NarrationStrings } from '../sentence.ts';
import { applyFrame, type LabFrame, type LabRequest, type TaskState } from './session.ts';
import { translateView } from './translate-view.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';

/** Duplicated here, because the link decoder is loaded lazily with the screen. */
const runPrefix: typeof runLinkPrefix = 'run;';

const speeds = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10] as const;

const timelineEveryMs = 100;
/** Caps the time per frame, so that the simulation does not jump ahead after the window was hidden or busy. */
const longestFrameMs = 60;
/** The logs of most lessons already contain the first three. */
const exampleWords = ['bread', 'rope', 'map', 'tent', 'cup', 'jam', 'rice', 'pen', 'ink', 'hat'];

/** Where a run comes from. */
interface RunOrigin {
  /** The lesson ID or moment that the run started from. */
  readonly beginning: string | LabMoment;
  readonly example: BugExample | null;
}

type BeginOptions = Omit<Extract<LabRequest, { type: 'begin' }>, 'type' | 'from'>;

/** The practice lab of this window. It keeps its state while the user looks at other screens. */
export class PracticeState {
  readonly #Thread: new () => Worker;
  #worker: LabWorker | null = null;
  #view = $state.raw<LabView | null>(null);
  readonly #shownView = $derived(translateView(this.#view, i18n.messages.lab.examples));
  #setUp = $state.raw<LabSetup | null>(null);
  #timeline = $state.raw<LabTimeline>({ endMs: 0, periods: [], commitsMs: [] });
  #history = $state.raw<readonly PastMessage[]>([]);
  readonly #shownHistory = $derived(translateView(this.#history, i18n.messages.lab.examples));
  #historyMs = 0;
  #endMs = $state(0);
  #task = $state.raw<TaskState | null>(null);
  #example = $state.raw<BugExample | null>(null);
  readonly #kept = new KeptRuns();
  #hasPreviousRun = $state(this.#kept.previous !== null);
  readonly #progress = new CourseProgress();
  #isPlaying = $state(false);
  #speed = $state<number>(speeds.indexOf(1));
  #moment = '';
  #beginning: string | LabMoment = '';
  #mustResume = false;
  /** Whether a lesson has paused the simulation. Any action resumes it. */
  #isPausedByLesson = false;
  #written = 0;
  #animation = 0;
  #lastFrameMs = 0;
  #lastTimelineMs = 0;
  /** The user's answer to the question of the current task. */
  prediction = $state<'yes' | 'no' | null>(null);
  /** The screen shows this run instead of the simulation. */
  openedRun = $state.raw<OpenedRun | null>(keptOpenedRun());
  /** Called when an action was impossible, failed, discarded a part of the recording, or set the run aside. */
  onOutcome: (outcome: 'refused' | 'failed' | 'forked' | 'replaced') => void = () => undefined;

  /** `Thread` runs `worker.ts`. */
  constructor(Thread: new () => Worker) {
    this.#Thread = Thread;
  }

  /** Null until the worker has started. */
  get view(): LabView | null {
    return this.#shownView;
  }
  get timeline(): LabTimeline {
    return this.#timeline;
  }
  /** The messages of the last `historyMs` before the shown moment. */
  get history(): readonly PastMessage[] {
    return this.#shownHistory;
  }
  get historyMs(): number {
    return this.#historyMs;
  }
  /** Set this to 0 while the history is not displayed, because it is copied on every change. */
  set historyMs(ms: number) {
    if (ms === this.#historyMs) return;
    this.#historyMs = ms;
    this.#request({ type: 'keep-history', ms });
  }
  get endMs(): number {
    return this.#endMs;
  }
  /** True if the shown moment is not the last one. */
  get isPast(): boolean {
    return this.#view !== null && this.#view.atMs < this.#endMs;
  }
  /** Null outside a lesson. */
  get task(): TaskState | null {
    return this.#task;
  }
  /** The actions that solve the current task, until the user has performed them or it is complete. */
  get requestedActions(): readonly LabAction[] {
    const current = this.#task;
    if (current === null || current.isFollowed || this.#view === null) return [];
    const task = lessons.find(({ id }) => id === current.lesson)?.tasks[current.task];
    return task?.solution === undefined || current.ticked === task.statements.length ? [] : task.solution(this.#view);
  }
  get example(): BugExample | null {
    return this.#example;
  }
  get hasPreviousRun(): boolean {
    return this.#hasPreviousRun;
  }
  get extensions(): Extensions {
    return this.#setUp?.extensions ?? allExtensions;
  }
  get hasBug(): boolean {
    return this.#setUp?.bug !== undefined;
  }
  /** The completed lessons, persisted across restarts. */
  get passed(): readonly string[] {
    return this.#progress.passed;
  }
  /** Whether this tab has a run or a task to return to after a reload. */
  get hasWorkInTab(): boolean {
    return this.openedRun !== null || this.#kept.current !== null || this.#progress.placeInTab !== null;
  }
  /** Whether a task has paused the simulation until the user acts. */
  get isWaiting(): boolean {
    return this.#task?.isWaiting === true;
  }
  get isPlaying(): boolean {
    return this.#isPlaying && !this.isWaiting;
  }
  /** Whether to hide moving messages, for reduced motion. */
  get isStill(): boolean {
    return prefersReducedMotion.current && this.isPlaying;
  }
  get speed(): number {
    return speeds[this.#speed] ?? 1;
  }
  /** The current moment and its task or example, encoded for sharing. */
  get moment(): string {
    const moment = decodeMoment(this.#moment);
    const task = this.#task;
    const example = this.#example;
    if (moment === null) return this.#moment;
    if (task !== null && task.atMs <= moment.atMs) return withEnds(encodeLink({ moment, task }));
    const isExample = example !== null && example.mode !== 'challenge';
    return withEnds(encodeLink(isExample ? { moment, example: example.bug } : { moment }));
  }

  /** Returns the sentence about the shown moment. */
  sentence(words: NarrationStrings): string {
    const { view } = this;
    if (view === null) return '';
    if (this.isWaiting) return words.timeWaits;
    return this.#task?.isUntouched === true ? openingSentence(view, words) : sentenceFor(view, words);
  }

  /** Shows the lab, and resumes it if it was running. The first call returns to this tab's run or the course, or starts free practice. */
  enter(): void {
    if (this.#worker !== null) return this.release();
    if (this.#reopen(this.#kept.current)) return;
    const { place } = this.#progress;
    if (place === null) this.beginFreely(5);
    else this.begin(place.lesson, { position: place.task });
    if (prefersReducedMotion.current && place === null) this.pause();
  }

  leave(): void {
    this.hold();
  }

  /** Pauses the simulation until `release`. */
  hold(): void {
    this.#mustResume ||= this.#isPlaying;
    this.#stop();
  }

  release(): void {
    if (this.#mustResume) this.play();
  }

  begin(from: string | LabMoment, options: BeginOptions = {}, origin: Partial<RunOrigin> = {}): void {
    const { task } = options;
    const isLesson = typeof from === 'string' || task !== undefined;
    this.#worker ??= new LabWorker(new this.#Thread(), (frame) => this.#take(frame));
    this.#beginning = origin.beginning ?? task?.lesson ?? from;
    this.#example =
      origin.example ?? (isLesson || from.bug === undefined ? null : { bug: from.bug, mode: 'challenge' });
    this.#written = isLesson ? 3 : from.actions.filter(({ action }) => action.type === 'write').length;
    this.prediction = this.openedRun = null;
    if (isLesson) this.#pauseForLesson();
    else this.play();
    this.#request({ type: 'begin', from, ...options });
    this.#request({ type: 'keep-history', ms: this.#historyMs });
  }

  beginFreely(members: number, extensions = allExtensions): void {
    const seed = Math.floor(Math.random() * 2 ** 32);
    this.begin({ seed, members, extensions, takesSnapshots: true, actions: [], atMs: 0 });
  }

  /** Records the whole example, and plays it from `shownMs`. A challenge begins like the example, but without its actions. */
  beginExample(example: BugExample, shownMs = 0): void {
    const { bug, mode } = example;
    const moment = exampleMoment(bug);
    if (mode === 'challenge') this.begin({ ...moment, bug, actions: [], atMs: 0 });
    else this.begin(mode === 'on' ? { ...moment, bug } : moment, { shownMs }, { example });
  }

  beginAgain(): void {
    if (this.#example === null) this.begin(this.#beginning);
    else this.beginExample(this.#example.mode === 'changed' ? { ...this.#example, mode: 'on' } : this.#example);
  }

  /** Opens an app or web link. Returns false if it contains no moment. */
  openMoment(address: string): boolean {
    const text = address.slice(address.indexOf('#') + 1).trim();
    if (text.startsWith(runPrefix)) {
      this.openedRun = { link: text };
      return true;
    }
    const link = decodeLink(text);
    if (link === null) return false;
    const { moment, task, example } = link;
    if (example !== undefined && isInExample(moment, example)) {
      this.beginExample({ bug: example, mode: moment.bug === undefined ? 'off' : 'on' }, moment.atMs);
    } else {
      const isChanged = example !== undefined && example === moment.bug;
      this.begin(moment, { task }, { example: isChanged ? { bug: example, mode: 'changed' } : null });
    }
    if (task === undefined) this.pause();
    return true;
  }

  play(): void {
    this.#mustResume = this.#isPausedByLesson = false;
    if (this.#isPlaying) return;
    this.#isPlaying = true;
    this.#lastFrameMs = performance.now();
    this.#animation = requestAnimationFrame((now) => this.#advance(now));
  }

  pause(): void {
    this.#mustResume = this.#isPausedByLesson = false;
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
    if (actions.length === 0) return this.onOutcome('refused');
    this.#leaveExample();
    this.#request({ type: 'act', actions });
    if (this.#isPausedByLesson) this.play();
  }

  /** Writes the next example word on a laptop, by default the leader. */
  write(member = this.#view === null ? 0 : (leaderIn(this.#view) ?? 0)): void {
    const text = exampleWords[this.#written % exampleWords.length];
    if (text === undefined) return;
    this.#written += 1;
    this.act({ type: 'write', member, text });
  }

  restartLeader(): void {
    if (this.#view !== null) this.act(...restartLeaderActions(this.#view));
  }

  splitNetwork(): void {
    if (this.#view !== null) this.act(splitAction(this.#view));
  }

  repairAll(): void {
    if (this.#view !== null) this.act(...repairActions(this.#view));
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
    this.prediction = null;
    this.#pauseForLesson();
    this.#request({ type: 'next-task' });
  }

  restartTask(): void {
    this.#pauseForLesson();
    this.#request({ type: 'restart-task' });
  }

  /** Discards everything after the shown moment. */
  continueFromHere(): void {
    this.#leaveExample();
    this.#request({ type: 'continue' });
  }

  /** Restores the most recently discarded run. */
  returnToDiscarded(): void {
    this.pause();
    this.#request({ type: 'return' });
  }

  /** Restores the run that was last set aside, without losing the current one. */
  returnToPrevious(): void {
    this.#reopen(this.#kept.previous);
  }

  /** Returns false if there is no such run. */
  #reopen(kept: KeptRun | null): boolean {
    const link = kept && decodeLink(kept.link);
    if (kept === null || link === null) return false;
    const beginning = decodeMoment(kept.beginning ?? '') ?? link.task?.lesson ?? link.moment;
    this.begin(link.moment, { task: link.task, shownMs: kept.shownMs }, { beginning, example: kept.example });
    if (link.task === undefined) this.pause();
    return true;
  }

  /** Returns true if this has set another run aside. */
  #keepRun({ recording, task }: LabFrame, { beginning, example }: RunOrigin): boolean {
    const moment = recording === null ? null : decodeMoment(recording);
    if (moment === null) return false;
    const run = {
      link: encodeLink(task === null ? { moment } : { moment, task }),
      shownMs: this.#view?.atMs ?? 0,
      beginning: typeof beginning === 'string' ? null : encodeMoment(beginning),
      example,
    };
    const hasDisplaced = this.#kept.keep(task?.isBorrowed === false ? null : run);
    this.#hasPreviousRun = this.#kept.previous !== null;
    return hasDisplaced;
  }

  #pauseForLesson(): void {
    this.pause();
    this.#isPausedByLesson = true;
  }

  /** An example's description no longer applies once the user changes its actions. */
  #leaveExample(): void {
    const example = this.#example;
    if (example?.mode === 'off') this.#example = null;
    else if (example?.mode === 'on') this.#example = { ...example, mode: 'changed' };
  }

  #stop(): void {
    if (!this.#isPlaying) return;
    this.#isPlaying = false;
    cancelAnimationFrame(this.#animation);
    // The latest frame may have had no timeline.
    this.#request({ type: 'stay' });
  }

  #request(request: LabRequest): void {
    // Another run may have begun by the time that the frame arrives.
    const origin = { beginning: this.#beginning, example: this.#example };
    void this.#worker?.request(request).then((frame) => {
      if (frame === null) {
        this.pause();
        return this.onOutcome('failed');
      }
      const hasDisplaced = this.#keepRun(frame, origin);
      if (frame.isRefused) this.onOutcome('refused');
      else if (frame.hasForked) this.onOutcome('forked');
      else if (hasDisplaced) this.onOutcome('replaced');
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
      this.#request({ type: 'show', atMs: this.#view.atMs + (passedMs * this.speed) / slowMotionFactor, withTimeline });
    }
    this.#animation = requestAnimationFrame((now) => this.#advance(now));
  }

  #take(frame: LabFrame): void {
    const wasHarmless = this.#view?.harms?.length === 0;
    this.#view = applyFrame(this.#view, frame);
    if (JSON.stringify(frame.setUp) !== JSON.stringify(this.#setUp)) this.#setUp = frame.setUp;
    this.#endMs = frame.endMs;
    if (frame.history !== null) this.#history = frame.history;
    if (frame.timeline !== null) this.#timeline = frame.timeline;
    if (frame.moment !== null) this.#moment = frame.moment;
    this.#takeTask(frame.task);
    if (frame.needsLookAhead) this.#request({ type: 'look-ahead' });
    if (this.#view.broken !== null && !this.isPast) this.pause();
    // Round up: links use whole milliseconds, and the one for a solved challenge must include the failure.
    const [harm] = this.#view.harms ?? [];
    if (wasHarmless && harm !== undefined && this.#isPlaying && this.#example?.mode === 'challenge')
      this.seek(Math.ceil(harm.atMs));
  }

  #takeTask(task: TaskState | null): void {
    if (JSON.stringify(task) === JSON.stringify(this.#task)) return;
    const before = this.#task;
    this.#task = task;
    const hasTicked = task !== null && task.lesson === before?.lesson && task.done > before.done;
    if (hasTicked && this.#isPlaying) this.#pauseForLesson();
    if (task !== null) this.#progress.record(task);
  }
}
