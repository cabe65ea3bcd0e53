import { afterAll, beforeEach } from 'vitest';
import { Desktop } from './desktop.ts';

/** A test that cannot run with all edits from outside says why. */
interface Exceptions {
  /** The reason for no edits at all. */
  readonly calm?: string;
  /** The reason for edits only in the open note. */
  readonly noOtherNote?: string;
}

/** Returns a busy desktop for the tests of this `describe`. It closes after them, and saves screenshots if a test fails. */
export function setUpDesktop(exceptions: Exceptions = {}): Desktop {
  const desktop = new Desktop();
  if (exceptions.calm === undefined) desktop.makeBusy({ hasOtherNote: exceptions.noOtherNote === undefined });
  beforeEach(({ onTestFailed }) => onTestFailed(() => desktop.saveFailure()));
  afterAll(() => desktop.close());
  return desktop;
}
