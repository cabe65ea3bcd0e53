import type { TraceEvent } from '../../raft/types.ts';
import type { Coverage } from '../shared/coverage.ts';

/** Counts events in the core's own trace. */
export function countTraceEvent(coverage: Coverage, event: TraceEvent): void {
  if (event.type === 'vote' && !event.granted) coverage.count(event.preVote ? 'pre-votes rejected' : 'votes rejected');
  if (event.type !== 'step-down') return;
  if (event.reason === 'no-quorum') coverage.count('leaders without quorum stepped down');
  if (event.reason === 'disk-stalled') coverage.count('leaders with a stalled disk stepped down');
  if (event.reason === 'removed') coverage.count('leaders removed');
}
