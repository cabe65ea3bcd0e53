import type { Audit } from './ledger.ts';

export interface DayResult extends Audit {
  readonly description: string;
  /** The `repeated` words to which no doubt and no second version points. */
  readonly unmarked: readonly string[];
  /** True if the gate has stepped in. */
  readonly isMended: boolean;
  readonly trace: readonly string[];
}
