import { basename, dirname } from 'node:path';
import { afterAll, beforeEach, expect, vi } from 'vitest';
import { isThorough } from '../../support/thorough.ts';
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

/** Returns a desktop for the enclosing `describe`. It closes after the tests, and saves screenshots if one fails. */
export function setUpDesktop(exceptions: Exceptions = {}): Desktop {
  if (exceptions.animated !== undefined) vi.stubEnv('RAFTPAD_REDUCED_MOTION', 'false');
  const desktop = createDesktop(exceptions);
  beforeEach(({ onTestFailed }) => onTestFailed(() => desktop.saveFailure()));
  afterAll(() => desktop.close());
  return desktop;
}

/** Returns a desktop with background edits. They cost up to a seventh of a core, so CI sends them only in the editor's tests. */
export function createDesktop({ calm, noOtherNote }: Exceptions): Desktop {
  const desktop = new Desktop();
  const testsEditor = basename(dirname(expect.getState().testPath!)) === 'editor';
  if (calm === undefined && (isThorough || testsEditor)) desktop.makeBusy({ hasOtherNote: noOtherNote === undefined });
  return desktop;
}
