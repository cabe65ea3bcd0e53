import type { MemberId, TransferOutcome } from '../../raft/types.ts';
import { ApiError, busyError, noMajorityError, observerError } from '../../rpc/errors.ts';
import { timeoutError } from '../../rpc/time-limits.ts';
import { delay, type Clock } from '../../system/clock.ts';
import { isRetryable, type RetryableReason } from './retryable-refusals.ts';

type TransferRefusalReason = Extract<TransferOutcome, { type: 'refused' }>['reason'];

export interface LeadershipTransferOptions {
  /** Asks the leader once. Rejects with an ApiError if no answer comes in time. */
  readonly transfer: (to: MemberId | null, timeoutMs: number) => Promise<TransferOutcome>;
  readonly clock: Clock;
}

/** The retry delay is short, because the core completes or abandons a transfer within an election timeout. */
const retryMs = 50;
/** A busy laptop may miss its first chance to be elected. Any more attempts would block edits for too long. */
const maxAttemptsToElect = 2;

/** Transfers leadership to another voter (dissertation §3.10). Any member may ask for that. */
export class LeadershipTransfer {
  readonly #options: LeadershipTransferOptions;

  constructor(options: LeadershipTransferOptions) {
    this.#options = options;
  }

  /** Transfers to `to` or, if it is null, the most up-to-date voter. Resolves with the new leader. */
  async run(to: MemberId | null, timeoutMs: number): Promise<MemberId> {
    const { transfer, clock } = this.#options;
    const deadlineMs = clock.awakeMs() + timeoutMs;
    let attemptsToElect = 0;
    for (;;) {
      const outcome = await transfer(to, Math.max(1, deadlineMs - clock.awakeMs()));
      if (outcome.type === 'transferred') return outcome.leader;
      if (outcome.type === 'already') return already(to);
      const { reason } = outcome;
      if (reason === 'timeout') attemptsToElect += 1;
      const isOver = clock.awakeMs() + retryMs >= deadlineMs;
      if (isRetryable(reason)) {
        if (isOver) throw lateError(reason, timeoutMs);
      } else if (isOver || reason !== 'timeout' || attemptsToElect === maxAttemptsToElect) throw failedError(reason);
      await delay(this.#options.clock, retryMs);
    }
  }
}

function already(to: MemberId | null): MemberId {
  if (to === null) throw new Error('a leader that may choose any other voter cannot be its own successor');
  return to;
}

function lateError(reason: RetryableReason, timeoutMs: number): ApiError {
  switch (reason) {
    case 'not-leader':
      return noMajorityError();
    case 'leadership-lost':
      return timeoutError('The leadership transfer', timeoutMs);
    case 'change-in-progress':
    case 'term-not-yet-committed':
    case 'transfer-in-progress':
      return busyError();
    default:
      return reason satisfies never;
  }
}

/** Explains a failed transfer. The old leader continues, or the others elect a new one. */
function failedError(reason: Exclude<TransferRefusalReason, RetryableReason>): ApiError {
  switch (reason) {
    case 'not-a-voter':
      return new ApiError('not-a-voter', 'That laptop has no vote, so it cannot lead. Nothing was changed.');
    case 'observer':
      return observerError();
    case 'no-voter-present':
      return new ApiError('no-successor', 'No other laptop with a vote is reachable, so none can take over.');
    case 'target-unreachable':
      return new ApiError(
        'successor-unreachable',
        'The leader cannot reach that laptop and continues to lead. Choose another laptop, or try again when that one is back.',
      );
    case 'target-behind':
      return new ApiError(
        'successor-behind',
        'That laptop did not receive the whole log in time, so the leader continues to lead. Try again when it has caught up.',
      );
    case 'timeout':
      return new ApiError(
        'not-elected',
        'That laptop was not elected in time, so the leader continues to lead. Try again.',
      );
    case 'superseded':
      return new ApiError('busy', 'Someone else transferred leadership to another laptop at the same time.');
    default:
      return reason satisfies never;
  }
}
