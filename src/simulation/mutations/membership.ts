import type { Mutation } from './mutation.ts';

export const membership: readonly Mutation[] = [
  {
    name: 'in a joint configuration, a majority of the new voters is enough',
    file: 'configuration.ts',
    snippet:
      'return votersOutgoing.length === 0 ? majority(voters) : joint(majority(voters), majority(votersOutgoing));',
    replacement: 'return votersOutgoing.length === 0 ? majority(voters) : joint(majority(voters), majority(voters));',
  },
  {
    name: 'several voters change without a joint configuration',
    file: 'configuration.ts',
    snippet: 'return changedVotes > 1 ?',
    replacement: 'return changedVotes > 100 ?',
  },
  {
    name: 'a membership change begins before the previous one is committed',
    file: 'membership.ts',
    snippet: 'if (core.log.configurationIndex > core.commitIndex || isJoint(core.log.configuration))',
    replacement: 'if (isJoint(core.log.configuration))',
  },
  {
    name: 'a truncated configuration stays in force',
    file: 'log.ts',
    snippet: 'while (this.configurationIndex > last) this.#configurations.pop();',
    replacement: '',
  },
  {
    name: 'old answers of a member that joined again are accepted',
    file: 'peer-contact.ts',
    snippet: ' || round < progress.firstRound',
    replacement: '',
  },
  {
    name: 'a member that joined again votes and campaigns before it has caught up',
    file: 'core.ts',
    snippet: 'core.log.lastIndex >= joinedAt.index',
    replacement: 'true',
  },
  {
    name: 'a removed leader does not step down',
    file: 'membership.ts',
    snippet:
      "core.effects.trace({ type: 'step-down', reason: 'removed' });\n  nameSuccessor(core, core.role);\n  becomeFollower(core, core.term, null);",
    replacement: '',
  },
  {
    name: 'an observer gets a vote when it has caught up',
    file: 'configuration.ts',
    snippet: ' && !observers.includes(learner)',
    replacement: '',
  },
  {
    name: 'an observer may change the members',
    file: 'membership.ts',
    snippet: 'return !isObserver(configuration, from) ||',
    replacement: 'return true ||',
  },
];
