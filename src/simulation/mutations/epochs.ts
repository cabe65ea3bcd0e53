import type { Mutation } from './mutation.ts';

export const epochs: readonly Mutation[] = [
  {
    name: 'messages of another epoch are accepted',
    file: 'receive.ts',
    snippet: "core.effects.trace({ type: 'other-epoch', from, epoch, own: core.epoch });\n  return false;",
    replacement: 'return true;',
  },
  {
    name: 'a member with a log joins a newer epoch',
    file: 'receive.ts',
    snippet: 'if (isNewer && isFromLeader && isNewMember && core.receiving === null) {',
    replacement: 'if (isNewer) {',
  },
  {
    name: 'a newcomer changes its epoch while it receives a snapshot',
    file: 'receive.ts',
    snippet: ' && core.receiving === null) {',
    replacement: ') {',
  },
  {
    name: 'a recovery does not begin a new epoch',
    file: 'initial-state.ts',
    snippet: 'epoch: hardState.epoch + 1 + Math.floor(random() * epochSpread),',
    replacement: 'epoch: hardState.epoch,',
  },
  {
    name: 'a recovery keeps the lost voters',
    file: 'initial-state.ts',
    snippet: 'const configuration = configurationOfOne(self, log.configuration.votes);',
    replacement: 'const { configuration } = log;',
  },
  {
    name: 'a recovery does not begin a new term',
    file: 'initial-state.ts',
    snippet: 'asTerm(Math.max(hardState.term, log.lastTerm) + 1)',
    replacement: 'asTerm(Math.max(hardState.term, log.lastTerm))',
  },
];
