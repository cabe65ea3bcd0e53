import { perform } from './faults/perform.ts';
import { SimulatedCluster } from '../../src/simulation/members/cluster.ts';
import type { Action, TimedAction } from '../../src/simulation/faults/actions.ts';
import type { EnvironmentOptions } from '../../src/simulation/members/environment.ts';

/**
 * A cluster of simulated laptops in virtual time, with the real Raft core and the real notes.
 *
 * ```ts
 * const trace = new Trace();
 * const world = new World({ core, settings: calmSettings, random: new Random(7), trace });
 * world.start();
 * world.run([{ atMs: 500, action: { type: 'crash', member: 'leader', point: 'now', downMs: 1000 } }], { untilMs: 5000 });
 * ```
 *
 * The same seed, settings and actions give the same run on every machine. After each step, `invariants/` checks the guarantees
 * of Raft, and a broken one throws a `Violation`.
 *
 * A world changes the limits of its core, so run one world at a time for each loaded core.
 */
export class World {
  readonly cluster: SimulatedCluster;

  constructor(options: EnvironmentOptions) {
    Object.assign(options.core.limits, options.settings.limits);
    this.cluster = new SimulatedCluster(options);
  }

  /** Starts the first members. */
  start(): void {
    this.cluster.start();
  }

  /** Runs the next event, if its time is `untilMs` or earlier. Returns false if no such event exists. */
  step(untilMs: number): boolean {
    return this.cluster.next(untilMs);
  }

  /** Performs an action now. */
  perform(action: Action): void {
    this.cluster.countEvent();
    this.cluster.trace(`— ${JSON.stringify(action)}`);
    perform(this.cluster, action);
  }

  /**
   * Performs actions at their times, which must not decrease, until a time or a number of events is reached.
   *
   * @param performed collects the actions, for a later run with the same ones.
   */
  run(
    actions: Iterable<TimedAction>,
    { untilMs, maxEvents = Infinity }: { readonly untilMs: number; readonly maxEvents?: number },
    performed: TimedAction[] = [],
  ): void {
    const { cluster } = this;
    const source = actions[Symbol.iterator]();
    let next = source.next();
    while (cluster.events < maxEvents) {
      const action = next.done === true ? null : next.value;
      if (this.step(Math.min(action?.atMs ?? untilMs, untilMs))) continue;
      if (action === null || action.atMs > untilMs) break;
      cluster.nowMs = action.atMs;
      performed.push(action);
      this.perform(action.action);
      next = source.next();
    }
  }
}
