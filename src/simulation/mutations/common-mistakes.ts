import type { Mutation } from './mutation.ts';

/** Mistakes that students often make when they implement figure 2 of the paper. */
export const commonMistakes: readonly Mutation[] = [
  {
    name: 'a heartbeat skips the log check',
    file: 'append.ts',
    snippet: 'if (core.log.termAt(request.previousIndex) === request.previousTerm) {',
    replacement: `const isHeartbeat = request.entries.length === 0 && request.previousIndex <= core.log.lastIndex;
  if (isHeartbeat || core.log.termAt(request.previousIndex) === request.previousTerm) {`,
  },
  {
    name: 'logs are compared by length only',
    file: 'log.ts',
    snippet: 'return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);',
    replacement: 'return lastIndex >= this.lastIndex;',
  },
  {
    name: 'matchIndex is taken from nextIndex',
    file: 'replication.ts',
    snippet: 'progress.accepted(message.matchIndex, ',
    replacement: 'progress.accepted(asLogIndex(Math.max(message.matchIndex, progress.nextIndex - 1)), ',
  },
];

/** This only delays elections, which violates none of the simulation's invariants, so only the lab uses it. */
export const timerMistake: Mutation = {
  name: 'a refused vote resets the election timer',
  file: 'election.ts',
  snippet: 'if (granted) {\n    core.votedFor = from;',
  replacement: `if (!granted && core.role.type !== 'leader') core.role.electionDeadlineMs = newElectionDeadlineMs(core);
  if (granted) {
    core.votedFor = from;`,
};
