import { AssertionError } from 'node:assert';
import { inspect, isDeepStrictEqual } from 'node:util';

/** A state machine, or this library, has broken a rule. */
export class SimulationFinding extends Error {}

/** Throws a finding with a diff, in which `+` marks the lines of `actual` and `-` those of `expected`. */
export function requireEqual(actual: unknown, expected: unknown, explain: () => string): void {
  if (isDeepStrictEqual(actual, expected)) return;
  const { message } = new AssertionError({ actual, expected, operator: 'deepStrictEqual' });
  // The first line is about assertions.
  throw new SimulationFinding(`${explain()}${message.slice(message.indexOf('\n'))}`);
}

export function describeEntry(index: number, command: unknown): string {
  return `entry ${index}, ${inspect(command, { breakLength: Infinity, maxStringLength: 200 })}`;
}
