import type { TimeLimit } from '../system/time-limits.ts';
import { ApiError } from './errors.ts';

export const timeoutError = (what: string, limit: TimeLimit): ApiError =>
  new ApiError(
    'timeout',
    `${what} was not confirmed by a majority ${describeLimit(limit)}. It may still be committed later.`,
  );

/**
 * A read has timed out. Uses the `timeout` code, and sets `data.unchanged` in the
 * response.
 */
export class ReadTimeoutError extends ApiError {
  constructor(limit: TimeLimit) {
    super('timeout', `No majority answered ${describeLimit(limit)}. Nothing was changed. Try again later.`);
  }
}

/** Describes a limit for an error message, such as `within 500 ms`. */
function describeLimit(limit: TimeLimit): string {
  return typeof limit === 'number' ? `within ${limit} ms` : `after ${limit.stallMs} ms without progress`;
}
