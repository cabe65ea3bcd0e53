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
    changelog: '`readInvite` no longer returns `expiresAtMs` and `expired`',
    adapt: (step) => [withoutInviteExpiry(step)],
  },
  {
    changelog: '`notes.import`, `backup.import` and `raftpad import` succeed without a majority',
    adapt: (step) => [withCommittedImport(step)],
  },
  {
    changelog: '`notes.list` is sorted by `changedAtMs` instead of by arrival',
    adapt: (step) => [withNotesByTime(step)],
  },
  {
    changelog: '`recover` and `raftpad recover` need to know which laptops are lost',
    adapt: (step) => [withNoneLost(step)],
  },
];

function withNoneLost(step: Step): Step {
  if (step.type !== 'call' || step.method !== 'recover') return step;
  return { ...step, params: { ...(step.params as Record<string, Json>), lost: [] } };
}

function withNotesByTime(step: Step): Step {
  if ((step.type !== 'call' && step.type !== 'poll') || step.method !== 'notes.list') return step;
  const { result } = step.answer as {
    readonly result?: { readonly notes: readonly { readonly changedAtMs: number }[] };
  };
  if (result === undefined) return step;
  const notes = result.notes.toSorted((a, b) => b.changedAtMs - a.changedAtMs);
  return { ...step, answer: { result: { ...result, notes } } };
}

function withCommittedImport(step: Step): Step {
  if (step.type !== 'call' || (step.method !== 'notes.import' && step.method !== 'backup.import')) return step;
  return { ...step, params: { ...(step.params as Record<string, Json>), committed: true } };
}

function withoutInviteExpiry(step: Step): Step {
  if (step.type !== 'call' || step.method !== 'readInvite') return step;
  const { result } = step.answer as { readonly result?: Json };
  return result === undefined ? step : { ...step, answer: { result: withoutExpiry(result) } };
}

export function withoutExpiry(invitation: unknown): Record<string, Json> {
  const fields = Object.entries(invitation as Record<string, Json>);
  return Object.fromEntries(fields.filter(([name]) => name !== 'expiresAtMs' && name !== 'expired'));
}
