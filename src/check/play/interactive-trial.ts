/**
 * A trial plus the faults injected by the user. The trial itself is unaware of them: they only restrict which moves are
 * possible.
 */
import { runFault, runLimits, type CheckedRun, type RunFault } from '../../api/checked-run/checked-run.ts';
import type { DirectAction, PlayAction, PlayRefusal } from '../../api/checked-run/play.ts';
import { RunNetwork, type TimedFault } from '../../api/checked-run/run-network.ts';
import type { Trial, TrialMove } from '../runs/trial.ts';
import { recordOf } from '../search/record.ts';
import { nextTimedAction } from './timed-actions.ts';

export class InteractiveTrial {
  readonly trial: Trial;
  readonly #seed: number;
  #record: CheckedRun;
  readonly #faults: TimedFault[];

  constructor(trial: Trial, seed: number, faults: readonly TimedFault[]) {
    this.trial = trial;
    this.#seed = seed;
    this.#record = recordOf(trial, seed);
    this.#faults = [...faults];
  }

  get run(): CheckedRun {
    return { ...this.#record, faults: [...this.#faults] };
  }

  /** Returns the reason if the action was refused. */
  async perform(wanted: PlayAction): Promise<PlayRefusal | null> {
    if (this.trial.damage !== null) return 'impossible';
    const network = new RunNetwork(this.run);
    const action = wanted.type === 'wait' ? nextTimedAction(this.run, network) : wanted;
    if (action === null) return 'still';
    if (!this.#isPossible(action, network)) return 'impossible';
    if (isFault(action)) return this.#addFault(action);
    const move = this.#moveOf(action);
    return move === undefined ? 'impossible' : await this.#move(move);
  }

  #moveOf(action: Exclude<DirectAction, RunFault>): TrialMove | undefined {
    const { letters, facts } = this.trial;
    switch (action.type) {
      case 'deliver': {
        const letter = letters[action.id];
        return letter && { type: 'deliver', letter };
      }
      case 'compact':
        return { type: 'compact', me: action.me, index: facts.server(action.me).lastApplied };
      case 'call':
        return { type: 'request', me: action.me, request: facts.calls.next(action.client, action.op, action.key) };
      case 'retry': {
        const call = facts.calls.of(action.client).at(-1);
        return call && { type: 'request', me: action.me, request: call.request };
      }
      case 'electionTimeout':
      case 'heartbeatTimeout':
      case 'command':
      case 'start':
        return { type: action.type, me: action.me };
    }
  }

  #isPossible(action: DirectAction, network: RunNetwork): boolean {
    const { ids } = this.trial.facts;
    if ('me' in action) return ids.includes(action.me) && (action.type === 'start' || !network.isDown(action.me));
    if ('a' in action) return ids.includes(action.a) && ids.includes(action.b) && action.a !== action.b;
    const posted = network.posted.get(action.id);
    if (posted === undefined) return false;
    return action.type === 'drop' ? network.waiting.has(posted) : network.canArrive(posted);
  }

  #addFault(fault: RunFault): PlayRefusal | null {
    if (this.#faults.length >= runLimits.faults) return 'full';
    this.#faults.push({ afterStep: this.trial.steps.length, fault });
    return null;
  }

  async #move(move: TrialMove): Promise<PlayRefusal | null> {
    const { length } = this.trial.steps;
    if (length >= runLimits.steps) return 'full';
    await this.trial.perform(move);
    if (this.trial.steps.length === length) return 'impossible';
    this.#record = recordOf(this.trial, this.#seed);
    return null;
  }
}

const isFault = (action: DirectAction): action is RunFault => runFault.safeParse(action).success;
