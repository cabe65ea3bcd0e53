import { afterAll, beforeEach, vi } from 'vitest';
import { Desktop } from './desktop.ts';

/** Opt-outs from the usual test conditions. Each value gives the reason. */
interface Exceptions {
  /** Why the test needs to run without background edits. */
  readonly calm?: string;
  /** Why background edits must be limited to the open note. */
  readonly noOtherNote?: string;
  /** Why the test needs animations in every run. They stay on for the whole file. */
  readonly animated?: string;
}

/**
 * Returns a desktop with background edits for the enclosing `describe`. It closes after the tests, and saves
 * screenshots if one fails.
 */
export function setUpDesktop(exceptions: Exceptions = {}): Desktop {
  if (exceptions.animated !== undefined) vi.stubEnv('RAFTPAD_REDUCED_MOTION', 'false');
  const desktop = new Desktop();
  if (exceptions.calm === undefined) desktop.makeBusy({ hasOtherNote: exceptions.noOtherNote === undefined });
  beforeEach(({ onTestFailed }) => onTestFailed(() => desktop.saveFailure()));
  afterAll(() => desktop.close());
  return desktop;
}
