import { appendAccepted } from './append.ts';
import {
  applyConfigurationChanges,
  isVoter,
  promotableLearners,
  spareVotes,
  voteRuleOf,
  votersOf,
} from './configuration.ts';
import { appendConfiguration, changeBlockedBy } from './membership.ts';
import { isPresent, silentForMs } from './peer-contact.ts';
import { startRound } from './replication.ts';
import { beginTransfer, mostUpToDateVoter } from './transfer.ts';
import type { Core, Leader } from './core.ts';
import type { ConfigurationChange, DemotionCause, MemberId, RestState } from './types.ts';

/**
 * Adjusts the set of voters as members go offline and return.
 *
 * A member rests, or gives up its vote, before it quits or sleeps. A voter that is unresponsive for a long time is demoted
 * too, provided that a majority can commit the change. Both become learners, and are promoted again once they have caught up
 * (`promoteCaughtUpLearners`). Under the `shrink` rule, five laptops can shut down one by one and the last still has a
 * majority. The `keep` rule moves only the one vote that an even-sized cluster can spare (`spareVotes`).
 *
 * These are all ordinary configuration changes, so safety does not depend on this file. Every acknowledgement says whether its
 * sender is resting, so a new leader finds out and a restart clears the flag.
 */

/** Gives up this member's vote, or asks for it back. */
export function setResting(core: Core, isResting: boolean): void {
  if (core.isResting === isResting) return;
  core.isResting = isResting;
  const { role } = core;
  // The next heartbeat response would also tell the leader, but the laptop may be asleep by then.
  if (role.type !== 'follower' || role.leader === null || role.answered === null) return;
  core.effects.sendOnceDurable(role.leader, appendAccepted(core, role.answered));
}

/** See `RestState`. */
export function restState(core: Core): RestState {
  if (!core.isResting) return 'awake';
  const { role, log } = core;
  if (!isVoter(log.configuration, core.self) && log.configurationIndex <= core.commitIndex) return 'resting';
  const others = votersOf(log.configuration).filter((voter) => voter !== core.self);
  if (others.length === 0) return 'last';
  if (role.type !== 'leader') return keepsVote(core) ? 'keeping' : 'waiting';
  return others.some((voter) => willStay(core, role, voter)) ? 'waiting' : 'last';
}

function keepsVote({ self, log: { configuration } }: Core): boolean {
  return voteRuleOf(configuration) === 'keep' && configuration.voters.includes(self) && spareVotes(configuration) <= 0;
}

/** A leader that wants to rest transfers its leadership first. */
export function transferBeforeResting(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || !core.isResting || role.transfer !== null || core.nowMs < role.nextTransferAtMs) return;
  const successor = mostUpToDateVoter(core, role);
  if (successor === null) return;
  // A transfer blocks commands, so leave time to accept some between attempts.
  role.nextTransferAtMs = core.nowMs + 2 * core.timing.electionTimeoutMs;
  beginTransfer(core, role, successor, null);
}

/** Applies the `VoteRule`. Runs on every heartbeat and whenever a member starts or stops resting. */
export function moveVotes(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || !(role.presenceCheckDue || role.presenceRound !== null)) return;
  role.presenceCheckDue = false;
  const { configuration } = core.log;
  const changes = voteRuleOf(configuration) === 'keep' ? changesToKeep(core, role) : changesToShrink(core, role);
  if (changes.length === 0) return;
  appendConfiguration(core, role, applyConfigurationChanges(configuration, changes), changes, core.self);
}

/** Returns the voters that are resting, and those that have been unresponsive for a long time. */
function leavingVoters(core: Core, role: Leader): Record<DemotionCause, readonly MemberId[]> {
  const { configuration } = core.log;
  const others = configuration.voters.filter((voter) => voter !== core.self);
  const resting = others.filter((voter) => role.peers.get(voter)?.isResting === true);
  const silent = others.filter(
    (voter) => !resting.includes(voter) && silentForMs(core, role, voter) >= core.timing.awayMs,
  );
  return { resting, silent };
}

function demotions({ resting, silent }: Record<DemotionCause, readonly MemberId[]>): ConfigurationChange[] {
  return [
    ...resting.map((member): ConfigurationChange => ({ type: 'demote', member, because: 'resting' })),
    ...silent.map((member): ConfigurationChange => ({ type: 'demote', member, because: 'silent' })),
  ];
}

/**
 * Demotes a departing voter if its vote can be spared. If a membership or rule change has left too few voters, promotes
 * offline learners, as long as the online voters remain a majority. Online learners are promoted when they catch up.
 */
function changesToKeep(core: Core, role: Leader): ConfigurationChange[] {
  role.presenceRound = null;
  if (changeBlockedBy(core, role) !== null) return [];
  const { configuration } = core.log;
  const { voters } = configuration;
  const spare = spareVotes(configuration);
  if (spare >= 0) return demotions(leavingVoters(core, role)).slice(0, spare);
  const lacking = -spare;
  const absent = promotableLearners(configuration).filter((learner) => isAbsent(core, role, learner));
  const present = voters.filter((voter) => voter === core.self || isPresent(core, role, voter));
  if (absent.length < lacking || 2 * present.length <= voters.length + lacking) return [];
  // A learner that left before its join entry arrived could not use its vote (`hasReachedJoinPosition`).
  const joined = absent.filter((learner) => role.peers.get(learner)?.pendingJoinIndex === null);
  return joined.slice(0, lacking).map((member) => ({ type: 'promote', member }));
}

/** True if this learner is resting, or has had time to respond and has not. */
function isAbsent(core: Core, role: Leader, learner: MemberId): boolean {
  const progress = role.peers.get(learner);
  if (progress === undefined) return false;
  const hadTime = core.nowMs - progress.catchUp.startedAtMs >= core.timing.electionTimeoutMs;
  return progress.isResting || (hadTime && !isPresent(core, role, learner));
}

/** Demotes all departing voters. */
function changesToShrink(core: Core, role: Leader): ConfigurationChange[] {
  const { configuration } = core.log;
  const { resting, silent } = leavingVoters(core, role);
  const staying = configuration.voters.filter((voter) => !resting.includes(voter) && !silent.includes(voter));
  const isEveryoneLeaving = core.isResting && staying.every((voter) => voter === core.self);
  if (resting.length === 0 || isEveryoneLeaving) role.presenceRound = null;
  // If every voter is leaving, they all keep their votes, so that any majority can restart the cluster.
  if (resting.length + silent.length === 0 || staying.length === 0 || isEveryoneLeaving) return [];
  if (changeBlockedBy(core, role) !== null) return [];
  const missing = resting.length === 0 ? [] : unresponsiveVoters(core, role, staying);
  if (missing === null) return [];
  role.presenceRound = null;
  return demotions({ resting, silent: [...silent, ...missing] });
}

/**
 * Checks that the remaining voters are online before demoting another. Any that fail to respond within an election timeout are
 * demoted in the same change. If their demotion were left until later, there might be too few voters online to commit it,
 * or one more failure might cost the majority.
 *
 * @returns the unresponsive voters, or null if they are not known yet
 */
function unresponsiveVoters(core: Core, leader: Leader, staying: readonly MemberId[]): readonly MemberId[] | null {
  if (leader.presenceRound === null) {
    startRound(core, leader);
    leader.presenceRound = { round: leader.round, sinceMs: core.nowMs };
  }
  const { round, sinceMs } = leader.presenceRound;
  const missing = staying.filter((voter) => voter !== core.self && (leader.peers.get(voter)?.ackedRound ?? 0) < round);
  return missing.length > 0 && core.nowMs - sinceMs < core.timing.electionTimeoutMs ? null : missing;
}

/** True if this voter is responsive and not resting, as far as the leader knows. */
function willStay(core: Core, leader: Leader, voter: MemberId): boolean {
  const isResting = leader.peers.get(voter)?.isResting === true;
  return !isResting && silentForMs(core, leader, voter) < core.timing.electionTimeoutMs;
}
