import type { Mutation } from '../../../src/simulation/mutations/mutation.ts';

/** A bug that Raftpad really had. Planting it undoes the fix in today's code. `draw.ts` decides which fixes to take. */
export interface Regression extends Omit<Mutation, 'votes'> {
  /** The commit that fixed it. */
  readonly commit: string;
  /** The file to mutate, relative to the project. */
  readonly file: string;
  /** The tests that should catch it, cheapest first. */
  readonly tests: readonly TestSelection[];
}

export interface TestSelection {
  readonly file: string;
  /** Part of the title of a test or its suite, but not of a story's step. Without it, the whole file runs. */
  readonly title?: string;
}
