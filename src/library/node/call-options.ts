/** Checks the options of calls. JavaScript callers can pass anything. */
import { defaultTimeoutMs } from '../../system/time-limits.ts';
import type { CallOptions, ProposeOptions } from '../api/node.ts';
import { invalidError } from '../machine/machine-errors.ts';

export const maxKeyLength = 200;
/** The longest delay that Node's timers support. */
export const longestTimerMs = 2 ** 31 - 1;

/** An ignored typo could leave a command without its key, and so unsafe to retry. */
export function requireKnownOptions(options: unknown, known: readonly string[]): void {
  if (options === undefined) return;
  if (typeof options !== 'object' || options === null) throw invalidError('The options must be an object.');
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw invalidError(`There is no option ${unknown}. The options are ${known.join(', ')}.`);
}

/** Throws RaftError unless the timeout is finite, so that no call can hang. */
export function timeoutOf(options: CallOptions | undefined): number {
  const timeoutMs = options?.timeoutMs ?? defaultTimeoutMs;
  if (typeof timeoutMs === 'number' && timeoutMs > 0 && timeoutMs <= longestTimerMs) return timeoutMs;
  throw invalidError(`timeoutMs must be a number above 0, and at most ${longestTimerMs}.`);
}

export function keyOf(options: ProposeOptions | undefined): string | undefined {
  const key = options?.key;
  if (key === undefined) return key;
  if (typeof key === 'string' && key !== '' && key.length <= maxKeyLength && key.isWellFormed()) return key;
  throw invalidError(`key must be a string of 1 to ${maxKeyLength} characters.`);
}
