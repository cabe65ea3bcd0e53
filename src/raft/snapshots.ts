import { appendAccepted, followLeader } from './append.ts';
import { commitTo } from './commit.ts';
import { isVoter } from './configuration.ts';
import { leaderOf, traceConfiguration } from './core.ts';
import { announcedPause } from './idle-cluster.ts';
import { invariant } from './invariant.ts';
import { limits } from './limits.ts';
import { recordAnswer, silentForMs } from './peer-contact.ts';
import { dropAppliedCommands } from './proposals.ts';
import { asLogIndex } from './types.ts';
import type { Core, Leader } from './core.ts';
import type { Progress } from './progress.ts';
import type { LogIndex, MemberId, MessageOf, SnapshotMetadata, SnapshotSession, Term } from './types.ts';

/**
 * Snapshots (§7; dissertation chapter 5). Each member takes its own snapshots, whenever its driver decides. The leader
 * sends its latest snapshot to a follower that needs compacted entries. The core handles only the metadata. The drivers
 * transfer the state machine's data.
 */

/**
 * Returns the metadata for a snapshot of the current state machine, or null if nothing is applied yet.
 *
 * Also returns null while epoch and term are not durable. After a crash, such a snapshot would be restored into an
 * older epoch, and the member would stay there.
 */
export function snapshotMetadata(core: Core): SnapshotMetadata | null {
  const index = core.appliedIndex;
  if (index === 0 || !core.effects.isTermDurable(core)) return null;
  const term = core.log.termAt(index);
  invariant(term !== null, 'the log has the term of the last applied entry');
  const placed = core.log.configurationAt(index);
  return {
    index,
    term,
    configuration: placed.configuration,
    configurationIndex: placed.index,
    sessions: core.sessions.snapshot(),
  };
}

/** This member's own snapshot is durable. */
export function snapshotTaken(core: Core, snapshot: SnapshotMetadata): void {
  invariant(snapshot.index <= core.appliedIndex, 'a snapshot contains only applied entries');
  if (snapshot.index <= snapshotIndex(core)) return;
  core.snapshot = snapshot;
  core.effects.trace({ type: 'snapshot', phase: 'taken', index: snapshot.index });
}

export function snapshotIndex(core: Core): LogIndex {
  return core.snapshot?.index ?? asLogIndex(0);
}

/**
 * Compacts the log up to the latest snapshot. Some trailing entries stay, so that a slower follower does not need the
 * whole snapshot.
 *
 * A snapshot transfer delays the compaction until the entries after that snapshot have arrived too. Otherwise, the
 * follower would need one snapshot after another.
 */
export function compactLog(core: Core): void {
  let through = snapshotIndex(core) - trailingEntries(core);
  if (through <= core.log.baseIndex) return;
  if (core.role.type === 'leader') {
    for (const peer of core.role.peers.keys())
      through = Math.min(through, compactionLimit(core, core.role, peer, through));
  }
  compactThrough(core, through);
}

/** The log is held in memory, so it keeps many trailing entries only if they are small, like keystrokes. */
function trailingEntries(core: Core): number {
  const last = snapshotIndex(core);
  const bytes = core.log.bytesBetween(asLogIndex(last - core.trailingEntries + 1), last);
  return bytes > core.trailingBytes ? Math.min(core.trailingEntries, limits.trailingEntries) : core.trailingEntries;
}

/** See the `compact` input. */
export function compactBefore(core: Core, index: LogIndex): void {
  const through = index - 1;
  invariant(through <= snapshotIndex(core), 'a snapshot covers the compacted entries');
  compactThrough(core, through);
}

function compactThrough(core: Core, through: number): void {
  // An applied entry may be on the disks of a majority, but not on this one yet.
  const cut = asLogIndex(Math.min(through, core.log.durableIndex));
  if (cut <= core.log.baseIndex) return;
  core.log.compact(cut);
  core.effects.trace({ type: 'compact', through: cut });
  core.effects.compact(cut);
}

/** Returns how far the log can be compacted, up to `wanted`, without dropping entries that this follower needs. */
function compactionLimit(core: Core, leader: Leader, peer: MemberId, wanted: number): number {
  const progress = leader.peers.get(peer);
  // Entries are kept to avoid a second snapshot, which a removed member would not be sent anyway.
  if (progress === undefined || progress.removal !== null) return wanted;
  const attempt = progress.snapshotAttempt;
  if (attempt !== null) return attempt.isAccepted ? attempt.snapshot.index : wanted;
  if (!progress.needsLogAfterSnapshot) return wanted;
  const isPresent = silentForMs(core, leader, peer) < core.timing.electionTimeoutMs;
  if (progress.matchIndex >= wanted || !isPresent) progress.needsLogAfterSnapshot = false;
  return progress.needsLogAfterSnapshot ? progress.matchIndex : wanted;
}

/** True if the follower needs compacted entries, or is new and must not receive the withheld ones. */
export function needsSnapshot(core: Core, peer: MemberId, progress: Progress): boolean {
  if (progress.snapshotAttempt !== null && !progress.snapshotAttempt.isAccepted) return true;
  if (progress.nextIndex === 1 && withheldBefore(core, peer) > 0) return true;
  return progress.nextIndex <= core.log.baseIndex;
}

/** A later snapshot cannot be taken until its entries are committed, which may need every voter. */
function withheldBefore(core: Core, peer: MemberId): LogIndex {
  const isNeededToCommit = core.commitIndex < core.withheldBefore && isVoter(core.log.configuration, peer);
  return isNeededToCommit ? asLogIndex(0) : core.withheldBefore;
}

/** Sends an offer in place of a heartbeat, and repeats it, with the latest snapshot, until the follower answers. */
export function offerSnapshotIfDue(core: Core, leader: Leader, peer: MemberId, progress: Progress): void {
  if (!leader.broadcastDue && !progress.canSendEntries) return;
  if (snapshotIndex(core) < withheldBefore(core, peer)) return;
  const { snapshot } = core;
  invariant(snapshot !== null, 'only a snapshot replaces compacted entries');
  let session = progress.snapshotAttempt?.session;
  if (session === undefined || progress.snapshotAttempt?.snapshot !== snapshot) {
    leader.round += 1; // gives each attempt its own number
    session = leader.round;
    progress.offerSnapshot(session, snapshot);
    core.effects.trace({ type: 'snapshot', phase: 'offered', index: snapshot.index, to: peer });
  }
  const { round } = leader;
  const pause = announcedPause(core, leader);
  core.effects.send(peer, { type: 'snapshot-offer', term: core.term, snapshot, session, round, ...pause });
}

/**
 * Accepts the offer, or tells the leader that this member already has the entries.
 *
 * @returns how this offer violates the protocol, or null if it is valid
 */
export function receiveSnapshotOffer(core: Core, from: MemberId, message: MessageOf<'snapshot-offer'>): string | null {
  const { snapshot, session, round } = message;
  const otherLeader = followLeader(core, from, message.nextMs ?? 0);
  if (otherLeader !== null) return otherLeader;
  // All entries up to the snapshot's index are committed. A log that contains the last of them contains all (§5.3).
  if (snapshot.index > core.commitIndex && core.log.termAt(snapshot.index) === snapshot.term) {
    commitTo(core, snapshot.index);
  }
  core.verdict = snapshot.index <= core.commitIndex ? 'snapshot-known' : 'snapshot-needed';
  if (snapshot.index <= core.commitIndex) {
    const matchIndex = asLogIndex(Math.min(core.commitIndex, core.log.durableIndex));
    core.effects.sendOnceDurable(from, appendAccepted(core, { matchIndex, round }));
    return null;
  }
  const source = { from, term: core.term, session };
  if (!isReceiving(core, source)) {
    core.receiving = source;
    core.effects.receiveSnapshot(source, snapshot);
  }
  core.effects.sendOnceDurable(from, { type: 'snapshot-accepted', term: core.term, session, round });
  return null;
}

/** @returns how this response violates the protocol, or null if it is valid */
export function receiveSnapshotAccepted(
  core: Core,
  from: MemberId,
  message: MessageOf<'snapshot-accepted'>,
): string | null {
  const { role } = core;
  if (role.type !== 'leader') return null;
  if (message.round > role.round) return 'an answer to a round that never started';
  const progress = recordAnswer(core, role, from, message.round);
  const snapshot = progress?.snapshotAttempt?.snapshot;
  if (progress?.snapshotAccepted(message.session) !== true || snapshot === undefined) return null;
  core.effects.trace({ type: 'snapshot', phase: 'sending', index: snapshot.index, to: from });
  core.effects.sendSnapshot(from, core.term, message.session, snapshot);
  return null;
}

export function snapshotSendFailed(
  core: Core,
  to: MemberId,
  { term, session }: { readonly term: Term; readonly session: number },
): void {
  if (core.role.type !== 'leader' || core.role.term !== term) return;
  const progress = core.role.peers.get(to);
  const index = progress?.snapshotAttempt?.snapshot.index;
  if (progress?.snapshotFailed(session) !== true || index === undefined) return;
  core.effects.trace({ type: 'snapshot', phase: 'failed', index, to });
}

/**
 * Installs a received snapshot, which is durable. Its entries are committed, so it is valid under every leader. But it
 * must not reset this member to an older commit index or configuration.
 */
export function snapshotReceived(core: Core, source: SnapshotSession, snapshot: SnapshotMetadata): void {
  const isExpected = isReceiving(core, source);
  if (isExpected) core.receiving = null;
  if (snapshot.index <= core.commitIndex) return;
  // A leader or candidate keeps its log: a leader replicates that log and works out for itself what is committed.
  if (core.role.type === 'leader' || core.role.type === 'candidate') return;
  if (core.log.termAt(snapshot.index) === snapshot.term) {
    // The log has everything in the snapshot. The entries after it are kept, because they may already count for a commit.
    commitTo(core, snapshot.index);
  } else {
    install(core, snapshot);
  }
  if (isExpected && source.term === core.term && leaderOf(core) === source.from) {
    const matchIndex = asLogIndex(Math.min(snapshot.index, core.log.durableIndex));
    core.effects.sendOnceDurable(source.from, appendAccepted(core, { matchIndex, round: source.session }));
  }
}

function isReceiving({ receiving }: Core, { from, term, session }: SnapshotSession): boolean {
  return receiving !== null && receiving.from === from && receiving.term === term && receiving.session === session;
}

function install(core: Core, snapshot: SnapshotMetadata): void {
  core.snapshot = snapshot;
  core.log.reset(snapshot);
  core.commitIndex = snapshot.index;
  core.appliedIndex = snapshot.index;
  core.sessions.restore(snapshot.sessions);
  core.effects.installSnapshot(snapshot);
  core.effects.trace({ type: 'snapshot', phase: 'installed', index: snapshot.index });
  traceConfiguration(core);
  dropAppliedCommands(core);
}
