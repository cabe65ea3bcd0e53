import type { CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import { handlerHints } from '../../../src/api/checked-run/handler-hints.ts';
import type { ReplayVerdict } from '../../../src/api/checked-run/play.ts';

/**
 * The checker compares a replay with the original run, which may be several saves old. "Now" and "still" must refer to
 * the run that the student saw last. Writing a missing handler also counts as a fix.
 */
export function verdictSince(seen: CheckedRun, replayed: CheckedRun, verdict: ReplayVerdict): ReplayVerdict {
  if (verdict === 'unknown') return verdict;
  if (hasFailed(replayed)) return hasFailed(seen) ? verdict : 'new';
  if (replayed.steps.length === 0) return 'unknown';
  const isCompleted = handlerHints(seen).length > 0 && handlerHints(replayed).length === 0;
  return hasFailed(seen) || isCompleted ? 'gone' : 'none';
}

function hasFailed({ breach, damage }: CheckedRun): boolean {
  return breach !== null || damage !== null;
}
