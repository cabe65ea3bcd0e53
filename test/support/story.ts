import { reportSkipped } from '../../build/test-runs/skipped.ts';
import { unmetRequirements } from './shared-options.ts';

/** Options for a test that is a multi-step story. The timeout is only there to catch hangs. */
export const story = { timeout: 900_000 };

/** Runs one step of a story, adding the step's name to any error. */
export async function step(name: string, run: () => Promise<void> | void): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (error instanceof Error) error.message = `Step "${name}": ${error.message}`;
    throw error;
  }
}

/** Runs a step that needs a certain system, like a test with this tag. Other systems report the step as skipped. */
export async function stepWith(tag: 'posix' | 'linux', name: string, run: () => Promise<void>): Promise<void> {
  const need = unmetRequirements.find((each) => each.name === tag);
  if (need === undefined) await step(name, run);
  else reportSkipped(`The step "${name}"`, `it needs ${need.what}`);
}
