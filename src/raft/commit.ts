import { quorumOf } from './configuration.ts';
import { invariant } from './invariant.ts';
import { limits } from './limits.ts';
import { findSpareFollowers } from './spare-followers.ts';
import { asLogIndex } from './types.ts';
import type { Core, Leader } from './core.ts';
import type { CommittedEntry, LogEntry, LogIndex } from './types.ts';

/** Commits entries (§5.3, §5.4.2) and hands them to the state machine. */

/**
 * Commits all entries that are on the disks of a quorum. The leader's own disk counts like any other.
 *
 * Only an entry from the current term is committed by counting (§5.4.2). An older entry may be on a majority of disks and
 * still be overwritten (figure 8). Such an entry is committed with the next entry from the current term.
 */
export function advanceCommitIndex(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader') return;
  const heldByQuorum = quorumOf(core.log.configuration).agreed((voter) =>
    voter === core.self ? core.log.durableIndex : (role.peers.get(voter)?.matchIndex ?? 0),
  );
  const index = asLogIndex(heldByQuorum);
  const committedBefore = core.commitIndex;
  if (core.log.termAt(index) === core.term) commitTo(core, index);
  if (core.commitIndex === committedBefore) return;
  scheduleCommitNotice(core, role);
  findSpareFollowers(core, role);
}

/**
 * Schedules a commit notice: an empty AppendEntries that carries the new commit index. Under load it is delayed, because the
 * next append will probably carry the index anyway. A commit after an idle period, such as a single keystroke, is announced
 * immediately. If `spareBatchMs` is 0, as in the lab, the notice is always delayed.
 */
function scheduleCommitNotice({ nowMs, timing }: Core, leader: Leader): void {
  const wasQuiet = timing.spareBatchMs > 0 && nowMs - leader.committedAtMs > timing.spareBatchMs;
  leader.commitNoticeDueMs = wasQuiet ? nowMs : nowMs + timing.commitNoticeMs;
  leader.committedAtMs = nowMs;
}

/** Raises the commit index, which never decreases. */
export function commitTo(core: Core, index: LogIndex): void {
  if (index <= core.commitIndex) return;
  invariant(index <= core.log.lastIndex, `commit index ${index} is within a log up to ${core.log.lastIndex}`);
  core.commitIndex = index;
  core.electionTimeout.resetBackOff();
  core.effects.trace({ type: 'commit', index });
}

/**
 * Returns newly committed entries in order, and whether each command must be applied (dissertation §6.3). A long
 * backlog is spread over several steps, which follow immediately.
 */
export function applyCommitted(core: Core): readonly CommittedEntry[] {
  if (core.appliedIndex === core.commitIndex) return [];
  const from = asLogIndex(core.appliedIndex + 1);
  const to = asLogIndex(Math.min(core.commitIndex, core.appliedIndex + limits.appliedEntries));
  const entries = core.log.slice(from, to);
  const committed = entries.map((entry): CommittedEntry => ({ entry, disposition: dispose(core, entry) }));
  core.effects.trace({ type: 'apply', from, to });
  core.appliedIndex = to;
  core.effects.apply(committed);
  return committed;
}

function dispose(core: Core, entry: LogEntry): CommittedEntry['disposition'] {
  return entry.kind === 'command' ? core.sessions.admit(entry.member, entry.sequence) : 'apply';
}
