import { slowMotion } from './view.ts';
import type { LabAction } from './actions.ts';
import type { Lab } from './lab.ts';
import type { LabMoment } from './moment.ts';
import type { LabEvent, LabView } from './view.ts';

/** A lesson as data. The interface has the texts for each `id`. Lessons, tasks and statements use names such as `leader-crash`. */
export interface Lesson {
  readonly id: string;
  /** The state of the lab at the start. */
  readonly begin: LabMoment;
  readonly tasks: readonly LessonTask[];
}

export interface LessonTask {
  readonly id: string;
  /** The actions that solve the task, for a button. A person may also find other ones. Empty: it is enough to watch. */
  readonly solution: (view: LabView) => readonly LabAction[];
  /** Time stands still while this is true, so that a task with two actions is no race. */
  readonly holdsTime?: (since: TaskHistory) => boolean;
  /** They become true one after the other. */
  readonly statements: readonly Statement[];
}

export interface Statement {
  readonly id: string;
  readonly isTrue: (since: TaskHistory) => boolean;
}

/** The time from the start of a task until now. */
export interface TaskHistory {
  readonly start: LabView;
  readonly now: LabView;
  readonly events: readonly LabEvent[];
}

/** The longest time that a solution may take: a minute on the screen. */
const patienceMs = 60_000 / slowMotion;

/** The progress of a person in one task. A statement that was true once stays done. */
export class TaskProgress {
  readonly task: LessonTask;
  holdsTime = false;
  private doneAtMs: number[] = [];
  private start: LabView;
  /** Time may stand still, so the first events of the task may be as old as these last ones before it. */
  private earlierEvents: number;

  constructor(task: LessonTask, lab: Lab) {
    this.task = task;
    this.start = lab.view();
    this.earlierEvents = lab.events(lab.nowMs - 1).length;
  }

  /** Returns the progress at the time of a result of `Lab.rewound`. Null: the task began later. */
  rewound(lab: Lab): TaskProgress | null {
    if (lab.nowMs < this.start.atMs) return null;
    const progress = new TaskProgress(this.task, lab);
    progress.doneAtMs = this.doneAtMs.filter((atMs) => atMs <= lab.nowMs);
    progress.start = this.start;
    progress.earlierEvents = this.earlierEvents;
    return progress;
  }

  /** The number of statements that are done. */
  get done(): number {
    return this.doneAtMs.length;
  }

  get isComplete(): boolean {
    return this.done === this.task.statements.length;
  }

  /** Call this after the lab has advanced. */
  update(lab: Lab): void {
    const { start, task } = this;
    const events = lab.events(start.atMs - 1).slice(this.earlierEvents);
    const history = { start, now: lab.view(), events };
    while (task.statements[this.done]?.isTrue(history) === true) this.doneAtMs.push(lab.nowMs);
    this.holdsTime = this.done === 0 && task.holdsTime?.(history) === true;
  }

  /** Performs the solution, and runs the lab until the task is complete. Returns false if the solution does not work. */
  solve(lab: Lab): boolean {
    if (!this.task.solution(lab.view()).every((action) => lab.act(action))) return false;
    const endMs = lab.nowMs + patienceMs;
    while (!this.isComplete && !lab.hasEnded && lab.nowMs < endMs) {
      lab.advance(lab.nowMs + 1);
      this.update(lab);
    }
    return this.isComplete;
  }
}
