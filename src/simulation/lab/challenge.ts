/** Distinguishes the user's own way of triggering a bug from the built-in example, which anyone can copy. */
import type { LabCores } from './bugs.ts';
import { Lab } from './lab.ts';
import { exampleMoment, encodeAction, type LabMoment } from './moment.ts';

/** Whether the run still causes a violation when reduced to the actions that it shares with the example. */
export function isViolationFromExample(cores: LabCores, run: LabMoment): boolean {
  if (run.bug === undefined) return false;
  const example = exampleMoment(run.bug);
  const shown = new Set(example.actions.map(encodeAction));
  const actions = run.actions.filter((action) => shown.has(encodeAction(action)));
  return new Lab(cores[run.bug], { ...run, actions, atMs: example.atMs }).hasHarm;
}
