import { idleTiming } from '../shared/settings.ts';
import { violated } from '../shared/violation.ts';
import { membersOf } from './quorums.ts';
import type { Effect, RaftStatus } from '../../raft/types.ts';
import type { PersistEffect } from '../hardware/disk.ts';
import type { WorldSettings } from '../shared/settings.ts';
import type { ObservedMember } from './observed-member.ts';

/** Checks that messages, queues and logs stay within the configured limits. */
export function checkSizes(
  member: ObservedMember,
  status: RaftStatus,
  effects: readonly Effect[],
  persist: PersistEffect | null,
  settings: WorldSettings,
): void {
  const { limits } = settings;
  for (const effect of effects) {
    if (effect.type === 'apply' && effect.entries.length > limits.appliedEntries)
      violated('within-limits', `${member.id} applies ${effect.entries.length} entries in one step`);
    if (effect.type !== 'send' || effect.message.type !== 'append-request') continue;
    if (effect.message.entries.length > limits.messageEntries)
      violated('within-limits', `${member.id} sends ${effect.message.entries.length} entries in one message`);
  }
  if (status.role === 'leader') checkLeaderSizes(member, status, persist, settings);
  if (member.role === status.role) checkLogIsCompacted(member, status, settings);
}

function checkLeaderSizes(
  { id, log }: ObservedMember,
  { peers, term, commitIndex }: RaftStatus,
  persist: PersistEffect | null,
  { limits }: WorldSettings,
): void {
  for (const { member, state, matchIndex, nextIndex } of peers) {
    if (state === 'replicating' && nextIndex - 1 - matchIndex > limits.inFlightAppends * limits.messageEntries)
      violated('within-limits', `${id} has too many entries in flight to ${member}`);
  }
  for (const entry of persist?.entries ?? []) {
    if (entry.term !== term) continue;
    const uncommitted = entry.index - 1 - commitIndex;
    if (entry.kind === 'command' && uncommitted >= limits.uncommittedEntries)
      violated('within-limits', `${id} accepts a command with ${uncommitted} uncommitted entries`);
    const before = membersOf(log.previousConfiguration?.configuration ?? log.configuration.configuration).length;
    if (entry.kind === 'configuration' && membersOf(entry.configuration).length > Math.max(limits.members, before))
      violated('within-limits', `${id} adds more members than allowed`);
  }
}

/**
 * Checks that the log is compacted after each snapshot. A leader may only retain entries for a responsive follower that
 * needs them.
 */
function checkLogIsCompacted(
  { id, steppedAtMs, resumedAtMs }: ObservedMember,
  { role, firstIndex, snapshotIndex, durableIndex, peers }: RaftStatus,
  settings: WorldSettings,
): void {
  const expected = Math.min(snapshotIndex - settings.trailingEntries, durableIndex);
  if (firstIndex - 1 >= expected) return;
  // In a quiet cluster, followers answer less often.
  const presentMs = settings.electionTimeoutMs + idleTiming(settings).idleHeartbeatMs;
  const isNeeded = peers.some(
    ({ state, matchIndex, heardAtMs }) =>
      state === 'snapshotting' ||
      (matchIndex < expected && heardAtMs !== null && steppedAtMs - Math.max(heardAtMs, resumedAtMs) < presentMs),
  );
  if (role !== 'leader' || !isNeeded)
    violated('log-is-compacted', `${id} keeps its log from ${firstIndex} on, with a snapshot at ${snapshotIndex}`);
}
