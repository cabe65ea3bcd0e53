import type { Audit } from './ledger.ts';

export interface DayResult extends Audit {
  readonly description: string;
  readonly trace: readonly string[];
}
