import type { Audit } from './ledger.ts';

export interface DayResult extends Audit {
  readonly description: string;
  /** The `repeated` words that no merge warning or conflict points out. */
  readonly unmarked: readonly string[];
  /** Whether the gate had to correct a merge. */
  readonly isCorrected: boolean;
  readonly trace: readonly string[];
}
