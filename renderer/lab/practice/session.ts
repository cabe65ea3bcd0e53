import { Lab } from '../../../src/simulation/lab/lab.ts';
import { hasSameFaults, labForTask, patienceMs, TaskProgress } from '../../../src/simulation/lab/lessons/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { encodeMoment } from '../../../src/simulation/lab/moment.ts';
import { StuckWatch } from './stuck-watch.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LabCores } from '../../../src/simulation/lab/bugs.ts';
import type { Answer, Lesson } from '../../../src/simulation/lab/lessons/lesson.ts';
import type { LinkedTask } from '../../../src/simulation/lab/link.ts';
import type { LabMoment, LabSetup } from '../../../src/simulation/lab/moment.ts';
import type { LabTimeline, LabView, MemberView, PastMessage } from '../../../src/simulation/lab/view/view.ts';

/** Each request gets one `LabFrame`, in the same order. */
export type LabRequest = Readonly<
  /**
   * Starts a lesson at the task with this `position`, or starts from any moment, which may be in a linked `task`.
   * `shownMs` shows an earlier time first.
   */
  | { type: 'begin'; from: string | LabMoment; position?: number; shownMs?: number; task?: LinkedTask | undefined }
  /**
   * Shows a recorded moment, or runs until this time or the next statement. The timeline is expensive, so request it
   * only a few times a second.
   */
  | { type: 'show'; atMs: number; withTimeline: boolean }
  /** Sets how many milliseconds of message history each frame includes. */
  | { type: 'keep-history'; ms: number }
  /** Returns a complete frame without changing anything. */
  | { type: 'stay' }
  /** Steps forward to the next change, or back to the previous event. */
  | { type: 'step'; isBack: boolean }
  /** Acting at a past moment discards everything after it. */
  | { type: 'act'; actions: readonly LabAction[] }
  /** Solves the current task. Discards the run if the solution no longer works there. */
  | { type: 'solve' }
  /** Discards everything after the shown moment. */
  | { type: 'continue' }
  /** Restores the most recently discarded run. */
  | { type: 'return' }
  /** Ignored unless the current task is complete, so that a repeated request skips nothing. */
  | { type: 'next-task' }
  | { type: 'restart-task' }
  /** Finds out whether the task can still be finished. This is a separate request, so that it delays no other frame. */
  | { type: 'look-ahead' }
>;

/** Contains only what changed since the last frame. */
export interface LabFrame {
  readonly view: Partial<Omit<LabView, 'members'>>;
  readonly members: readonly Partial<MemberView>[];
  /** Null if unchanged. */
  readonly history: readonly PastMessage[] | null;
  /** The end of the recording. */
  readonly endMs: number;
  readonly timeline: LabTimeline | null;
  readonly setUp: LabSetup;
  /** Null outside of lessons. */
  readonly task: TaskState | null;
  /** The encoded current moment, or null if the frame has no timeline. */
  readonly moment: string | null;
  /** Like `moment`, but for the end of the recording. */
  readonly recording: string | null;
  /** True if an action was impossible. */
  readonly isRefused: boolean;
  /** True if the request discarded a part of the recording. */
  readonly hasForked: boolean;
  /** True if a `look-ahead` request is due. */
  readonly needsLookAhead: boolean;
}

export interface TaskState extends LinkedTask {
  /** The number of statements that have become true in the run. */
  readonly done: number;
  /** Like `done`, but only up to the current moment. */
  readonly ticked: number;
  /** The value of `ticked` before it last rose. */
  readonly tickedBefore: number;
  /** How the run answers the task's question, or null if that is still undecided at the current moment. */
  readonly answer: Answer | null;
  /** Whether the task's solution is playing. Set by a `solve` request, and cleared when the user takes over. */
  readonly isSolving: boolean;
  /** Whether the task has paused the simulation until the user acts. */
  readonly isWaiting: boolean;
  /** True if the shown moment is in the task, but before its first event. */
  readonly isUntouched: boolean;
  /** True if the lesson replaced the user's run at the start of this task, or to solve it. */
  readonly wasReset: boolean;
  /** True if the task's text no longer leads to its end from here. */
  readonly isStuck: boolean;
  /** True once the user has done the steps in the task's text, and only has to watch. */
  readonly isFollowed: boolean;
  /** True if a link did part of the lesson for the user, so that finishing it does not count. */
  readonly isBorrowed: boolean;
}

/** The lab that one window shows. */
export class LabSession {
  readonly #cores: LabCores;
  #lab: Lab;
  #shownMs = 0;
  #discarded: Readonly<{ lab: Lab; shownMs: number; tasks: readonly TaskProgress[]; wasReset: boolean }> | null = null;
  /** The tasks that have begun in this run. The last one is current. */
  #tasks: readonly TaskProgress[] = [];
  #isSolving = false;
  /** True if the first of `tasks` began by replacing an earlier run of its lesson. */
  #wasReset = false;
  #isBorrowed = false;
  readonly #stuckWatch = new StuckWatch();
  #sent: LabView | null = null;
  #historyMs = 0;
  #sentHistory: readonly PastMessage[] = [];

  constructor(cores: LabCores) {
    this.#cores = cores;
    this.#lab = new Lab(cores.correct, { seed: 0, members: 1, actions: [], atMs: 0 });
  }

  handle(request: LabRequest): LabFrame {
    const before = this.#discarded;
    const isPossible = this.#perform(request);
    const hasForked = this.#discarded !== null && this.#discarded !== before;
    const isRunning = request.type === 'show' && !request.withTimeline;
    return {
      ...this.#changes(),
      history: this.#changedHistory(),
      endMs: this.#lab.nowMs,
      timeline: isRunning ? null : this.#lab.timeline(),
      setUp: this.#lab.setUp,
      task: this.#taskState(),
      moment: isRunning ? null : encodeMoment(this.#lab.moment(this.#shownMs)),
      recording: isRunning ? null : encodeMoment(this.#lab.moment()),
      isRefused: !isPossible,
      hasForked,
      needsLookAhead: !this.#isSolving && this.#progress !== null && this.#stuckWatch.isDue(this.#progress, this.#lab),
    };
  }

  get #progress(): TaskProgress | null {
    return this.#tasks.at(-1) ?? null;
  }

  /** Returns false if an action was impossible. */
  #perform(request: LabRequest): boolean {
    switch (request.type) {
      case 'begin':
        this.#begin(request.from, request.position ?? 0, request.task);
        this.#shownMs = Math.min(this.#lab.nowMs, request.shownMs ?? Infinity);
        return true;
      case 'show':
        this.#advance(request.atMs);
        return true;
      case 'keep-history':
        this.#historyMs = request.ms;
        return true;
      case 'stay':
        return true;
      case 'step':
        this.#step(request.isBack);
        return true;
      case 'act':
        this.#isSolving = false;
        return this.#act(request.actions);
      case 'solve': {
        this.#reachSolvableMoment();
        this.#isSolving = true;
        return this.#act(this.#progress?.task.solution?.(this.#lab.view()) ?? []);
      }
      case 'continue':
        this.#fork();
        return true;
      case 'return':
        if (this.#discarded === null) return false;
        ({ lab: this.#lab, shownMs: this.#shownMs, tasks: this.#tasks, wasReset: this.#wasReset } = this.#discarded);
        this.#discarded = null;
        this.#isSolving = false;
        return true;
      case 'next-task':
        this.#startNextTask();
        return true;
      case 'restart-task':
        this.#discarded = null;
        this.#isSolving = false;
        if (this.#progress !== null) this.#restartAt(this.#progress.lesson, this.#progress.position);
        return true;
      case 'look-ahead':
        if (this.#progress !== null) this.#stuckWatch.lookAhead(this.#progress, this.#lab);
        return true;
    }
  }

  #begin(from: string | LabMoment, position: number, task?: LinkedTask): void {
    const lesson = lessons.find(({ id }) => id === (task?.lesson ?? from));
    this.#discarded = null;
    this.#tasks = [];
    this.#isSolving = this.#wasReset = this.#isBorrowed = false;
    if (typeof from !== 'string') {
      if (lesson === undefined || task === undefined) this.#lab = this.#labAt(from);
      else this.#replayTask(from, lesson, task);
    } else if (lesson === undefined) throw new Error('There is no such lesson.');
    else this.#restartAt(lesson, position);
  }

  #labAt(moment: LabMoment): Lab {
    return new Lab(this.#cores[moment.bug ?? 'correct'], moment);
  }

  /** Replays a linked task, to tick off the statements that were true at the linked moment. */
  #replayTask(moment: LabMoment, lesson: Lesson, { task, atMs, earlierActions }: LinkedTask): void {
    const lab = this.#labAt({ ...moment, atMs, actions: moment.actions.slice(0, earlierActions) });
    const progress = new TaskProgress(lesson, task, lab);
    const runTo = (toMs: number): void => {
      // A link may be hours long, and checking is slow.
      progress.run(lab, Math.min(toMs, lab.nowMs + patienceMs));
      lab.advance(toMs);
    };
    for (const timed of moment.actions.slice(earlierActions)) {
      runTo(timed.atMs);
      lab.act(timed.action);
      progress.update(lab);
    }
    runTo(moment.atMs);
    this.#lab = lab;
    this.#tasks = [progress];
    this.#isBorrowed = task > 0 || encodeMoment(moment) !== encodeMoment(lesson.tasks[0].begin);
  }

  /** Replaces the run by one in which the task has just begun. */
  #restartAt(lesson: Lesson, position: number): void {
    this.#wasReset = this.#progress !== null;
    this.#lab = labForTask(this.#cores, lesson, position);
    this.#shownMs = this.#lab.nowMs;
    this.#tasks = [new TaskProgress(lesson, position, this.#lab)];
  }

  /** Keeps the user's run only if it fits the next task's description, and the task can be solved from there. */
  #startNextTask(): void {
    const progress = this.#progress;
    const task = progress?.lesson.tasks[progress.position + 1];
    if (progress?.isComplete !== true || task === undefined) return;
    this.#finishMillisecond();
    const lab = this.#lab;
    const tasks = this.#tasks;
    const wasReset = this.#wasReset;
    const next = new TaskProgress(progress.lesson, progress.position + 1, lab);
    this.#restartAt(next.lesson, next.position);
    this.#discarded = null;
    this.#isSolving = false;
    if (task.begin !== undefined) return;
    const fitsText = hasSameFaults(this.#lab.view(), lab.view()) && task.fits?.(lab.view()) !== false;
    if (!fitsText || !next.isSolvable(lab)) return;
    this.#wasReset = wasReset;
    this.#lab = lab;
    this.#shownMs = lab.nowMs;
    this.#tasks = [...tasks, next];
  }

  /** A lab can only be rewound to a whole millisecond. */
  #finishMillisecond(): void {
    this.#lab.advance(Math.ceil(this.#lab.nowMs));
    this.#shownMs = this.#lab.nowMs;
  }

  /** Restarts the current task if its solution no longer works. */
  #reachSolvableMoment(): void {
    const lab = this.#lab;
    const shownMs = this.#shownMs;
    const tasks = this.#tasks;
    const wasReset = this.#wasReset;
    const progress = this.#progress;
    if (progress === null) return;
    this.#fork();
    this.#finishMillisecond();
    if (this.#tasks.length === tasks.length && this.#progress?.isSolvable(this.#lab) === true) return;
    this.#restartAt(progress.lesson, progress.position);
    this.#discarded = { lab, shownMs, tasks, wasReset };
  }

  #advance(toMs: number): void {
    const lab = this.#lab;
    const progress = this.#progress;
    if (progress === null) lab.advance(toMs);
    else progress.advance(lab, toMs);
    this.#shownMs = Math.min(toMs, lab.nowMs);
  }

  /** Rounds event times up, because shared moments use whole milliseconds. */
  #step(isBack: boolean): void {
    const lab = this.#lab;
    const shownMs = this.#shownMs;
    if (!isBack && shownMs >= lab.nowMs) {
      lab.step();
      lab.advance(Math.ceil(lab.nowMs));
      this.#progress?.update(lab);
      this.#shownMs = lab.nowMs;
      return;
    }
    const times = lab.events(-1).map(({ atMs }) => Math.ceil(atMs));
    this.#shownMs = isBack
      ? (times.filter((atMs) => atMs < shownMs).at(-1) ?? 0)
      : Math.min(lab.nowMs, times.find((atMs) => atMs > shownMs) ?? lab.nowMs);
  }

  #act(actions: readonly LabAction[]): boolean {
    this.#fork();
    const isPossible = actions.map((action) => this.#lab.act(action)).includes(true);
    this.#progress?.update(this.#lab);
    if (this.#progress !== null) this.#stuckWatch.acted(this.#progress);
    this.#shownMs = this.#lab.nowMs;
    return isPossible || actions.length === 0;
  }

  /**
   * Branches off from the current moment, if it is in the past. Never rewinds into a lesson's setup, which its tasks
   * need.
   */
  #fork(): void {
    if (this.#shownMs >= this.#lab.nowMs) return;
    this.#discarded = { lab: this.#lab, shownMs: this.#shownMs, tasks: this.#tasks, wasReset: this.#wasReset };
    const [first] = this.#tasks;
    this.#lab = this.#lab.rewound(Math.max(this.#shownMs, first?.start.atMs ?? 0));
    this.#shownMs = this.#lab.nowMs;
    this.#isSolving = false;
    this.#tasks = this.#tasks.flatMap((task) => task.rewound(this.#lab) ?? []);
  }

  #taskState(): TaskState | null {
    const progress = this.#progress;
    const shownMs = this.#shownMs;
    const isSolving = this.#isSolving;
    if (progress === null) return null;
    const { lesson, position, start, done } = progress;
    const ticked = progress.doneAt(shownMs);
    const answer = progress.answerAt(shownMs);
    const isPresent = shownMs >= this.#lab.nowMs;
    const isWaiting = progress.holdsTime && isPresent;
    const isUntouched = shownMs >= start.atMs && shownMs < progress.firstEventMs;
    const isStuck = progress.hasStrayedAt(shownMs) || (!isSolving && isPresent && this.#stuckWatch.isStuck(progress));
    const hasSteps = progress.task.solution !== undefined;
    const needsSteps = isWaiting || isStuck || (isPresent && !isSolving && this.#stuckWatch.mustRepeat(progress));
    return {
      lesson: lesson.id,
      task: position,
      ...start,
      done,
      ticked,
      tickedBefore: progress.doneBeforeLatestAt(shownMs),
      answer,
      isSolving,
      isWaiting,
      isUntouched,
      wasReset: this.#wasReset && progress === this.#tasks[0],
      isStuck,
      isFollowed: hasSteps && !needsSteps && progress.isFollowedAt(this.#lab, shownMs),
      isBorrowed: this.#isBorrowed,
    };
  }

  #changedHistory(): readonly PastMessage[] | null {
    const lab = this.#lab;
    const shownMs = this.#shownMs;
    const historyMs = this.#historyMs;
    const history = historyMs === 0 ? [] : lab.messagesBetween(shownMs - historyMs, shownMs);
    if (haveSameItems(history, this.#sentHistory)) return null;
    this.#sentHistory = history;
    return history;
  }

  #changes(): Pick<LabFrame, 'view' | 'members'> {
    const previous = this.#sent;
    const next = this.#lab.view(this.#shownMs);
    const isSameTraffic = previous !== null && haveSameItems(previous.messages, next.messages);
    this.#sent = isSameTraffic ? { ...next, messages: previous.messages } : next;
    const { members, ...view } = this.#sent;
    return {
      view: changed(view, previous),
      members: members.map((member, number) => changed(member, previous?.members[number])),
    };
  }
}

/** Applies a frame to the previous view. Unchanged parts keep their identity, so they are not re-rendered. */
export function applyFrame(previous: LabView | null, { view, members }: LabFrame): LabView {
  const before = previous?.members ?? [];
  const isSame = members.length === before.length && members.every((member) => Object.keys(member).length === 0);
  const next = isSame ? before : members.map((member, number) => ({ ...before[number], ...member }) as MemberView);
  return { ...previous, ...view, members: next } as LabView;
}

function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, position) => item === b[position]);
}

function changed<Of extends object>(next: Of, previous: Of | null | undefined): Partial<Of> {
  if (previous === null || previous === undefined) return next;
  const entries = Object.entries(next) as [keyof Of, unknown][];
  return Object.fromEntries(entries.filter(([key, value]) => previous[key] !== value)) as Partial<Of>;
}
