/**
 * Replays a failure in fresh processes to see whether it is caused by state that is shared between servers or survives
 * a restart.
 */
import type { CheckedBreach } from '../../api/checked-run/checked-run.ts';
import { serverNameOf, type ProgramEvent, type RaftProgram } from '../protocol/protocol.ts';
import type { Trial, TrialStep } from '../runs/trial.ts';
import { hasSameFailure, removableSteps, repeat } from './shrinker.ts';

export interface StateExamination {
  /** The first step at which one new process answers differently. */
  readonly differsAtStep: number | null;
  /** Null unless the failure disappears in new processes. */
  readonly breach: CheckedBreach | null;
}

interface AnswerDifference {
  readonly step: number;
  /** For example `Bo has another log`. */
  readonly text: string;
}

const hint = 'Look for global, static or class variables, and for default arguments.';

export async function checkForHiddenState(launch: () => RaftProgram, failed: Trial): Promise<StateExamination> {
  if (failed.hasProgramEnded) return { differsAtStep: null, breach: null };
  const together = await repeatIn(launch, failed);
  const differsAtStep = firstDifference(failed, together)?.step ?? null;
  if (differsAtStep !== null) {
    const cause = 'State is left over from before a start, or the program uses a clock or random numbers.';
    return { differsAtStep, breach: breachOf(failed, together, 'In a new process', cause) };
  }
  const apart = await repeatIn(() => new SeparateServers(launch), failed);
  const cause = 'So the servers share state, or keep it across a start.';
  return { differsAtStep, breach: breachOf(failed, apart, 'If each start gets a new process', cause) };
}

export async function withProgram<Result>(
  launch: () => RaftProgram,
  use: (program: RaftProgram) => Promise<Result>,
): Promise<Result> {
  const program = launch();
  try {
    return await use(program);
  } finally {
    await program.close();
  }
}

async function repeatIn(launch: () => RaftProgram, failed: Trial): Promise<Trial> {
  const { trial } = await withProgram(launch, (program) => repeat(program, failed, removableSteps(failed), false));
  return trial;
}

function breachOf(failed: Trial, again: Trial, condition: string, cause: string): CheckedBreach | null {
  const difference = firstDifference(failed, again);
  if (difference === null || again.hasProgramEnded || hasSameFailure(again, failed)) return null;
  return { rule: 'own-state', step: difference.step, text: `${condition}, ${difference.text} here. ${cause} ${hint}` };
}

function firstDifference(failed: Trial, again: Trial): AnswerDifference | null {
  const repeated = [...again.starts, ...again.steps];
  for (const [position, step] of [...failed.starts, ...failed.steps].entries()) {
    const other = outline(repeated[position]);
    const [part] = Object.entries(outline(step)).find(([name, value]) => value !== other[name]) ?? [];
    if (part !== undefined)
      return {
        step: Math.max(0, position + 1 - failed.starts.length),
        text: `${serverNameOf(step.event.me)} has another ${part}`,
      };
  }
  return null;
}

/** Returns the parts of an answer by name, without the program's extra fields, which may contain anything. */
function outline(step: TrialStep | undefined): Record<string, string> {
  const { after, reply, sent = [], applied = [], responded } = step?.transition ?? {};
  const parts = {
    answer: after === undefined,
    ...after,
    log: after?.log.map(({ term, command }) => [term, command]),
    snapshot: after?.snapshot,
    reply,
    'list of messages': sent.map(({ to }) => to),
    'list of applied entries': applied.map(({ index }) => index),
    response: responded,
  };
  return Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, JSON.stringify(value ?? null)]));
}

/** Runs each server in its own process, which is replaced on every restart. */
class SeparateServers implements RaftProgram {
  readonly #launch: () => RaftProgram;
  readonly #programs = new Map<number, RaftProgram>();

  constructor(launch: () => RaftProgram) {
    this.#launch = launch;
  }

  async ask(event: ProgramEvent): Promise<unknown> {
    let program = this.#programs.get(event.me);
    if (program === undefined || event.event === 'start') {
      await program?.close();
      program = this.#launch();
      this.#programs.set(event.me, program);
    }
    // A program may rely on hosting all the servers, for example to count them. So start the others too, but send them
    // nothing else.
    if (event.event === 'start')
      for (const me of event.servers) if (me !== event.me) await program.ask({ ...event, me, saved: null });
    return await program.ask(event);
  }

  takePrints(): string {
    return [...this.#programs.values()].map((program) => program.takePrints()).join('');
  }

  async close(): Promise<void> {
    await Promise.all([...this.#programs.values()].map((program) => program.close()));
  }
}
