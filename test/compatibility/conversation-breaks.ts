/** The documented behaviour that has changed since the last release, and how its conversation is adapted to that. */
import type { Json, Step } from './conversation-steps.ts';

interface Break {
  /** Words from the changelog's entry. */
  readonly changelog: string;
  /** Returns the steps that replace a recorded one. */
  readonly adapt: (step: Step) => Step[];
  /** The fields whose values may differ. */
  readonly fields?: readonly string[];
}

export const breaks: readonly Break[] = [
  {
    changelog: '`createInvite` with `"room":true` fails with `has-past`',
    adapt: (step) => [withSharedPast(step)],
  },
];

function withSharedPast(step: Step): Step {
  if (step.type !== 'call' || step.method !== 'createInvite') return step;
  const params = step.params as Record<string, Json>;
  return params['room'] === true ? { ...step, params: { ...params, sharePast: true } } : step;
}
