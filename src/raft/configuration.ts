import { invariant, unreachable } from './invariant.ts';
import { joint, majority, type Quorum } from './quorum.ts';
import type { Configuration, ConfigurationChange, MemberId, VoteRule } from './types.ts';

/** The configuration of a new member without a log. */
export const emptyConfiguration: Configuration = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  demoted: [],
};

/** Returns the first configuration of a cluster or an epoch. */
export function configurationOfOne(member: MemberId, votes?: VoteRule): Configuration {
  return { ...emptyConfiguration, voters: [member], ...(votes === undefined ? {} : { votes }) };
}

export function voteRuleOf({ votes = 'keep' }: Configuration): VoteRule {
  return votes;
}

/** Returns the quorum rule. While the configuration is joint, the old and the new voters each need a majority (§6). */
export function quorumOf({ voters, votersOutgoing }: Configuration): Quorum {
  return votersOutgoing.length === 0 ? majority(voters) : joint(majority(voters), majority(votersOutgoing));
}

export function isJoint({ votersOutgoing }: Configuration): boolean {
  return votersOutgoing.length > 0;
}

export function isVoter({ voters, votersOutgoing }: Configuration, member: MemberId): boolean {
  return voters.includes(member) || votersOutgoing.includes(member);
}

export function isMember(configuration: Configuration, member: MemberId): boolean {
  return isVoter(configuration, member) || configuration.learners.includes(member);
}

export function isObserver({ observers = [] }: Configuration, member: MemberId): boolean {
  return observers.includes(member);
}

/** Returns the learners that the leader may promote automatically. */
export function promotableLearners({ learners, demoted, observers = [] }: Configuration): readonly MemberId[] {
  return learners.filter((learner) => !demoted.includes(learner) && !observers.includes(learner));
}

/** Returns all current voters, without duplicates. */
export function votersOf({ voters, votersOutgoing }: Configuration): readonly MemberId[] {
  return votersOutgoing.length === 0 ? voters : [...new Set([...voters, ...votersOutgoing])];
}

/** Returns all voters and learners, without duplicates. */
export function membersOf(configuration: Configuration): readonly MemberId[] {
  return [...new Set([...votersOf(configuration), ...configuration.learners])];
}

/** Returns the members that are voters or may become voters. */
export function fullMembersOf(configuration: Configuration): readonly MemberId[] {
  return membersOf(configuration).filter((member) => !isObserver(configuration, member));
}

/**
 * Returns how many voters the `keep` rule can spare, or a negative number if it needs more. Every majority of the members must
 * contain a majority of the voters, which holds if all members vote, or all but one when their number is even. Observers and
 * manually demoted members do not count.
 */
export function spareVotes(configuration: Configuration): number {
  const { voters } = configuration;
  const members = voters.length + promotableLearners(configuration).length;
  return voters.length - (members % 2 === 0 ? members - 1 : members);
}

/** True if this change would have an effect on the configuration. */
export function hasEffect(configuration: Configuration, change: ConfigurationChange): boolean {
  const { member } = change;
  switch (change.type) {
    case 'create':
    case 'recover':
      return true;
    case 'add-learner':
      return !isMember(configuration, member);
    case 'promote':
      return !configuration.voters.includes(member);
    case 'demote':
      return !configuration.demoted.includes(member) && !isObserver(configuration, member);
    case 'remove':
      return isMember(configuration, member);
    case 'set-votes':
      return configuration.votes !== change.votes;
    default:
      return unreachable(change);
  }
}

/**
 * Returns the configuration to append for these changes, which the caller has validated. If at most one voter changes, the old
 * and new majorities always overlap (dissertation §4.1), so the result is the new configuration. Otherwise it is a joint
 * configuration, which `withoutOldVoters` later ends.
 */
export function applyConfigurationChanges(
  configuration: Configuration,
  changes: readonly ConfigurationChange[],
): Configuration {
  invariant(!isJoint(configuration), 'a joint configuration ends before the next change');
  const after = changes.reduce(applyChange, configuration);
  const { voters } = configuration;
  const changedVotes =
    voters.filter((member) => !after.voters.includes(member)).length +
    after.voters.filter((member) => !voters.includes(member)).length;
  return changedVotes > 1 ? { ...after, votersOutgoing: voters } : after;
}

/** Returns C_new for the joint configuration C_old,new. */
export function withoutOldVoters(configuration: Configuration): Configuration {
  return { ...configuration, votersOutgoing: [] };
}

/**
 * Returns the voter changes that take effect when a joint configuration ends.
 *
 * @param begun the changes that started the joint configuration
 */
export function changesOnLeavingJoint(
  { voters, learners, votersOutgoing }: Configuration,
  begun: readonly ConfigurationChange[],
): readonly ConfigurationChange[] {
  const gained = voters.filter((member) => !votersOutgoing.includes(member));
  const lost = votersOutgoing.filter((member) => !voters.includes(member));
  return [
    ...gained.map((member): ConfigurationChange => ({ type: 'promote', member })),
    ...lost.map((member): ConfigurationChange => {
      if (!learners.includes(member)) return { type: 'remove', member };
      return begun.find((change) => change.type === 'demote' && change.member === member) ?? { type: 'demote', member };
    }),
  ];
}

/** Leaves an empty list out, so that equal configurations have the same fields. */
function withObservers(configuration: Configuration, observers: readonly MemberId[]): Configuration {
  const { voters, learners, votersOutgoing, demoted, votes } = configuration;
  return {
    voters,
    learners,
    votersOutgoing,
    demoted,
    ...(observers.length === 0 ? {} : { observers }),
    ...(votes === undefined ? {} : { votes }),
  };
}

function applyChange(configuration: Configuration, change: ConfigurationChange): Configuration {
  const { member } = change;
  const { voters, learners, demoted, observers = [] } = configuration;
  const without = (members: readonly MemberId[]): MemberId[] => members.filter((other) => other !== member);
  switch (change.type) {
    case 'create':
    case 'recover':
      return configurationOfOne(member, configuration.votes);
    case 'add-learner':
      return {
        ...withObservers(configuration, change.isObserver ? [...observers, member] : observers),
        learners: [...without(learners), member],
      };
    case 'promote':
      invariant(learners.includes(member), 'only a learner is promoted');
      return { ...configuration, voters: [...voters, member], learners: without(learners), demoted: without(demoted) };
    case 'demote':
      return {
        ...configuration,
        voters: without(voters),
        learners: [...without(learners), member],
        demoted: change.because === undefined ? [...without(demoted), member] : demoted,
      };
    case 'remove':
      return {
        ...withObservers(configuration, without(observers)),
        voters: without(voters),
        learners: without(learners),
        demoted: without(demoted),
      };
    case 'set-votes':
      return { ...configuration, votes: change.votes };
    default:
      return unreachable(change);
  }
}
