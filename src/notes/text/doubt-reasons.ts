/**
 * The ID of a doubt has its reason in the upper 20 of 48 bits. The state machine and release 0.5 only compare IDs, so a reason needs no
 * feature level. An ID of that release is all hash, and one in 130,000 seems to have a reason, which changes only the words on its card.
 */

/** The positions are stored, so only append. `DoubtLine` in src/api/notes/doubts.ts explains each reason. */
const reasons = ['merged', 'deleted', 'displaced', 'repeated', 'code', 'comment', 'label', 'property', 'tag'] as const;
const hashes = 2 ** 28;

export type DoubtReason = (typeof reasons)[number];

export function doubtId(reason: DoubtReason, hash: number): number {
  return reasons.indexOf(reason) * hashes + (hash % hashes);
}

export function reasonOf(id: number): DoubtReason {
  return reasons[Math.floor(id / hashes)] ?? 'merged';
}
