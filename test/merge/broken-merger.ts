import type { Merger, ProposedLine } from '../../src/merge/gate/proposal.ts';
import { ruleBasedMerger } from '../../src/merge/merge-rule-based.ts';
import { sign } from './apart.ts';

export type Damage = (lines: readonly ProposedLine[]) => readonly ProposedLine[];

/** The gate sees only the proposed lines, so damaging them simulates a bug in any rule. */
export function brokenMerger(damage: Damage): Merger {
  return (notes, stamp) => {
    const proposal = ruleBasedMerger(sign, () => false)(notes, stamp);
    return { ...proposal, lines: damage(proposal.lines) };
  };
}
