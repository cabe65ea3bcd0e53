import type { Notice } from '../api/contract.ts';
import type { Clock, Timer } from '../system/clock.ts';
import { Emitter, Throttle } from '../system/emitter.ts';
import { closedClusterError, type ApiError } from './errors.ts';
import type { MemberEvents } from './member-events.ts';

const statusIntervalMs = 50;
const countersDelayMs = 250;

/** How a cluster's components report to the rest of the app. */
export class ClusterEvents {
  /** Emitted at most every 50 ms. */
  readonly statusChanged = new Emitter<void>();
  /** Emitted once if this member cannot continue, for example because its log is unwritable. The process must then exit. */
  readonly halted = new Emitter<ApiError>();

  readonly #clock: Clock;
  readonly #member: MemberEvents;
  readonly #stretch: (intervalMs: number) => number;
  readonly #status: Throttle;
  #counters: Timer | undefined;
  #isOver = false;
  #failure: ApiError | null = null;

  /** @param stretch scales intervals up for large clusters, whose status is bigger */
  constructor(clock: Clock, member: MemberEvents, stretch = (intervalMs: number): number => intervalMs) {
    this.#clock = clock;
    this.#status = new Throttle(
      clock,
      () => this.#stretch(statusIntervalMs),
      () => this.statusChanged.emit(),
    );
    this.#member = member;
    this.#stretch = stretch;
    this.statusChanged.listen(() => member.updateStatus());
  }

  /** True if the cluster was stopped or has halted. Nothing may be applied any more. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** The reason why changes can no longer be saved, or null while the cluster runs. */
  get refusal(): ApiError | null {
    return this.#isOver ? (this.#failure ?? closedClusterError()) : null;
  }

  /** Call this whenever anything in the status changes. */
  updateStatus(): void {
    if (!this.#isOver) this.#status.ask();
  }

  /**
   * Like `updateStatus`, for numbers that change with every keystroke: log indexes and pending edits. The update is
   * delayed, so that the member and the window handle the text first.
   */
  updateCounters(): void {
    if (this.#isOver) return;
    this.#counters ??= this.#clock.after(this.#stretch(countersDelayMs), () => {
      this.#counters = undefined;
      this.updateStatus();
    });
  }

  notice(notice: Notice): void {
    this.#member.notice(notice);
  }

  halt(error: ApiError): void {
    if (this.#isOver) return;
    this.#failure = error;
    this.stop();
    this.halted.emit(error);
    this.#member.halt(error);
  }

  stop(): void {
    this.#isOver = true;
    this.#status.stop();
    this.#counters?.cancel();
  }
}
