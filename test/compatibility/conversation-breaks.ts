/** The documented behaviour that has changed since the last release, and how its conversation is adapted to that. */
import type { Step } from './conversation-steps.ts';

interface Break {
  /** Words from the changelog's entry. */
  readonly changelog: string;
  /** Returns the steps that replace a recorded one. */
  readonly adapt: (step: Step) => Step[];
  /** The fields whose values may differ. */
  readonly fields?: readonly string[];
}

export const breaks: readonly Break[] = [];
