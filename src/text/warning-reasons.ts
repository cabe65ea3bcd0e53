/**
 * A merge warning's 48-bit ID holds its reason in the top 20 bits. The state machine and release 0.5 only compare IDs,
 * so new reasons need no feature level. IDs from 0.5 are pure hashes, so one in 130,000 appears to have a reason, which
 * only affects the wording on its card.
 */
import { warningHashes } from '../notes/text/merge-warnings.ts';

/** Append only, because the indexes are persisted. `DoubtLine` in src/api/notes/doubts.ts explains each reason. */
const reasons = ['merged', 'deleted', 'displaced', 'repeated', 'code', 'comment', 'label', 'property', 'tag'] as const;

export type MergeWarningReason = (typeof reasons)[number];

export function warningId(reason: MergeWarningReason, hash: number): number {
  return reasons.indexOf(reason) * warningHashes + (hash % warningHashes);
}

export function warningReasonOf(id: number): MergeWarningReason {
  return reasons[Math.floor(id / warningHashes)] ?? 'merged';
}
