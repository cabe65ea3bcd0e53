import type { Mutation } from './mutation.ts';

export const elections: readonly Mutation[] = [
  {
    name: 'no PreVote: a member without a leader increases the term at once',
    file: 'election.ts',
    snippet: 'else becomeCandidate(core, false);\n  requestVotes(core);\n  countVotes(core);',
    replacement: 'becomeCandidate(core, false);\n  requestVotes(core);',
  },
  {
    name: 'no CheckQuorum: a leader without answers of a quorum does not step down',
    file: 'election.ts',
    snippet:
      "if (role.type !== 'leader' || !core.extensions.checkQuorum) return Infinity;\n  return quorumSilentSinceMs",
    replacement: 'if (core.nowMs >= 0) return Infinity;\n  return quorumSilentSinceMs',
  },
  {
    name: 'votes and pre-votes are granted despite a present leader',
    file: 'election.ts',
    snippet: 'return core.nowMs - core.role.heardFromLeaderAtMs < timeoutMs;',
    replacement: 'return false;',
  },
  {
    name: 'votes and pre-votes are granted to candidates with an older log',
    file: 'log.ts',
    snippet: 'return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);',
    replacement: 'return lastTerm + lastIndex >= 0;',
  },
  {
    name: 'a member votes twice in the same term',
    file: 'election.ts',
    snippet: `if (core.votedFor !== null && core.votedFor !== from) return 'already-voted';
  if (core.votedFor === null && leaderOf(core) !== null) return 'has-leader';`,
    replacement: '',
  },
  {
    name: 'a message of the same term deletes the vote',
    file: 'roles.ts',
    snippet: 'if (term > core.term) {',
    replacement: 'if (term >= core.term) {',
  },
  {
    name: 'half of the voters are a quorum',
    file: 'quorum.ts',
    snippet: 'const needed = Math.floor(members.length / 2) + 1;',
    replacement: 'const needed = Math.ceil(members.length / 2);',
  },
];
