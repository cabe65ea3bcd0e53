import type { Audit } from './ledger.ts';

export interface DayResult extends Audit {
  readonly description: string;
  /** The number of `repeated` words in notes about whose merges nobody got a notice. */
  readonly repeatedUntold: number;
  readonly trace: readonly string[];
}
