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

const maxBlocked = 64;

/** Ends these laptops' right to rejoin, and remembers why. */
export function withBlocked(facts: RecoveryFacts, laptops: readonly string[]): RecoveryFacts {
  if (laptops.length === 0) return facts;
  const { blocked = [], ...rest } = withoutLaptops(facts, laptops);
  return { ...rest, blocked: [...blocked, ...new Set(laptops)].slice(-maxBlocked) };
}

/** Lists these laptops neither as former nor as blocked. */
export function withoutLaptops(facts: RecoveryFacts, laptops: readonly string[]): RecoveryFacts {
  const isOther = (laptop: string): boolean => !laptops.includes(laptop);
  return { ...facts, former: facts.former.filter(isOther), blocked: facts.blocked?.filter(isOther) };
}

export interface RecoveryPlan {
  readonly self: MemberId;
  readonly ownName: string;
  readonly nowMs: number;
  /** The other members. */
  readonly others: readonly MemberId[];
  /** The laptops that are lost or stolen. They are blocked from the start. */
  readonly lost?: readonly MemberId[];
  /** The previous recovery, if any. */
  readonly before: RecoveryFacts | null;
  /**
   * Set if the log is a stale copy. The original may have continued differently, so no entry is certain to match
   * another laptop's.
   */
  readonly isRestored?: true;
}
