import type { Mutation } from './mutation.ts';

export const persistence: readonly Mutation[] = [
  {
    name: 'messages are sent without waiting for the disk sync',
    file: 'effects.ts',
    snippet: 'this.#sends.push({ to, message, onceDurable: true });',
    replacement: 'this.#sends.push({ to, message, onceDurable: false });',
  },
  {
    name: 'a vote is sent before it is durable',
    file: 'election.ts',
    snippet: 'if (granted) core.effects.sendOnceDurable(from, response);',
    replacement: 'if (granted) core.effects.send(from, response);',
  },
  {
    name: 'a heartbeat answer includes entries that are not durable yet',
    file: 'append.ts',
    snippet: 'role.answered = { round, matchIndex: durableMatch };',
    replacement: 'role.answered = { round, matchIndex: matchedIndex };',
  },
  {
    name: 'a candidate counts its own vote before it is durable',
    file: 'roles.ts',
    snippet: 'votes: new Map(),',
    replacement: 'votes: new Map([[core.self, true]]),',
  },
  {
    name: 'a vote in the current term is not written to disk',
    file: 'effects.ts',
    snippet: 'return state.term !== term || state.votedFor !== votedFor || state.epoch !== epoch;',
    replacement: 'return state.term !== term || state.epoch !== epoch;',
  },
];
