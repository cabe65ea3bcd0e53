/** Tells a person's own way to a harm from the example of the bug, which everybody can watch. */
import type { LabCores } from './bugs.ts';
import { Lab } from './lab.ts';
import { exampleMoment, encodeAction, type LabMoment } from './moment.ts';

/** True if the run does harm even without the actions that are not in the example. */
export function isHarmOfExample(cores: LabCores, run: LabMoment): boolean {
  if (run.bug === undefined) return false;
  const example = exampleMoment(run.bug);
  const shown = new Set(example.actions.map(encodeAction));
  const actions = run.actions.filter((action) => shown.has(encodeAction(action)));
  return new Lab(cores[run.bug], { ...run, actions, atMs: example.atMs }).hasHarm;
}
