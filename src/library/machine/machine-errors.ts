import { RaftError } from '../api/errors.ts';

export function invalidError(message: string, options?: ErrorOptions): RaftError {
  return new RaftError('invalid', 'no', message, options);
}

/** @param what the method of the state machine that threw */
export function machineError(what: string, cause: unknown): RaftError {
  return new RaftError('machine-failed', 'maybe', `${what} threw ${String(cause)}`, { cause });
}
