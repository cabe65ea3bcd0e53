import type { MemberId } from '../../../../raft/types.ts';
import { recoveryFacts } from '../../../../storage/identity/member-file.ts';
import type { RecoveryFacts } from '../../../../storage/types.ts';

export function encodeFacts(facts: RecoveryFacts): Uint8Array {
  return Buffer.from(JSON.stringify(facts));
}

/** Null: there are none, or they cannot be read. */
export function decodeFacts(bytes: Uint8Array | null): RecoveryFacts | null {
  if (bytes === null) return null;
  try {
    return recoveryFacts.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
  } catch {
    return null;
  }
}

export interface RecoveryPlan {
  readonly self: MemberId;
  readonly ownName: string;
  readonly nowMs: number;
  /** The other members. */
  readonly others: readonly MemberId[];
  /** The facts about the previous recovery, if there was one. */
  readonly before: RecoveryFacts | null;
  /** The log is an older copy that may have continued differently, so no entry is certain to equal that of another laptop. */
  readonly isRestored?: true;
}
