import type { MergeFinding } from '../stamps/findings.ts';
import type { NoEffectReason, NotesEvent, Outcome } from '../types.ts';

/** The result of a command. */
export interface ApplyResult {
  readonly outcome: Outcome;
  readonly events: readonly NotesEvent[];
  /** The lines of an accepted `merge-note` that need checking. */
  readonly findings?: readonly MergeFinding[];
}

export function applied(...events: readonly NotesEvent[]): ApplyResult {
  return { outcome: { type: 'applied' }, events };
}

export function noEffect(reason: NoEffectReason, ...events: readonly NotesEvent[]): ApplyResult {
  return { outcome: { type: 'no-effect', reason }, events };
}
