import type { MemberId } from '../../raft/types.ts';
import { recoveryFacts } from '../../storage/identity/member-file.ts';
import type { RecoveryFacts } from '../../storage/types.ts';

export function encodeFacts(facts: RecoveryFacts): Uint8Array {
  return Buffer.from(JSON.stringify(facts));
}

/** Returns null if the record is missing or unreadable. */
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
  /** The previous recovery, if any. */
  readonly before: RecoveryFacts | null;
  /**
   * Set if the log is a stale copy. The original may have continued differently, so no entry is certain to match
   * another laptop's.
   */
  readonly isRestored?: true;
}
