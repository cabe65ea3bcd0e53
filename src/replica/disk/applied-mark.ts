/**
 * The log's commit index is written lazily, so a crash can lose it. A restart would then apply fewer entries than before, which
 * matters in two cases. In both, the member saves the last applied entry as a mark:
 *
 * - Pending edits refer to versions of their notes, so each outbox write begins with the mark. Syncing the commit index first
 *   would make a keystroke 23 to 40 % slower.
 * - An edit that is acknowledged as committed may never reach the outbox, but its caller's next edit builds on it. The mark is
 *   written to the `AppliedFile` before the acknowledgement.
 */
import { isWholeNumber, isRecord } from '../../sync/session/listed-commands.ts';
import { appliedKey, decodeJson, type OutboxEntries } from '../../sync/session/outbox-records.ts';
import type { AppliedMark } from '../../storage/types.ts';
import type { LogContents } from '../../storage/types.ts';

/** Raises the commit index to the later of the two marks. */
export function withAppliedMarks(log: LogContents, outbox: OutboxEntries, inFile: AppliedMark | null): LogContents {
  return [decodeJson(outbox.get(appliedKey)), inFile].reduce(withAppliedMark, log);
}

/**
 * An entry with the same index and term as the marked one has the same predecessors (Log Matching, §5.3), so they are
 * committed too. A mark from any other log is ignored.
 */
function withAppliedMark(log: LogContents, mark: unknown): LogContents {
  const { hardState, base, entries } = log;
  if (!isRecord(mark)) return log;
  const { epoch, index, term } = mark;
  if (epoch !== hardState.epoch || !isWholeNumber(index) || index <= Math.max(hardState.commitIndex, base.index))
    return log;
  const entry = entries.at(index - base.index - 1);
  if (entry === undefined || entry.term !== term) return log;
  return { ...log, hardState: { ...hardState, commitIndex: entry.index } };
}
