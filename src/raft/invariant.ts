/** A bug in this program. Messages from peers and damaged files never cause this error. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Asserts a condition, even in production.
 *
 * @param claim pass a function for per-entry checks, where formatting the message would cost more than the append
 */
export function invariant(condition: boolean, claim: string | (() => string)): asserts condition {
  if (!condition) throw new InvariantError(`Invariant broken: ${typeof claim === 'string' ? claim : claim()}`);
}

/** Ends an exhaustive switch. */
export function unreachable(value: never): never {
  throw new InvariantError(`Invariant broken: unexpected ${JSON.stringify(value)}`);
}
