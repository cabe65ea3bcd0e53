import { violated } from '../shared/violation.ts';
import { everyMajorityCommits, isJoint, isQuorum, membersOf, quorumsIntersect } from './quorums.ts';
import type {
  Configuration,
  ConfigurationChange,
  ConfigurationEntry,
  Effect,
  MemberId,
  RaftStatus,
  StepResult,
} from '../../raft/types.ts';
import type { PersistEffect } from '../hardware/disk.ts';
import type { Coverage } from '../shared/coverage.ts';
import type { WorldSettings } from '../shared/settings.ts';
import type { Ledger } from './ledger.ts';
import type { ObservedMember } from './observed-member.ts';

/** Knowledge about all members. */
interface Observations {
  readonly observed: ReadonlyMap<MemberId, ObservedMember>;
  readonly coverage: Coverage;
  /** The ledger of the newest epoch. */
  readonly newest: Ledger;
}

/**
 * Checks that a leader steps down once removed, correctly tracks what its followers have on disk, and only makes valid
 * membership changes.
 */
export function checkLeaderInvariants(
  leader: ObservedMember,
  status: RaftStatus,
  persist: PersistEffect | null,
  { observed, coverage }: Observations,
): void {
  const { voters, votersOutgoing } = status.configuration;
  const isRemoved = !voters.includes(leader.id) && !votersOutgoing.includes(leader.id);
  if (isRemoved && status.configurationIndex <= status.commitIndex)
    violated('removed-leader-steps-down', `${leader.id} still leads, but its removal is committed`);
  checkMatchIndexes(leader, status, observed);
  for (const entry of persist?.entries ?? []) {
    if (entry.kind !== 'configuration' || entry.term !== status.term) continue;
    coverage.count('configuration changes');
    if (isJoint(entry.configuration)) coverage.count('joint states reached');
    if (leader.log.termAt(status.commitIndex) !== status.term)
      violated(
        'change-after-own-commit',
        `${leader.id} changes the members before it committed an entry of its term ${status.term}`,
      );
    const before = leader.log.previousConfiguration;
    if (before === null) continue;
    if (before.index > status.commitIndex)
      violated(
        'one-change-at-a-time',
        `${leader.id} appends change ${entry.index} before ${before.index} is committed`,
      );
    if (before.index > 0 && !quorumsIntersect(before.configuration, entry.configuration))
      violated('quorums-intersect', `the configurations at ${before.index} and ${entry.index} have separate quorums`);
    checkVoteRule(before.configuration, entry);
    checkObservers(before.configuration, entry);
  }
}

/**
 * Checks that the vote policy only changes on request, and that under `keep` a leader never removes a vote that some
 * majority of the members would need.
 */
function checkVoteRule(before: Configuration, { index, configuration, changes }: ConfigurationEntry): void {
  if (configuration.votes !== before.votes && !changes.some(({ type }) => type === 'set-votes'))
    violated('votes-are-kept', `entry ${index} changes the rule for votes without a request`);
  const takesVote = changes.some((change) => change.type === 'demote' && change.because !== undefined);
  if (configuration.votes !== 'shrink' && takesVote && !everyMajorityCommits(configuration))
    violated('votes-are-kept', `after entry ${index}, some majority of the members cannot commit`);
}

/** Checks that an observer remains one until it is removed, and requests nothing but its own removal. */
function checkObservers(
  before: Configuration,
  { index, configuration, changes, requestedBy }: ConfigurationEntry,
): void {
  const { voters, learners, observers = [] } = configuration;
  for (const observer of before.observers ?? []) {
    if (voters.includes(observer) || (learners.includes(observer) && !observers.includes(observer)))
      violated('observers-never-decide', `after entry ${index}, ${observer} is no observer any more`);
    // The leader may add the demotion of an absent voter to a removal.
    const isAllowed = (change: ConfigurationChange): boolean =>
      change.type === 'remove' ? change.member === observer : change.type === 'demote' && change.because !== undefined;
    if (requestedBy === observer && !changes.every(isAllowed))
      violated('observers-never-decide', `entry ${index} has a change that the observer ${observer} requested`);
  }
}

function checkMatchIndexes(
  leader: ObservedMember,
  status: RaftStatus,
  observed: ReadonlyMap<MemberId, ObservedMember>,
): void {
  for (const { member: peer, matchIndex, nextIndex } of status.peers) {
    if (matchIndex >= nextIndex) violated('index-order', `${peer}: matchIndex ${matchIndex}, nextIndex ${nextIndex}`);
    if ((leader.matchIndexes.get(peer) ?? 0) === matchIndex) continue;
    leader.matchIndexes.set(peer, matchIndex);
    const follower = observed.get(peer);
    const term = leader.log.termAt(matchIndex);
    if (follower === undefined || term === undefined) continue;
    // A deposed leader may still get old answers from a follower that is already in a later term or epoch.
    if (follower.disk.hardState.term > status.term || follower.ledger !== leader.ledger) continue;
    // A removed member has no influence, and may have lost its disk since its answer.
    if (!membersOf(status.configuration).includes(peer)) continue;
    if (!follower.disk.holds(matchIndex, term))
      violated('match-is-durable', `${leader.id} assumes that ${peer} holds entry ${matchIndex} of term ${term}`);
  }
}

/** Checks that committed entries are durable on a quorum, are never replaced, and obey the current-term rule (§5.4.2). */
export function checkCommit(
  member: ObservedMember,
  status: RaftStatus,
  persist: PersistEffect | null,
  { observed, coverage, newest }: Observations,
): void {
  const { commitIndex } = status;
  const { log, ledger } = member;
  const snapshotIndex = member.disk.snapshot?.metadata.index ?? 0;
  const entry = log.at(commitIndex);
  const known = ledger.at(commitIndex);
  if (known !== undefined) {
    if (commitIndex > snapshotIndex && entry?.term !== known.term)
      violated('committed-never-changes', `${member.id} commits a different entry ${commitIndex} than another member`);
  } else if (entry !== undefined) {
    const holds = (id: MemberId): boolean => observed.get(id)?.disk.holds(commitIndex, entry.term) === true;
    if (!configurationsOfStep(member, status, persist).some((configuration) => isQuorum(configuration, holds)))
      violated('committed-is-durable', `${member.id} commits ${commitIndex}, which is not on the disks of a quorum`);
    coverage.count('entries committed', commitIndex - ledger.commitIndex);
    if (ledger !== newest) coverage.count('commits in an old epoch');
    if ((log.at(ledger.commitIndex + 1)?.term ?? entry.term) < entry.term) coverage.count('commits of older terms');
  }
  if (status.role === 'leader' && entry !== undefined && entry.term !== status.term)
    violated(
      'current-term-commit',
      `${member.id} leads term ${status.term} and commits ${commitIndex} of term ${entry.term} by counting`,
    );
  for (let index = ledger.commitIndex + 1; index <= commitIndex; index += 1) {
    const committed = log.at(index);
    if (committed === undefined) continue;
    ledger.commit(committed, status.term);
    if (committed.kind === 'configuration') countChanges(committed.changes, coverage);
  }
}

/** Returns the configurations that were in force in this step: a leader may commit, and then append the next change. */
function configurationsOfStep(
  member: ObservedMember,
  status: RaftStatus,
  persist: PersistEffect | null,
): Configuration[] {
  const before = member.log.previousConfiguration;
  const isNew = persist?.entries.some(
    ({ kind, index }) => kind === 'configuration' && index === status.configurationIndex,
  );
  if (status.role !== 'leader' || before === null || isNew !== true) return [status.configuration];
  return [before.configuration, status.configuration];
}

function countChanges(changes: readonly ConfigurationChange[], coverage: Coverage): void {
  for (const change of changes) {
    if (change.type === 'promote') coverage.count('learners promoted');
    if (change.type === 'add-learner' && change.isObserver) coverage.count('observers added');
    if (change.type === 'remove') coverage.count('members removed');
    if (change.type !== 'demote') continue;
    if (change.because === undefined) coverage.count('voters demoted');
    else coverage.count(`${change.because} voters demoted`);
  }
}

/**
 * Checks that a leadership transfer finishes within an election timeout, with either a new leader or this one accepting
 * commands again.
 */
export function checkTransfer(
  leader: ObservedMember,
  { transferTarget }: RaftStatus,
  effects: readonly Effect[],
  localMs: number,
  { electionTimeoutMs }: WorldSettings,
): void {
  // One step may end a transfer and begin the next one, even to the same member.
  const isNew = effects.some(
    (effect) => effect.type === 'trace' && effect.event.type === 'transfer' && effect.event.phase === 'begun',
  );
  if (isNew) leader.transferSinceMs = localMs;
  if (transferTarget !== null && localMs - leader.transferSinceMs >= electionTimeoutMs)
    violated('transfer-ends', `${leader.id} still transfers to ${transferTarget} after an election timeout`);
}

/**
 * Checks that each member is sent its next heartbeat within the interval that the leader announced. Otherwise it would
 * start an election.
 */
export function checkHeartbeats(
  leader: ObservedMember,
  { configuration }: RaftStatus,
  { effects, wakeAt }: StepResult,
  localMs: number,
  { heartbeatMs }: WorldSettings,
): void {
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { message, to } = effect;
    if (message.type === 'append-request' || message.type === 'snapshot-offer')
      leader.heartbeatsDueMs.set(to, localMs + Math.max(heartbeatMs, message.nextMs ?? 0));
  }
  for (const member of membersOf(configuration)) {
    if (member === leader.id) continue;
    const dueMs = (leader.heartbeatsDueMs.get(member) ?? -Infinity) + 0.001;
    if (localMs > dueMs || (wakeAt ?? Infinity) > dueMs)
      violated('heartbeats-in-time', `${leader.id} sends ${member} no heartbeat in time`);
  }
}
