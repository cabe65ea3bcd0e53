import { Lab } from '../lab.ts';
import { slowMotionFactor } from '../view/view.ts';
import type { LabAction } from '../actions.ts';
import type { LabCores } from '../bugs.ts';
import type { LabMoment } from '../moment.ts';
import type { LabEvent, LabView, PastMessage } from '../view/view.ts';

/**
 * A lesson's definition. Lessons, tasks and statements have IDs such as `leader-crash`, which the UI uses to look up
 * their text.
 */
export interface Lesson {
  readonly id: string;
  readonly tasks: readonly [LessonTask & { readonly begin: LabMoment }, ...LessonTask[]];
}

export interface LessonTask {
  readonly id: string;
  /** If omitted, the task continues the previous task's run. */
  readonly begin?: LabMoment;
  /**
   * For a task that continues a run, whether its text applies to this starting state. The faults are always compared as
   * well.
   */
  readonly fits?: (start: LabView) => boolean;
  /**
   * The answer to the task's question. Only the statements show that the question's premise has happened, so no other run
   * answers it.
   */
  readonly prediction?: Answer;
  /** Whether the run has taken a course that the question does not describe. From then on, nothing is ticked off. */
  readonly strays?: (since: TaskHistory) => boolean;
  /**
   * The actions behind the task's solution button. The user may find others. Omitted if the task only involves
   * watching.
   */
  readonly solution?: (view: LabView) => readonly LabAction[];
  /** Time is paused while this is true, so that a task with two actions does not become a race. */
  readonly holdsTime?: (since: TaskHistory) => boolean;
  /** These must become true in order. */
  readonly statements: readonly Statement[];
}

export type Answer = 'yes' | 'no';

export interface Statement {
  readonly id: string;
  /**
   * Must verify every name, term and count in the sentence, in both vocabularies, and that the diagram shows what it
   * says.
   */
  readonly isTrue: (since: TaskHistory) => boolean;
  /** Set if this statement already answers the task's question. Otherwise the last one does. */
  readonly isAnswer?: true;
}

/** Everything that has happened since a task started. */
export interface TaskHistory {
  readonly start: LabView;
  readonly now: LabView;
  readonly events: readonly LabEvent[];
  readonly messages: () => readonly PastMessage[];
  readonly at: (atMs: number) => LabView;
}

/** Where a task starts in a run. Time may be paused, so actions before and after that point can share a timestamp. */
export interface TaskStart {
  readonly atMs: number;
  readonly earlierActions: number;
}

/** The time limit for a solution, which is one minute of playback. */
export const patienceMs = 60_000 / slowMotionFactor;

/** The user's progress through one task. Once a statement has been true, it stays done. */
export class TaskProgress {
  readonly lesson: Lesson;
  /** The position of the task in its lesson. */
  readonly position: number;
  readonly task: LessonTask;
  holdsTime = false;
  /** The time of the first event of the task. */
  firstEventMs = Infinity;
  #doneAtMs: number[] = [];
  #strayedAtMs = Infinity;
  #begun: { readonly view: LabView; readonly earlierActions: number; readonly earlierEvents: number };

  /** `lab` must be at a whole millisecond. */
  constructor(lesson: Lesson, position: number, lab: Lab) {
    this.lesson = lesson;
    this.position = position;
    this.task = lesson.tasks[position] ?? lesson.tasks[0];
    this.#begun = {
      view: lab.view(),
      earlierActions: lab.moment().actions.length,
      earlierEvents: lab.events(lab.nowMs - 1).length,
    };
  }

  get start(): TaskStart {
    return { atMs: this.#begun.view.atMs, earlierActions: this.#begun.earlierActions };
  }

  /** The number of statements that are done. */
  get done(): number {
    return this.#doneAtMs.length;
  }

  get isComplete(): boolean {
    return this.done === this.task.statements.length;
  }

  hasStrayedAt(atMs: number): boolean {
    return this.#strayedAtMs <= atMs;
  }

  /** Whether the user had performed all the actions of the task's solution by this time, in any order. */
  isFollowedAt(lab: Lab, atMs: number): boolean {
    const { view, earlierActions } = this.#begun;
    const actions = lab.moment(atMs).actions.slice(earlierActions);
    const performed = new Set(actions.map(({ action }) => withoutText(action)));
    return (this.task.solution?.(view) ?? []).every((action) => performed.has(withoutText(action)));
  }

  /** Returns the number of statements that were done at this time. */
  doneAt(atMs: number): number {
    return this.#doneAtMs.filter((doneMs) => doneMs <= atMs).length;
  }

  /** Returns the number of statements that were done before the latest tick. Several can come true at once. */
  doneBeforeLatestAt(atMs: number): number {
    return Math.max(0, this.#doneAtMs.indexOf(this.#doneAtMs[this.doneAt(atMs) - 1] ?? NaN));
  }

  /** Returns the answer that the run had given to the task's question at this time. */
  answerAt(atMs: number): Answer | null {
    const { statements, prediction = null } = this.task;
    const ticked = statements.slice(0, this.doneAt(atMs));
    return ticked.length === statements.length || ticked.some(({ isAnswer }) => isAnswer) ? prediction : null;
  }

  /** Returns the progress for a lab returned by `Lab.rewound`, or null if the task had not started by then. */
  rewound(lab: Lab): TaskProgress | null {
    if (lab.nowMs < this.start.atMs) return null;
    const progress = new TaskProgress(this.lesson, this.position, lab);
    progress.#doneAtMs = this.#doneAtMs.filter((atMs) => atMs <= lab.nowMs);
    if (this.hasStrayedAt(lab.nowMs)) progress.#strayedAtMs = this.#strayedAtMs;
    progress.#begun = this.#begun;
    progress.update(lab);
    return progress;
  }

  /** Call this after each action. */
  update(lab: Lab): void {
    const { task } = this;
    const { view: start, earlierEvents } = this.#begun;
    const events = lab.events(start.atMs - 1).slice(earlierEvents);
    let messages: readonly PastMessage[] | undefined;
    const history: TaskHistory = {
      start,
      now: lab.view(),
      events,
      messages: () => (messages ??= lab.messagesBetween(start.atMs, lab.nowMs)),
      at: (atMs) => lab.view(atMs),
    };
    if (!this.isComplete && task.strays?.(history) === true) this.#strayedAtMs = Math.min(this.#strayedAtMs, lab.nowMs);
    while (!this.hasStrayedAt(lab.nowMs) && task.statements[this.done]?.isTrue(history) === true)
      this.#doneAtMs.push(lab.nowMs);
    this.holdsTime = this.done === 0 && task.holdsTime?.(history) === true;
    this.firstEventMs = events[0]?.atMs ?? Infinity;
  }

  /**
   * Runs the lab until `toMs`, until the next statement becomes true, or until the task pauses time. Checks every whole
   * millisecond, because some statements are only true briefly and links cannot encode fractions.
   */
  advance(lab: Lab, toMs: number): void {
    const { done } = this;
    if (this.isComplete || this.hasStrayedAt(lab.nowMs)) return lab.advance(toMs);
    while (lab.nowMs < toMs && !lab.hasEnded && !this.holdsTime && this.done === done) {
      lab.advance(Math.min(toMs, Math.floor(lab.nowMs) + 1));
      this.#updateAtFullMs(lab);
    }
  }

  #updateAtFullMs(lab: Lab): void {
    if (Number.isInteger(lab.nowMs) || lab.hasEnded) this.update(lab);
  }

  /** Like `advance`, but keeps going when one of the task's statements becomes true. */
  run(lab: Lab, toMs: number): void {
    while (!this.isComplete && lab.nowMs < toMs && !lab.hasEnded && !this.holdsTime) this.advance(lab, toMs);
  }

  /**
   * Performs the solution, apart from its first `skipped` actions, and runs the lab until the task is complete. Returns
   * false if the solution does not work.
   */
  solve(lab: Lab, skipped = 0): boolean {
    for (const action of this.task.solution?.(lab.view()).slice(skipped) ?? []) lab.act(action);
    this.update(lab);
    this.run(lab, lab.nowMs + patienceMs);
    return this.isComplete;
  }

  /** Tries the solution in a copy of the lab. */
  isSolvable(lab: Lab): boolean {
    const copy = lab.rewound(lab.nowMs);
    return this.rewound(copy)?.solve(copy) === true;
  }
}

function withoutText(action: LabAction): string {
  return JSON.stringify(action, ['type', 'member', 'from', 'to', 'message']);
}

/** Returns the lab at the start of a task, as if the earlier tasks had been solved with their solution buttons. */
export function labForTask(cores: LabCores, lesson: Lesson, position: number): Lab {
  const { begin } = lesson.tasks[position] ?? lesson.tasks[0];
  if (begin !== undefined) return new Lab(cores[begin.bug ?? 'correct'], begin);
  const lab = labForTask(cores, lesson, position - 1);
  new TaskProgress(lesson, position - 1, lab).solve(lab);
  return lab;
}

/** True if the text of a task, which was written for `expected`, is also true of `actual`. */
export function hasSameFaults(expected: LabView, actual: LabView): boolean {
  const faults = ({ members, links }: LabView): string =>
    JSON.stringify([
      // A removed member stops by itself after a random time.
      members.map(({ power, disk, absence }) => [absence === 'removed' ? 'on' : power, disk]),
      links.map(({ from, to, fault }) => `${from} ${to} ${fault}`).sort(),
      // The lesson text only ever refers to the first member as the leader.
      members[0]?.role === 'leader',
    ]);
  return faults(expected) === faults(actual);
}
