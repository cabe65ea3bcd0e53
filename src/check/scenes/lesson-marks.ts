/** Marks the steps at which a scene's lesson asks and answers its question. Marks never affect how the scene plays. */
import type { LessonSteps } from '../../api/checked-run/play.ts';
import type { ProgramEvent } from '../protocol/protocol.ts';
import type { Transition } from '../rules/cluster-facts.ts';
import { lastIncludedIndexOf } from '../rules/logs.ts';
import type { Trial } from '../runs/trial.ts';

/** Programs differ in their number of steps, so a moment inside an exchange is identified by what happens in it. */
export type StepCondition = (step: Transition) => boolean;

/** Returns a step number once the scene has ended, or null if the marked moment never came. */
type StepFinder = () => number | null;

export class LessonMarks {
  readonly #trial: Trial;
  #question: StepFinder = () => null;
  #answer: StepFinder = () => null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Null if the program never got into the situation. If it never gives the answer, the lesson plays to its end. */
  get steps(): LessonSteps | null {
    const question = this.#question();
    return question === null ? null : { question, answer: this.#answer() ?? this.#trial.steps.length };
  }

  /** Places the lesson's question at the current step, or at the next one that meets the condition. */
  question(condition?: StepCondition): void {
    this.#question = this.#finder(condition);
  }

  /** Places the lesson's answer at the current step, or at the next one that meets the condition. */
  answer(condition?: StepCondition): void {
    this.#answer = this.#finder(condition);
  }

  /** Places the answer at the next step that meets the condition, and the question just before it. */
  around(condition: StepCondition): void {
    this.answer(condition);
    this.#question = this.#finder(condition, -1);
  }

  #finder(condition: StepCondition | undefined, offset = 0): StepFinder {
    const { steps } = this.#trial;
    const current = steps.length;
    if (condition === undefined) return () => current;
    return () => {
      const position = steps.findIndex(({ transition }, at) => at >= current && transition && condition(transition));
      return position < 0 ? null : position + 1 + offset;
    };
  }
}

export function receives(server: number, kind: ProgramEvent['event']): StepCondition {
  return ({ me, event }) => me === server && event.event === kind;
}

export function responds(server: number): StepCondition {
  return ({ me, responses }) => me === server && responses.length > 0;
}

export function commitsWholeLog(server: number): StepCondition {
  return ({ me, after }) => me === server && after.commitIndex === after.log.length;
}

export function installsSnapshot(server: number): StepCondition {
  return ({ me, before, after }) => me === server && lastIncludedIndexOf(after) > lastIncludedIndexOf(before);
}

/** Matches the step in which a leader learns that a follower has replicated its log up to this index. */
export function confirmsEntry(index: number): StepCondition {
  return ({ event }) =>
    event.event === 'AppendEntriesReply' &&
    event.reply.success &&
    event.args.prevLogIndex + event.args.entries.length >= index;
}
