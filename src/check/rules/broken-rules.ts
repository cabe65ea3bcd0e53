import { clientRules } from './client-rules.ts';
import type { BrokenRules, ClusterFacts, Transition } from './cluster-facts.ts';
import { applyRules, commitRules } from './commit-rules.ts';
import { candidateRules, voterRules } from './election-rules.ts';
import { followerRules, leaderRules } from './log-rules.ts';
import { snapshotRules } from './snapshot-rules.ts';
import { persistenceRules, startRules, termRules } from './term-rules.ts';

/** Causes come before their effects, because the report leads with the first broken rule. */
const rulesOfEvents = [
  termRules,
  voterRules,
  candidateRules,
  snapshotRules,
  followerRules,
  leaderRules,
  commitRules,
  applyRules,
  persistenceRules,
  clientRules,
];
const rulesOfStarts = [startRules, applyRules];

/** Yields the rules that a step breaks. The rules only forbid actions: see omissions.ts for missing ones. */
export function* brokenRules(step: Transition, facts: ClusterFacts): BrokenRules {
  for (const rules of step.event.event === 'start' ? rulesOfStarts : rulesOfEvents) yield* rules(step, facts);
}
