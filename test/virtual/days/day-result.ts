import type { Audit } from './ledger.ts';

export interface DayResult extends Audit {
  readonly description: string;
  /** The `repeated` words to which no doubt and no second version points. */
  readonly unmarked: readonly string[];
  readonly trace: readonly string[];
}
