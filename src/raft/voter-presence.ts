import { appendAccepted } from './append.ts';
import { applyChanges, isVoter, promotableLearners, spareVotes, votersOf } from './configuration.ts';
import { appendConfiguration, changeBlockedBy } from './membership.ts';
import { isPresent, silentForMs } from './peer-contact.ts';
import { startRound } from './replication.ts';
import { beginTransfer, mostUpToDateVoter } from './transfer.ts';
import type { Core, Leader } from './core.ts';
import type { ConfigurationChange, DemotionCause, MemberId, RestState } from './types.ts';

/**
 * Moves votes from absent members to present ones.
 *
 * A member gives up its vote before its app or its lid closes. A voter that was silent for a long time loses its vote,
 * as long as a majority can decide so. Both remain learners, and vote again once they are back and have caught up
 * (`promoteCaughtUpLearners`). Under the rule `shrink`, five laptops can close one by one, and the last one still has a
 * majority. The rule `keep` moves only the vote that a cluster of an even size can spare (`spareVotes`).
 *
 * Safety does not depend on this file, because all changes are ordinary configuration changes. Each acknowledgement
 * says whether its sender rests. So every new leader knows it, and a restart ends it.
 */

/** This member gives up its vote, or wants it back. */
export function setResting(core: Core, isResting: boolean): void {
  if (core.isResting === isResting) return;
  core.isResting = isResting;
  const { role } = core;
  // The leader would also learn this from the next heartbeat response, but the laptop may close earlier.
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
  return configuration.votes === 'keep' && configuration.voters.includes(self) && spareVotes(configuration) <= 0;
}

/** A leader that wants to rest transfers its leadership first. */
export function transferBeforeResting(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || !core.isResting || role.transfer !== null || core.nowMs < role.nextTransferAtMs) return;
  const successor = mostUpToDateVoter(core, role);
  if (successor === null) return;
  // A transfer holds commands. After a failed attempt, they are accepted again before the next attempt.
  role.nextTransferAtMs = core.nowMs + 2 * core.timing.electionTimeoutMs;
  beginTransfer(core, role, successor, null);
}

/** Applies the rule for the votes of absent members. Runs when a member begins or stops to rest, and at each heartbeat. */
export function moveVotes(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || !(role.presenceCheckDue || role.presenceRound !== null)) return;
  role.presenceCheckDue = false;
  const { configuration } = core.log;
  const changes = configuration.votes === 'keep' ? changesToKeep(core, role) : changesToShrink(core, role);
  if (changes.length === 0) return;
  appendConfiguration(core, role, applyChanges(configuration, changes), changes, core.self);
}

/** Returns the voters that rest, and the others that were silent for a long time. */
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
 * Takes a spare vote from a voter that leaves. If votes are lacking after a change of the members or of the rule, gives them
 * to absent learners, as long as the present voters remain a majority. Present learners get their votes when they have caught up.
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
  return absent.slice(0, lacking).map((member) => ({ type: 'promote', member }));
}

/** True if this learner rests, or does not answer although it had the time. */
function isAbsent(core: Core, role: Leader, learner: MemberId): boolean {
  const progress = role.peers.get(learner);
  if (progress === undefined) return false;
  const hadTime = core.nowMs - progress.catchUp.startedAtMs >= core.timing.electionTimeoutMs;
  return progress.isResting || (hadTime && !isPresent(core, role, learner));
}

/** Demotes all voters that leave. */
function changesToShrink(core: Core, role: Leader): ConfigurationChange[] {
  const { configuration } = core.log;
  const { resting, silent } = leavingVoters(core, role);
  const staying = configuration.voters.filter((voter) => !resting.includes(voter) && !silent.includes(voter));
  const isEveryoneLeaving = core.isResting && staying.every((voter) => voter === core.self);
  if (resting.length === 0 || isEveryoneLeaving) role.presenceRound = null;
  // If no voter stays, all of them keep their votes. Then any majority can start again.
  if (resting.length + silent.length === 0 || staying.length === 0 || isEveryoneLeaving) return [];
  if (changeBlockedBy(core, role) !== null) return [];
  const missing = resting.length === 0 ? [] : unresponsiveVoters(core, role, staying);
  if (missing === null) return [];
  role.presenceRound = null;
  return demotions({ resting, silent: [...silent, ...missing] });
}

/**
 * Checks that the remaining voters are present before another one loses its vote. A voter that does not answer within
 * an election timeout is demoted in the same step. Later, the remaining voters might be too few to decide that, or one
 * more loss might cost the majority.
 *
 * @returns the voters that are missing; null: not known yet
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

/** True if this voter answers and does not rest, as far as the leader knows. */
function willStay(core: Core, leader: Leader, voter: MemberId): boolean {
  const isResting = leader.peers.get(voter)?.isResting === true;
  return !isResting && silentForMs(core, leader, voter) < core.timing.electionTimeoutMs;
}
