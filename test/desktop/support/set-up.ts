import { afterAll, beforeEach, vi } from 'vitest';
import { Desktop } from './desktop.ts';

/** A test that cannot run under the usual conditions says why. */
interface Exceptions {
  /** The reason for no edits at all. */
  readonly calm?: string;
  /** The reason for edits only in the open note. */
  readonly noOtherNote?: string;
  /** The reason for animations in every run. They stay on for the whole file. */
  readonly animated?: string;
}

/** Returns a busy desktop for the tests of this `describe`. It closes after them, and saves screenshots if a test fails. */
export function setUpDesktop(exceptions: Exceptions = {}): Desktop {
  if (exceptions.animated !== undefined) vi.stubEnv('RAFTPAD_REDUCED_MOTION', 'false');
  const desktop = new Desktop();
  if (exceptions.calm === undefined) desktop.makeBusy({ hasOtherNote: exceptions.noOtherNote === undefined });
  beforeEach(({ onTestFailed }) => onTestFailed(() => desktop.saveFailure()));
  afterAll(() => desktop.close());
  return desktop;
}
