/** Replays a recorded run against a program whose code may have changed. */
import {
  breachesOf,
  type CheckedRequest,
  type CheckedRun,
  type CheckedStep,
  type RunFault,
} from '../../api/checked-run/checked-run.ts';
import type { ReplayVerdict } from '../../api/checked-run/play.ts';
import type { CheckedRule, DamageKind } from '../../api/checked-run/rules.ts';
import { faultsUntil, type TimedFault } from '../../api/checked-run/run-network.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { LivenessPhase } from '../runs/liveness-phase.ts';
import { Trial, type InFlightMessage, type TrialMove } from '../runs/trial.ts';
import { InteractiveTrial } from './interactive-trial.ts';

/**
 * Replays recorded steps, skipping any that are no longer possible. These count as changed, as do steps that deliver a
 * different message.
 */
export async function repeatSteps(
  program: RaftProgram,
  run: CheckedRun,
  lastStep: number,
): Promise<{ played: InteractiveTrial; changedSteps: number }> {
  const trial = await Trial.begin(program, { stage: run.stage, servers: run.servers });
  const counterparts = new Counterparts(trial);
  const recordedFaults = faultsUntil(run, lastStep);
  const faults: TimedFault[] = [];
  const repeatFaults = (number: number): void => {
    for (const { fault } of recordedFaults.filter(({ afterStep }) => afterStep === number))
      faults.push(...counterparts.faultLike(fault).map((same) => ({ afterStep: trial.steps.length, fault: same })));
  };
  let changedSteps = 0;

  for (const start of run.starts) counterparts.pair(start, trial.starts[start.me]?.letters ?? []);
  repeatFaults(0);
  for (const [position, step] of run.steps.slice(0, lastStep).entries()) {
    if (trial.damage !== null) break;
    const { length } = trial.steps;
    const { move, isSame } = counterparts.moveLike(step);
    if (move !== null) await trial.perform(move);
    const performed = trial.steps[length];
    if (!isSame || performed === undefined) changedSteps += 1;
    counterparts.pair(step, performed?.letters ?? []);
    repeatFaults(position + 1);
  }
  return { played: new InteractiveTrial(trial, run.seed, faults), changedSteps };
}

/**
 * Replays a whole run and compares the failures. For a progress failure, the liveness phase is rerun, because only its
 * beginning was recorded.
 */
export async function replayRun(
  program: RaftProgram,
  run: CheckedRun,
): Promise<{ played: InteractiveTrial; verdict: ReplayVerdict; changedSteps: number }> {
  const { calm, damage, omittedSteps } = run;
  if (damage?.kind !== 'progress' || calm?.seed === undefined) {
    const repeated = await repeatSteps(program, run, run.steps.length);
    const isComplete = damage?.kind !== 'progress' && omittedSteps === 0;
    return { ...repeated, verdict: verdictOf(run, repeated.played.run, isComplete) };
  }
  const { played: faultPhase, changedSteps } = await repeatSteps(program, { ...run, calm: null }, calm.afterStep);
  if (faultPhase.trial.damage === null) await new LivenessPhase(faultPhase.trial, calm.seed).run();
  const played = new InteractiveTrial(faultPhase.trial, run.seed, []);
  return { played, changedSteps, verdict: verdictOf(run, played.run, true) };
}

function verdictOf(before: CheckedRun, after: CheckedRun, isComplete: boolean): ReplayVerdict {
  const earlier = failuresIn(before);
  const present = failuresIn(after);
  if (earlier.length === 0) return present.length === 0 ? 'none' : 'new';
  // Ignore `own-state`: only a full check can detect it, using several processes, and the leaked state may come from an
  // earlier run.
  const main = earlier.find((failure) => failure !== 'own-state');
  if (main !== undefined && present.includes(main)) return 'same';
  if (present.length > 0) return 'other';
  return isComplete && after.steps.length > 0 && !earlier.includes('own-state') ? 'gone' : 'unknown';
}

/** Returns the broken rules, followed by the violated guarantee. */
function failuresIn(run: CheckedRun): (CheckedRule | DamageKind)[] {
  return [...breachesOf(run).map(({ rule }) => rule), ...(run.damage === null ? [] : [run.damage.kind])];
}

/**
 * Maps a recording's messages and calls to those of another trial, where they may be numbered differently if the
 * program has changed.
 */
class Counterparts {
  readonly #trial: Trial;
  /** Keyed by recorded ID. `letter` is undefined if the step no longer sends such a message. */
  readonly #messages = new Map<number, { from: number; kind: string; letter: InFlightMessage | undefined }>();
  /** Keyed by client and recorded call number. */
  readonly #requests = new Map<string, CheckedRequest>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Pairs a step's recorded messages, in order, with the replayed messages that have the same kind and recipient. */
  pair({ me, sent }: CheckedStep, letters: readonly InFlightMessage[]): void {
    const unpaired = new Set(letters);
    for (const { id, to, kind } of sent) {
      const letter = [...unpaired].find((each) => each.to === to && each.message.event === kind);
      if (letter !== undefined) unpaired.delete(letter);
      this.#messages.set(id, { from: me, kind, letter });
    }
  }

  /**
   * Returns the move that corresponds to a recorded step. If its message no longer exists, substitutes the latest one
   * of the same kind between the same servers, unless that was already delivered.
   */
  moveLike({ me, event }: CheckedStep): { move: TrialMove | null; isSame: boolean } {
    if (event.type === 'request')
      return { move: { ...event, me, request: this.#requestLike(event.request) }, isSame: true };
    if (event.type !== 'message') return { move: { ...event, me }, isSame: true };
    const { from, kind, letter } = this.#messages.get(event.id) ?? {};
    if (letter !== undefined) return { move: { type: 'deliver', letter }, isSame: true };
    const similar = this.#trial.letters.filter(
      (each) => each.from === from && each.to === me && each.message.event === kind,
    );
    const standIn = similar.at(-1);
    return {
      move: standIn === undefined || standIn.isDelivered ? null : { type: 'deliver', letter: standIn },
      isSame: false,
    };
  }

  /** Maps a recorded fault to this trial. Returns an empty list if its message no longer exists. */
  faultLike(fault: RunFault): RunFault[] {
    if (fault.type !== 'drop') return [fault];
    const letter = this.#messages.get(fault.id)?.letter;
    return letter === undefined ? [] : [{ type: 'drop', id: letter.id }];
  }

  #requestLike({ client, number, op, key }: CheckedRequest): CheckedRequest {
    const { calls } = this.#trial.facts;
    const request = this.#requests.get(`${client}/${number}`) ?? calls.next(client, op, key);
    if (calls.admits(request)) this.#requests.set(`${client}/${number}`, request);
    return request;
  }
}
