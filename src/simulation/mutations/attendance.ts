import type { Mutation } from './mutation.ts';

export const attendance: readonly Mutation[] = [
  {
    name: 'a resting member becomes a voter again at once',
    file: 'membership.ts',
    snippet: 'progress.heardAtMs === null || progress.isResting) continue;',
    replacement: 'progress.heardAtMs === null) continue;',
  },
  {
    name: 'a resting leader does not transfer the leadership',
    file: 'voter-presence.ts',
    snippet: 'beginTransfer(core, role, successor, null);',
    replacement: '',
  },
  {
    name: 'a closing member gives up its vote without checking who is present',
    file: 'voter-presence.ts',
    snippet: 'return missing.length > 0 && core.nowMs - sinceMs < core.timing.electionTimeoutMs ? null : missing;',
    replacement: 'return missing.slice(missing.length);',
  },
  {
    name: 'several voters are demoted at once without a joint configuration',
    file: 'voter-presence.ts',
    snippet: 'applyConfigurationChanges(configuration, changes), changes, core.self',
    replacement: '{ ...applyConfigurationChanges(configuration, changes), votersOutgoing: [] }, changes, core.self',
  },
  {
    name: 'voters are demoted before the previous change is committed',
    file: 'voter-presence.ts',
    snippet: 'if (changeBlockedBy(core, role) !== null) return [];\n  const missing',
    replacement: 'const missing',
  },
  {
    name: 'a resting member assumes that its demotion is committed too early',
    file: 'voter-presence.ts',
    snippet: 'if (!isVoter(log.configuration, core.self) && log.configurationIndex <= core.commitIndex)',
    replacement: 'if (!isVoter(log.configuration, core.self))',
  },
  {
    name: 'a resting member informs only one leader',
    file: 'append.ts',
    snippet: '...(isResting ? { resting: true as const } : {}),',
    replacement: '',
  },
  {
    name: 'silent voters are never demoted',
    file: 'voter-presence.ts',
    snippet: 'silentForMs(core, role, voter) >= core.timing.awayMs,',
    replacement: 'silentForMs(core, role, voter) >= 1e9,',
  },
  {
    name: 'a leader takes a vote that a majority of the members needs',
    file: 'voter-presence.ts',
    snippet: '.slice(0, spare);',
    replacement: '.slice(0, spare + 1);',
    votes: 'keep',
  },
  {
    name: 'absent members do not get their votes back after a change of the members',
    file: 'voter-presence.ts',
    snippet: 'if (absent.length < lacking ||',
    replacement: 'if (lacking > 0 ||',
    votes: 'keep',
  },
  {
    name: 'a member that keeps its vote waits until it loses it',
    file: 'voter-presence.ts',
    snippet: "keepsVote(core) ? 'keeping' : 'waiting';",
    replacement: "'waiting';",
    votes: 'keep',
  },
  {
    name: 'a member leaves the others without a majority of the voters',
    file: 'membership.ts',
    snippet: 'effective.push(...demotionsAfterRemoval(core, leader, effective));',
    replacement: '',
    votes: 'keep',
  },
  {
    name: 'a recovery forgets the rule for votes',
    file: 'initial-state.ts',
    snippet: 'configurationOfOne(self, log.configuration.votes)',
    replacement: 'configurationOfOne(self)',
    votes: 'keep',
  },
];
