import { History } from '../clients/history.ts';
import { VirtualNetwork } from '../hardware/network.ts';
import { Invariants } from '../invariants/invariants.ts';
import { UncheckedInvariants } from '../invariants/unchecked.ts';
import { Coverage } from '../shared/coverage.ts';
import { EventQueue } from '../shared/event-queue.ts';
import { violated } from '../shared/violation.ts';
import type { CoreModule } from '../shared/core-module.ts';
import type { Random } from '../shared/random.ts';
import type { WorldSettings } from '../shared/settings.ts';
import type { Trace } from '../shared/trace.ts';
import type { Observer } from './observer.ts';

export interface EnvironmentOptions {
  readonly core: CoreModule;
  readonly settings: WorldSettings;
  /** The same seed gives the same run. */
  readonly random: Random;
  readonly trace?: Trace | undefined;
  /** Whether to keep running after the core violates a guarantee. */
  readonly isUnchecked?: boolean;
}

/** Everything that the simulated members share: virtual time, randomness, the network, and the observers. */
export class Environment {
  nowMs = 0;
  /** The number of inputs and actions so far. */
  events = 0;
  /** The number of the next client request. */
  nextRequest = 1;
  settings: WorldSettings;
  observer: Observer | null = null;
  readonly coverage = new Coverage();
  readonly invariants: Invariants;
  readonly core: CoreModule;
  readonly random: Random;
  readonly coreRandom: Random;
  readonly network: VirtualNetwork;
  /** Incremented when all faults end. */
  protected faultPeriod = 0;
  readonly #histories = new Map([[0, History.first()]]);
  readonly #queue = new EventQueue();
  readonly #recorder: Trace | undefined;

  constructor({ core, settings, random, trace, isUnchecked = false }: EnvironmentOptions) {
    this.invariants = new (isUnchecked ? UncheckedInvariants : Invariants)(this.coverage);
    this.core = core;
    this.settings = settings;
    this.random = random;
    this.coreRandom = random.fork();
    this.network = new VirtualNetwork(random.fork(), settings);
    this.#recorder = trace;
  }

  // — Time —

  /** Runs the next event, if its time is `untilMs` or earlier. */
  next(untilMs: number): boolean {
    const event = this.#queue.takeUpTo(untilMs);
    if (event === null) return false;
    this.nowMs = event.atMs;
    event.run();
    return true;
  }

  runFor(durationMs: number): void {
    this.#runTo(this.nowMs + durationMs);
  }

  /** Runs until the condition is true. Returns false after `withinMs`. */
  runUntil(condition: () => boolean, withinMs: number, checkEveryMs = 20): boolean {
    const endMs = this.nowMs + withinMs;
    while (!condition()) {
      if (this.nowMs >= endMs) return false;
      this.#runTo(Math.min(this.nowMs + checkEveryMs, endMs));
    }
    return true;
  }

  #runTo(endMs: number): void {
    while (this.next(endMs));
    this.nowMs = endMs;
  }

  at(atMs: number, run: () => void): void {
    this.#queue.add(atMs, run);
  }

  /** Schedules one step of a fault. It is skipped if the fault phase has ended by then. */
  scheduleFault(delayMs: number, run: () => void): void {
    this.scheduleFaultAt(this.nowMs + delayMs, run);
  }

  scheduleFaultAt(atMs: number, run: () => void): void {
    const { faultPeriod } = this;
    this.at(atMs, () => {
      if (this.faultPeriod === faultPeriod) run();
    });
  }

  drawDiskMs(): number {
    return this.random.between(this.settings.diskMs[0], this.settings.diskMs[1]);
  }

  // — Observation —

  /** True if `trace` records anything. Check this before you format a long line. */
  get isTraced(): boolean {
    return this.#recorder !== undefined;
  }

  trace(text: string): void {
    this.#recorder?.add(this.nowMs, text);
  }

  countEvent(): void {
    this.events += 1;
    if (this.events > this.settings.maxEvents) violated('no-livelock', `still busy after ${this.events} events`);
  }

  /** The operations of the clients in one epoch. */
  history(epoch: number): History {
    const history = this.#histories.get(epoch);
    if (history === undefined) throw new Error(`Epoch ${epoch} has no history.`);
    return history;
  }

  addHistory(epoch: number, history: History): void {
    this.#histories.set(epoch, history);
  }

  /** @throws Violation if the results that clients got are not linearizable. */
  checkHistories(): void {
    for (const history of this.#histories.values()) history.check(this.coverage);
  }
}
