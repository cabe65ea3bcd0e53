import type { Mutation } from './mutation.ts';

/** Missing preconditions, limits and duties. These bugs cause no immediate harm. */
export const preconditions: readonly Mutation[] = [
  {
    name: 'a new leader changes the membership before it has committed an entry of its term',
    file: 'membership.ts',
    snippet: "if (core.commitIndex < leader.firstIndex) return 'term-not-yet-committed';",
    replacement: '',
  },
  {
    name: 'a candidate wins with one other vote',
    file: 'election.ts',
    snippet: "if (outcome === 'pending') return;",
    replacement: "if (outcome === 'pending' && (role.type === 'pre-candidate' || role.votes.size < 2)) return;",
  },
  {
    name: 'votes, but not pre-votes, are granted to candidates with an older log',
    file: 'election.ts',
    snippet: "if (!core.log.isUpToDate(message.lastLogIndex, message.lastLogTerm)) return 'log-behind';",
    replacement: '',
  },
  {
    name: 'a leadership transfer has no timeout',
    file: 'transfer.ts',
    snippet: '} else if (core.nowMs >= transfer.deadlineMs) {',
    replacement: '} else if (core.nowMs >= transfer.deadlineMs && core.nowMs < 0) {',
  },
  {
    name: 'a leadership transfer never ends once its target was told',
    file: 'transfer.ts',
    snippet: '{ ...transfer, isTimeoutNowSent: true }',
    replacement: '{ ...transfer, isTimeoutNowSent: true, deadlineMs: Infinity }',
  },
  {
    name: 'a leadership transfer waits for an answer of its target in this term',
    file: 'transfer.ts',
    snippet: 'const isSilent = silentForMs(core, leader, target) >= electionTimeoutMs(core);',
    replacement: 'const isSilent = !isPresent(core, leader, target);',
  },
  {
    name: 'the target of a transfer is not told to campaign',
    file: 'transfer.ts',
    snippet: 'sendTimeoutNow(core, role, transfer.target);',
    replacement: '',
  },
  {
    name: 'only the target of a transfer is informed',
    file: 'election.ts',
    snippet: 'role.successor = successor;\n  if (successor !== core.self) {',
    replacement: 'if (successor !== core.self) {\n    return null;',
  },
  {
    name: 'a vote request that arrives before the announced transfer is lost',
    file: 'election.ts',
    snippet: "if (core.role.type === 'follower') core.role.ignoredVoteRequest = { from, message };",
    replacement: '',
  },
  {
    name: 'a snapshot offer does not announce the next heartbeat',
    file: 'snapshots.ts',
    snippet: 'const pause = announcedPause(core, leader);',
    replacement: 'const pause = {};',
  },
  {
    name: 'no heartbeats during a leadership transfer',
    file: 'replication.ts',
    snippet: "if (role.type !== 'leader' || core.nowMs < role.heartbeatDueMs ||",
    replacement: "if (role.type !== 'leader' || role.transfer !== null || core.nowMs < role.heartbeatDueMs ||",
  },
  {
    name: 'a learner is promoted only when it has all entries',
    file: 'membership.ts',
    snippet: 'if (progress.matchIndex < progress.catchUp.targetIndex) continue;',
    replacement: 'if (progress.matchIndex < core.log.lastIndex) continue;',
  },
  {
    name: 'the number of uncommitted commands has no limit',
    file: 'proposals.ts',
    snippet: 'log.lastIndex - commitIndex >= limits.uncommittedEntries ||',
    replacement: '',
  },
  {
    name: 'the number of appends in flight has no limit',
    file: 'progress.ts',
    snippet: 'inFlight.length < limits.inFlightAppends && ',
    replacement: '',
  },
  {
    name: 'the number of entries in a message has no limit',
    file: 'log.ts',
    snippet: 'to - from + 1 < maxEntries &&',
    replacement: '',
  },
  {
    name: 'too large numbers are accepted',
    file: 'types.ts',
    snippet: 'Number.isInteger(value) && value >= 0 && value < numberLimit;',
    replacement: 'Number.isInteger(value) && value >= 0;',
  },
];
