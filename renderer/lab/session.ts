import { Lab } from '../../src/simulation/lab/lab.ts';
import { TaskProgress } from '../../src/simulation/lab/lesson.ts';
import { lessons } from '../../src/simulation/lab/lessons.ts';
import { encodeMoment } from '../../src/simulation/lab/moment.ts';
import type { LabAction } from '../../src/simulation/lab/actions.ts';
import type { LabCores } from '../../src/simulation/lab/bugs.ts';
import type { Lesson } from '../../src/simulation/lab/lesson.ts';
import type { LabMoment } from '../../src/simulation/lab/moment.ts';
import type { LabTimeline, LabView, MemberView } from '../../src/simulation/lab/view.ts';

/** Each request gets one `LabFrame`, in the same order. */
export type LabRequest = Readonly<
  /** Starts from the beginning of a lesson, or from any moment. `shownMs` shows an earlier time first. */
  | { type: 'begin'; from: string | LabMoment; shownMs?: number }
  /** Shows a recorded moment, or runs until this time. The timeline is slow: request it a few times a second. */
  | { type: 'show'; atMs: number; withTimeline: boolean }
  /** Only returns a complete frame. */
  | { type: 'stay' }
  /** To the next change, or to the event before. */
  | { type: 'step'; isBack: boolean }
  /** At an earlier moment, this discards everything after the moment. */
  | { type: 'act'; actions: readonly LabAction[] }
  /** Solves the current task. Discards the run if the solution no longer works there. */
  | { type: 'solve' }
  /** Discards everything after the shown moment. */
  | { type: 'continue' }
  /** Brings back the latest discarded run. */
  | { type: 'return' }
  | { type: 'next-task' }
>;

/** Contains only what changed since the last frame. */
export interface LabFrame {
  readonly view: Partial<Omit<LabView, 'members'>>;
  readonly members: readonly Partial<MemberView>[];
  /** The end of the recording. */
  readonly endMs: number;
  readonly timeline: LabTimeline | null;
  /** Null outside of lessons. */
  readonly task: TaskState | null;
  /** The shown moment as a short text. Null without a timeline. */
  readonly moment: string | null;
  /** True if an action was impossible. */
  readonly isRefused: boolean;
  /** True if the request discarded a part of the recording. */
  readonly hasForked: boolean;
}

export interface TaskState {
  readonly lesson: string;
  /** The position of the task in its lesson. */
  readonly task: number;
  /** The number of statements that are true. */
  readonly done: number;
  /** True after `solve`. */
  readonly isSolving: boolean;
  /** True while the task holds the time until the person acts. */
  readonly isWaiting: boolean;
}

/** The lab that one window shows. */
export class LabSession {
  private readonly cores: LabCores;
  private lab: Lab;
  private shownMs = 0;
  private discarded: Readonly<{ lab: Lab; shownMs: number; tasks: readonly TaskProgress[] }> | null = null;
  private lesson: Lesson | null = null;
  /** The tasks that have begun. The last one is current. */
  private tasks: readonly TaskProgress[] = [];
  private isSolving = false;
  private sent: LabView | null = null;

  constructor(cores: LabCores) {
    this.cores = cores;
    this.lab = new Lab(cores.correct, { seed: 0, members: 1, actions: [], atMs: 0 });
  }

  handle(request: LabRequest): LabFrame {
    const before = this.discarded;
    const isPossible = this.perform(request);
    const hasForked = this.discarded !== null && this.discarded !== before;
    const isRunning = request.type === 'show' && !request.withTimeline;
    return {
      ...this.changes(),
      endMs: this.lab.nowMs,
      timeline: isRunning ? null : this.lab.timeline(),
      task: this.taskState(),
      moment: isRunning ? null : encodeMoment(this.lab.moment(this.shownMs)),
      isRefused: !isPossible,
      hasForked,
    };
  }

  private get progress(): TaskProgress | null {
    return this.tasks.at(-1) ?? null;
  }

  /** Returns false if an action was impossible. */
  private perform(request: LabRequest): boolean {
    switch (request.type) {
      case 'begin':
        this.begin(request.from);
        this.shownMs = Math.min(this.lab.nowMs, request.shownMs ?? Infinity);
        return true;
      case 'show':
        this.advance(request.atMs);
        return true;
      case 'stay':
        return true;
      case 'step':
        this.step(request.isBack);
        return true;
      case 'act':
        this.isSolving = false;
        return this.act(request.actions);
      case 'solve': {
        this.reachSolvableMoment();
        this.isSolving = true;
        return this.act(this.progress?.task.solution(this.lab.view()) ?? []);
      }
      case 'continue':
        this.fork();
        return true;
      case 'return':
        if (this.discarded === null) return false;
        ({ lab: this.lab, shownMs: this.shownMs, tasks: this.tasks } = this.discarded);
        this.discarded = null;
        this.isSolving = false;
        return true;
      case 'next-task':
        this.startNextTask();
        return true;
    }
  }

  private begin(from: string | LabMoment): void {
    this.lesson = lessons.find(({ id }) => id === from) ?? null;
    const moment = typeof from === 'string' ? this.lesson?.begin : from;
    if (moment === undefined) throw new Error('There is no such lesson.');
    this.lab = new Lab(this.cores[moment.bug ?? 'correct'], moment);
    this.discarded = null;
    this.tasks = [];
    this.startNextTask();
  }

  private startNextTask(): void {
    const task = this.lesson?.tasks[this.tasks.length];
    this.isSolving = false;
    if (task === undefined) return;
    this.finishMillisecond();
    this.tasks = [...this.tasks, new TaskProgress(task, this.lab)];
  }

  /** A lab can be rewound only to a full millisecond. */
  private finishMillisecond(): void {
    this.lab.advance(Math.ceil(this.lab.nowMs));
    this.shownMs = this.lab.nowMs;
  }

  /**
   * Tries the solution of the current task in a copy of the lab. If that fails, the lesson begins again with the solutions of
   * the earlier tasks. The start of the task is not enough, because a person may have done the harm before.
   */
  private reachSolvableMoment(): void {
    const { lab, shownMs, tasks, lesson } = this;
    if (lesson === null) return;
    this.fork();
    this.finishMillisecond();
    const copy = this.lab.rewound(this.lab.nowMs);
    if (this.tasks.length === tasks.length && this.progress?.rewound(copy)?.solve(copy) === true) return;
    this.begin(lesson.id);
    this.discarded = { lab, shownMs, tasks };
    while (this.tasks.length < tasks.length) {
      this.progress?.solve(this.lab);
      this.startNextTask();
    }
  }

  /** Checks the statements of a task after each millisecond, because some are true only for a moment. */
  private advance(toMs: number): void {
    const { lab, progress } = this;
    while (lab.nowMs < toMs && !lab.hasEnded && progress?.holdsTime !== true) {
      lab.advance(progress === null || progress.isComplete ? toMs : Math.min(toMs, lab.nowMs + 1));
      progress?.update(lab);
    }
    this.shownMs = Math.min(toMs, lab.nowMs);
  }

  /** Shows events at the next full millisecond, because a shared moment has no fractions. */
  private step(isBack: boolean): void {
    const { lab, shownMs } = this;
    if (!isBack && shownMs >= lab.nowMs) {
      lab.step();
      lab.advance(Math.ceil(lab.nowMs));
      this.progress?.update(lab);
      this.shownMs = lab.nowMs;
      return;
    }
    const times = lab.events(-1).map(({ atMs }) => Math.ceil(atMs));
    this.shownMs = isBack
      ? (times.filter((atMs) => atMs < shownMs).at(-1) ?? 0)
      : Math.min(lab.nowMs, times.find((atMs) => atMs > shownMs) ?? lab.nowMs);
  }

  private act(actions: readonly LabAction[]): boolean {
    this.fork();
    const isPossible = actions.map((action) => this.lab.act(action)).includes(true);
    this.progress?.update(this.lab);
    this.shownMs = this.lab.nowMs;
    return isPossible || actions.length === 0;
  }

  /** Continues from the shown moment, if that is not the last one. A lesson keeps its set-up, which its tasks need. */
  private fork(): void {
    if (this.shownMs >= this.lab.nowMs) return;
    this.discarded = { lab: this.lab, shownMs: this.shownMs, tasks: this.tasks };
    const begin = this.lesson?.begin;
    const isInSetUp = begin !== undefined && this.shownMs < begin.atMs;
    this.lab = isInSetUp ? new Lab(this.cores.correct, begin) : this.lab.rewound(this.shownMs);
    this.shownMs = this.lab.nowMs;
    this.isSolving = false;
    this.tasks = this.tasks.flatMap((task) => task.rewound(this.lab) ?? []);
  }

  private taskState(): TaskState | null {
    const { lesson, progress, isSolving } = this;
    const task = this.tasks.length - 1;
    if (lesson === null || progress === null) return null;
    const isWaiting = progress.holdsTime && this.shownMs >= this.lab.nowMs;
    return { lesson: lesson.id, task, done: progress.done, isSolving, isWaiting };
  }

  private changes(): Pick<LabFrame, 'view' | 'members'> {
    const previous = this.sent;
    const next = this.lab.view(this.shownMs);
    const isSameTraffic =
      previous?.messages.length === next.messages.length &&
      next.messages.every((message, position) => message === previous.messages[position]);
    this.sent = isSameTraffic ? { ...next, messages: previous.messages } : next;
    const { members, ...view } = this.sent;
    return {
      view: changed(view, previous),
      members: members.map((member, number) => changed(member, previous?.members[number])),
    };
  }
}

/** Puts a frame together with the view before. Unchanged parts stay the same objects, so that they need no update. */
export function updatedView(previous: LabView | null, { view, members }: LabFrame): LabView {
  const before = previous?.members ?? [];
  const isSame = members.length === before.length && members.every((member) => Object.keys(member).length === 0);
  const next = isSame ? before : members.map((member, number) => ({ ...before[number], ...member }) as MemberView);
  return { ...previous, ...view, members: next } as LabView;
}

function changed<Of extends object>(next: Of, previous: Of | null | undefined): Partial<Of> {
  if (previous === null || previous === undefined) return next;
  const entries = Object.entries(next) as [keyof Of, unknown][];
  return Object.fromEntries(entries.filter(([key, value]) => previous[key] !== value)) as Partial<Of>;
}
