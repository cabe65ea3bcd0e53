import type { Mutation } from './mutation.ts';

export const logAndCommit: readonly Mutation[] = [
  {
    name: 'the term of the previous entry is not compared',
    file: 'append.ts',
    snippet: 'if (core.log.termAt(request.previousIndex) === request.previousTerm) {',
    replacement: 'if (core.log.termAt(request.previousIndex) !== null) {',
  },
  {
    name: 'an append truncates the log without a conflict',
    file: 'append.ts',
    snippet: 'if (conflict !== null) truncateLog(core, conflict);',
    replacement: `const cut = asLogIndex(Math.max(core.commitIndex, message.previousIndex) + 1);
  if (cut <= core.log.lastIndex) truncateLog(core, cut);`,
  },
  {
    name: 'a late disk write counts for entries that were truncated meanwhile',
    file: 'log.ts',
    snippet: 'for (const write of this.#writes) write.lastIndex = asLogIndex(Math.min(write.lastIndex, last));',
    replacement: '',
  },
  {
    name: 'a leader commits entries of older terms by counting',
    file: 'commit.ts',
    snippet: 'if (core.log.termAt(index) === core.term) commitTo(core, index);',
    replacement: 'commitTo(core, index);',
  },
  {
    name: 'a new leader appends no no-op entry',
    file: 'roles.ts',
    snippet: "appendToLog(core, [{ kind: 'no-op', index: firstIndex, term: core.term }]);",
    replacement: 'appendToLog(core, []);',
  },
  {
    name: 'a follower commits entries that the leader has not confirmed',
    file: 'append.ts',
    snippet: 'commitTo(core, asLogIndex(Math.min(message.leaderCommit, matchedIndex)));',
    replacement: 'commitTo(core, asLogIndex(Math.min(message.leaderCommit, core.log.lastIndex)));',
  },
  {
    name: 'a leader counts its own entries before they are on its disk',
    file: 'commit.ts',
    snippet: 'voter === core.self ? core.log.durableIndex',
    replacement: 'voter === core.self ? core.log.lastIndex',
  },
];
