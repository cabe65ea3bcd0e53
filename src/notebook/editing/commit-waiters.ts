import type { NoteId } from '../../notes/types.ts';
import type { ApiError } from '../../rpc/errors.ts';
import { scheduleTimeout, type TimeLimit } from '../../system/time-limits.ts';
import type { Clock } from '../../system/clock.ts';

interface CommitWaiter {
  /** The command's number within its note's session. */
  readonly command: number;
  /** `result` is the command's log index, an error, or null on timeout. */
  readonly settle: (result: number | ApiError | null) => void;
}

/** Tracks callers that are waiting for their change to a note to be committed. */
export class CommitWaiters {
  readonly #clock: Clock;
  readonly #waiters = new Map<NoteId, Set<CommitWaiter>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves with the log index of a command, or with null after `limit`. */
  wait(note: NoteId, command: number, limit: TimeLimit): Promise<number | null> {
    return new Promise((resolve, reject) => {
      const waiters = this.#waiters.get(note) ?? new Set();
      const waiter: CommitWaiter = {
        command,
        settle: (result) => {
          timer.cancel();
          waiters.delete(waiter);
          if (waiters.size === 0) this.#waiters.delete(note);
          if (result instanceof Error) reject(result);
          else resolve(result);
        },
      };
      const timer = scheduleTimeout(this.#clock, limit, () => waiter.settle(null));
      this.#waiters.set(note, waiters.add(waiter));
    });
  }

  has(note: NoteId): boolean {
    return this.#waiters.has(note);
  }

  settle(note: NoteId, upTo: number, result: number | ApiError): void {
    for (const waiter of this.#waiters.get(note) ?? []) if (waiter.command <= upTo) waiter.settle(result);
  }

  rejectAll(reason: ApiError): void {
    for (const note of this.#waiters.keys()) this.settle(note, Infinity, reason);
  }
}
