// The state machine depends on this file, so changing its results requires a new feature level.

/** Runs a generator to completion, for callers that don't need to stay responsive. */
export function runToCompletion<Result>(steps: Generator<void, Result>): Result {
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}
