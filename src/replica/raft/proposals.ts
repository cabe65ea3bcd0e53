import { limits, type Command, type NoEffectReason, type Outcome } from '../../notes/types.ts';
import type { Sequence } from '../../raft/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import { deadlineOf, timeoutError, type TimeLimit } from '../../rpc/time-limits.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { encodeCommand, type LogCommand } from './command-codec.ts';

/** The outcome and log index of one of this member's commands. */
export interface AppliedCommand {
  readonly index: number;
  readonly outcome: Outcome;
}

interface ProposalWaiter {
  readonly sequence: Sequence;
  readonly command: LogCommand;
  readonly settle: (result: AppliedCommand | ApiError) => void;
  /** Describes the command in a timeout error. */
  readonly what: string;
  readonly limit: TimeLimit;
  readonly beganAtMs: number;
}

/** Tracks the commands proposed since startup whose callers are waiting for a result. */
export class Proposals {
  readonly #clock: Clock;
  readonly #propose: (payload: Uint8Array) => Sequence;
  /**
   * The waiting callers, oldest first. This is an array because V8 retains a `Map`'s deleted entries until the next
   * full garbage collection. With 512 commands in flight, that saves the leader a sixth of its CPU time (`bench commit
   * --parts registers`).
   */
  #waiters: ProposalWaiter[] = [];
  /**
   * A single timer for all waiters, set no later than the earliest deadline. Almost every command is applied long
   * before it would time out.
   */
  #timer: Timer | null = null;
  #timerAtMs = Infinity;

  constructor(clock: Clock, propose: (payload: Uint8Array) => Sequence) {
    this.#clock = clock;
    this.#propose = propose;
  }

  /** Proposes a command and resolves when it is applied here. After a timeout it may still be applied later. */
  run(command: Command, what: string, limit: TimeLimit): Promise<AppliedCommand> {
    return new Promise((resolve, reject) => {
      const settle = (result: AppliedCommand | ApiError): void =>
        result instanceof Error ? reject(result) : resolve(result);
      this.#start(command, settle, limit, what);
    });
  }

  /** Proposes a command without a time limit. `settle` gets the result. */
  start(command: LogCommand, settle: (result: AppliedCommand | ApiError) => void): void {
    this.#start(command, settle, Infinity, '');
  }

  #start(command: LogCommand, settle: ProposalWaiter['settle'], limit: TimeLimit, what: string): void {
    // It is safe to register the waiter afterwards: applying requires a durable write, which takes a turn of the event
    // loop.
    const sequence = this.#propose(encodeCommand(command));
    const beganAtMs = this.#clock.awakeMs();
    this.#waiters.push({ sequence, command, settle, what, limit, beganAtMs });
    this.#wakeBy(deadlineOf(limit, beganAtMs));
  }

  get hasWaiting(): boolean {
    return this.#waiters.length > 0;
  }

  /** Returns the sequence numbers under which a command is pending. */
  sequencesOf(command: Command): Sequence[] {
    return this.#waiters.filter((waiter) => waiter.command === command).map(({ sequence }) => sequence);
  }

  applied(sequence: Sequence, result: AppliedCommand): void {
    const at = this.#waiters.findIndex((waiter) => waiter.sequence >= sequence);
    const waiter = this.#waiters[at];
    if (waiter?.sequence !== sequence) return;
    // Results usually come in order. With 10,000 waiters, `shift` is 50 times as fast as `splice`.
    if (at === 0) this.#waiters.shift();
    else this.#waiters.splice(at, 1);
    waiter.settle(result);
  }

  /** Settles the commands up to `last`, whose effects arrived in a snapshot. Their individual results are unknown. */
  coveredBySnapshot(last: Sequence): void {
    for (const waiter of this.#take(({ sequence }) => sequence <= last)) {
      waiter.settle(
        new ApiError(
          'timeout',
          'The cluster processed this change while this laptop was offline, so the result is unknown. Check the current state.',
        ),
      );
    }
  }

  stop(reason: ApiError): void {
    this.#clearTimer();
    for (const waiter of this.#take(() => true)) waiter.settle(reason);
  }

  #take(isTaken: (waiter: ProposalWaiter) => boolean): ProposalWaiter[] {
    const taken = this.#waiters.filter(isTaken);
    this.#waiters = this.#waiters.filter((waiter) => !isTaken(waiter));
    return taken;
  }

  #wakeBy(deadlineMs: number): void {
    if (deadlineMs >= this.#timerAtMs) return;
    this.#clearTimer();
    this.#timerAtMs = deadlineMs;
    this.#timer = this.#clock.after(Math.max(1, Math.ceil(deadlineMs - this.#clock.awakeMs())), () => this.#onTimer());
  }

  #onTimer(): void {
    this.#clearTimer();
    const nowMs = this.#clock.awakeMs();
    const overdue = this.#take(({ limit, beganAtMs }) => deadlineOf(limit, beganAtMs) <= nowMs);
    for (const { settle, what, limit } of overdue) settle(timeoutError(what, limit));
    const deadlinesMs = this.#waiters.map(({ limit, beganAtMs }) => deadlineOf(limit, beganAtMs));
    this.#wakeBy(deadlinesMs.reduce((firstMs, eachMs) => Math.min(firstMs, eachMs), Infinity));
  }

  #clearTimer(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#timerAtMs = Infinity;
  }
}

/** Returns the log index of a command. Throws ApiError if the command had no effect. */
export function committedIndex({ index, outcome }: AppliedCommand): number {
  if (outcome.type !== 'no-effect') return index;
  throw noEffectError(outcome.reason);
}

/** Builds the user-facing error for a command that had no effect. */
export function noEffectError(reason: NoEffectReason): ApiError {
  if (reason === 'unknown-note' || reason === 'note-deleted') {
    return new ApiError('unknown-note', 'There is no such note, or it was deleted.');
  }
  if (reason === 'note-changed') {
    return new ApiError('refused', 'Someone else changed the note at the same time, so it was not deleted.');
  }
  if (reason === 'bin-full') {
    return new ApiError(
      'bin-full',
      'The bin is full, so the note was not deleted. Empty the bin or erase some of its notes, and try again. A guest must ask a member with a vote.',
    );
  }
  if (reason === 'too-large') {
    return new ApiError('too-large', 'The note would be longer than a million characters. Nothing was changed.');
  }
  if (reason === 'too-many') {
    return new ApiError(
      'too-large',
      `The group has reached a limit, such as the maximum of ${limits.notes.toLocaleString('en')} notes. Nothing was changed. Delete what is no longer needed.`,
    );
  }
  return new ApiError('refused', `Nothing was changed: ${reason.replaceAll('-', ' ')}.`);
}
