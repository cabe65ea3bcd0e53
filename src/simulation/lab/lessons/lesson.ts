import { Lab } from '../lab.ts';
import { slowMotion } from '../view/view.ts';
import type { LabAction } from '../actions.ts';
import type { LabCores } from '../bugs.ts';
import type { LabMoment } from '../moment.ts';
import type { LabEvent, LabView, PastMessage } from '../view/view.ts';

/** A lesson as data. The interface has the texts for each `id`. Lessons, tasks and statements use names such as `leader-crash`. */
export interface Lesson {
  readonly id: string;
  readonly tasks: readonly [LessonTask & { readonly begin: LabMoment }, ...LessonTask[]];
}

export interface LessonTask {
  readonly id: string;
  /** Absent: the task continues the run of the task before. */
  readonly begin?: LabMoment;
  /** For a task that continues a run: true if the task's text describes this start. Equal faults are checked anyway. */
  readonly fits?: (start: LabView) => boolean;
  /** The answer to the task's question in a run in which all statements become true. */
  readonly prediction?: Answer;
  /** Returns the answer that the run has given before that, or null. After the other answer, no statement ticks. */
  readonly answer?: (since: TaskHistory) => Answer | null;
  /** The actions that solve the task, for a button. A person may also find other ones. Absent: it is enough to watch. */
  readonly solution?: (view: LabView) => readonly LabAction[];
  /** Time stands still while this is true, so that a task with two actions is no race. */
  readonly holdsTime?: (since: TaskHistory) => boolean;
  /** They become true one after the other. */
  readonly statements: readonly Statement[];
}

export type Answer = 'yes' | 'no';

export interface Statement {
  readonly id: string;
  /** Checks every name, term and count of the sentence, in both vocabularies, and that the picture shows the sentence. */
  readonly isTrue: (since: TaskHistory) => boolean;
}

/** The time from the start of a task until now. */
export interface TaskHistory {
  readonly start: LabView;
  readonly now: LabView;
  readonly events: readonly LabEvent[];
  readonly messages: () => readonly PastMessage[];
  readonly at: (atMs: number) => LabView;
}

/** The start of a task in a run. Time may stand still, so actions before and after the start may have the same time. */
export interface TaskStart {
  readonly atMs: number;
  readonly earlierActions: number;
}

/** The longest time that a solution may take: a minute on the screen. */
export const patienceMs = 60_000 / slowMotion;

/** The progress of a person in one task. A statement that was true once stays done. */
export class TaskProgress {
  readonly lesson: Lesson;
  /** The position of the task in its lesson. */
  readonly position: number;
  readonly task: LessonTask;
  holdsTime = false;
  /** The time of the first event of the task. */
  firstEventMs = Infinity;
  private doneAtMs: number[] = [];
  private answered: { readonly answer: Answer; readonly atMs: number } | null = null;
  private begun: { readonly view: LabView; readonly earlierActions: number; readonly earlierEvents: number };

  /** The time of `lab` must be a full millisecond. */
  constructor(lesson: Lesson, position: number, lab: Lab) {
    this.lesson = lesson;
    this.position = position;
    this.task = lesson.tasks[position] ?? lesson.tasks[0];
    this.begun = {
      view: lab.view(),
      earlierActions: lab.moment().actions.length,
      earlierEvents: lab.events(lab.nowMs - 1).length,
    };
  }

  get start(): TaskStart {
    return { atMs: this.begun.view.atMs, earlierActions: this.begun.earlierActions };
  }

  /** The number of statements that are done. */
  get done(): number {
    return this.doneAtMs.length;
  }

  get isComplete(): boolean {
    return this.done === this.task.statements.length;
  }

  /** True if the run has answered the question differently than the statements do. */
  private get hasStrayed(): boolean {
    return this.answered !== null && this.answered.answer !== this.task.prediction;
  }

  /** Returns the number of statements that were done at this time. */
  doneAt(atMs: number): number {
    return this.doneAtMs.filter((doneMs) => doneMs <= atMs).length;
  }

  /** Returns the answer that the run had given to the task's question at this time. */
  answerAt(atMs: number): Answer | null {
    return this.answered !== null && this.answered.atMs <= atMs ? this.answered.answer : null;
  }

  /** Returns the progress at the time of a result of `Lab.rewound`. Null: the task began later. */
  rewound(lab: Lab): TaskProgress | null {
    if (lab.nowMs < this.start.atMs) return null;
    const progress = new TaskProgress(this.lesson, this.position, lab);
    progress.doneAtMs = this.doneAtMs.filter((atMs) => atMs <= lab.nowMs);
    progress.answered = this.answerAt(lab.nowMs) === null ? null : this.answered;
    progress.begun = this.begun;
    progress.update(lab);
    return progress;
  }

  /** Call this after each action. */
  update(lab: Lab): void {
    const { task } = this;
    const { view: start, earlierEvents } = this.begun;
    const events = lab.events(start.atMs - 1).slice(earlierEvents);
    let messages: readonly PastMessage[] | undefined;
    const history: TaskHistory = {
      start,
      now: lab.view(),
      events,
      messages: () => (messages ??= lab.messagesBetween(start.atMs, lab.nowMs)),
      at: (atMs) => lab.view(atMs),
    };
    this.noteAnswer(task.answer?.(history) ?? null, lab);
    while (!this.hasStrayed && task.statements[this.done]?.isTrue(history) === true) this.doneAtMs.push(lab.nowMs);
    if (this.isComplete) this.noteAnswer(task.prediction ?? null, lab);
    this.holdsTime = this.done === 0 && task.holdsTime?.(history) === true;
    this.firstEventMs = events[0]?.atMs ?? Infinity;
  }

  /** The first answer stays. */
  private noteAnswer(answer: Answer | null, { nowMs }: Lab): void {
    if (answer !== null) this.answered ??= { answer, atMs: nowMs };
  }

  /**
   * Runs the lab until this time, until the next statement is true, or until the task holds the time. Checks at each full
   * millisecond, because some statements are true only for a moment, and a link has no fractions.
   */
  advance(lab: Lab, toMs: number): void {
    const { done } = this;
    if (this.isComplete || this.hasStrayed) return lab.advance(toMs);
    while (lab.nowMs < toMs && !lab.hasEnded && !this.holdsTime && this.done === done) {
      lab.advance(Math.min(toMs, Math.floor(lab.nowMs) + 1));
      this.#updateAtFullMs(lab);
    }
  }

  #updateAtFullMs(lab: Lab): void {
    if (Number.isInteger(lab.nowMs) || lab.hasEnded) this.update(lab);
  }

  /** Like `advance`, but goes on after a statement. */
  run(lab: Lab, toMs: number): void {
    while (!this.isComplete && lab.nowMs < toMs && !lab.hasEnded && !this.holdsTime) this.advance(lab, toMs);
  }

  /** Performs the solution, and runs the lab until the task is complete. Returns false if the solution does not work. */
  solve(lab: Lab): boolean {
    for (const action of this.task.solution?.(lab.view()) ?? []) lab.act(action);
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

/** Returns the lab at the start of a task, for a person who has solved the earlier ones with their buttons. */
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
      // The texts name only the first member as a leader.
      members[0]?.role === 'leader',
    ]);
  return faults(expected) === faults(actual);
}
