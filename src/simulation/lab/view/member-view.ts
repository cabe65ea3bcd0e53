import { emptyRestored } from '../../../raft/initial-state.ts';
import { registerWrite } from '../../clients/simulated-notes.ts';
import { ShadowLog } from '../../invariants/shadow-log.ts';
import { memberNumber } from '../../members/member.ts';
import { maxVisibleEntries } from './view.ts';
import type { Configuration, LogEntry, MemberId, SnapshotMetadata } from '../../../raft/types.ts';
import type { SimulatedCluster } from '../../members/cluster.ts';
import type { SimulatedMember } from '../../members/member.ts';
import type { ElectionTimer, EntryView, GroupView, MemberView, PeerView, SnapshotView } from './view.ts';

/** Returns a member's current state, reusing the unchanged parts of `previous`. */
export function viewMember(
  cluster: SimulatedCluster,
  member: SimulatedMember,
  applied: readonly string[],
  previous: MemberView | undefined,
): MemberView {
  return {
    ...(member.run === null ? viewStopped(member, previous) : viewRunning(cluster, member, previous)),
    applied,
  };
}

function viewRunning(cluster: SimulatedCluster, member: SimulatedMember, previous: MemberView | undefined): MemberView {
  const { status } = member;
  const election = member.run?.raft.electionStatus();
  const log = cluster.invariants.observed.get(member.id)?.log;
  if (status === null || election === undefined || log === undefined) throw new Error(`${member.id} is not running.`);
  const { role, term, leader, commitIndex, lastIndex, durableIndex, snapshotIndex, firstIndex, configuration } = status;
  const peers = status.peers.map(({ member: id, nextIndex, matchIndex }): PeerView => {
    const known =
      previous?.term === term ? previous.peers?.find((each) => each.member === memberNumber(id)) : undefined;
    const highest = followsPaper(cluster) ? Math.max(matchIndex, known?.matchIndex ?? 0) : matchIndex;
    const peer = { member: memberNumber(id), nextIndex, matchIndex: highest };
    return known !== undefined && isSameView(peer, known) ? known : peer;
  });
  return {
    power: member.isPaused ? 'paused' : 'on',
    disk: viewDisk(member),
    role,
    term,
    leader: optionalNumber(leader),
    votedFor: viewVote(term, election.votedFor),
    votes: same(election.votes.map(memberNumber), previous?.votes),
    electionTimer: viewTimer(cluster, member, election.campaignDueMs, previous?.electionTimer ?? null),
    commitIndex,
    lastIndex,
    durableIndex,
    snapshotIndex,
    log: viewLog(log, firstIndex, previous?.log),
    group: viewGroup(configuration),
    appliedIndex: status.appliedIndex,
    peers: same(peers, previous?.peers),
    snapshot: viewSnapshot(member.disk.snapshots.get(snapshotIndex)?.metadata, previous?.snapshot),
    absence: null,
  };
}

/** Returns the on-disk state that the member will restart with. */
function viewStopped(member: SimulatedMember, previous: MemberView | undefined): MemberView {
  const restored = member.isGone ? emptyRestored : member.disk.restored();
  const { term, votedFor, commitIndex } = restored.hardState;
  const log = new ShadowLog(restored);
  const { lastIndex } = log;
  return {
    power: 'off',
    disk: viewDisk(member),
    role: 'follower',
    term,
    leader: null,
    votedFor: viewVote(term, votedFor),
    votes: same([], previous?.votes),
    electionTimer: null,
    commitIndex,
    lastIndex,
    durableIndex: lastIndex,
    snapshotIndex: restored.snapshot?.index ?? 0,
    log: viewLog(log, 1, previous?.log),
    group: viewGroup(log.configuration.configuration),
    appliedIndex: 0,
    peers: same([], previous?.peers),
    snapshot: viewSnapshot(restored.snapshot ?? undefined, previous?.snapshot),
    absence: member.isGone ? 'erased' : member.hasLeft ? 'removed' : null,
  };
}

/** Our core resets `matchIndex` on reconnection, whereas in figure 2 it never decreases within a term. */
function followsPaper({ settings }: SimulatedCluster): boolean {
  return Object.values(settings.extensions ?? {}).includes(false);
}

/** Term 1 has no election. The vote in the initial state merely names the founder. */
function viewVote(term: number, votedFor: MemberId | null): number | null {
  return term === 1 ? null : optionalNumber(votedFor);
}

function viewSnapshot(
  snapshot: SnapshotMetadata | undefined,
  previous: SnapshotView | null = null,
): SnapshotView | null {
  if (snapshot === undefined) return null;
  const { index, term, configuration } = snapshot;
  return previous?.lastIndex === index
    ? previous
    : { lastIndex: index, lastTerm: term, group: viewGroup(configuration) };
}

function viewDisk({ isDiskFull, diskSlowness }: SimulatedMember): MemberView['disk'] {
  if (isDiskFull) return 'full';
  return diskSlowness > 1 ? 'slow' : 'normal';
}

function viewTimer(
  { nowMs }: SimulatedCluster,
  { clock, isPaused }: SimulatedMember,
  campaignDueMs: number | null,
  previous: ElectionTimer | null,
): ElectionTimer | null {
  if (campaignDueMs === null || isPaused) return null;
  const dueMs = clock.trueMs(campaignDueMs);
  return previous?.dueMs === dueMs ? previous : { setAtMs: nowMs, dueMs };
}

function viewLog(log: ShadowLog, firstIndex: number, previous: readonly EntryView[] = []): readonly EntryView[] {
  const { lastIndex } = log;
  const fromIndex = Math.max(firstIndex, lastIndex - maxVisibleEntries + 1);
  const entries: EntryView[] = [];
  for (let index = fromIndex; index <= lastIndex; index += 1) {
    const entry = log.at(index);
    if (entry !== undefined) entries.push(viewEntry(entry));
  }
  return same(entries, previous);
}

/** All members share the entry objects, so each entry is converted once. */
const entryViews = new WeakMap<LogEntry, EntryView>();

export function viewEntry(entry: LogEntry): EntryView {
  const known = entryViews.get(entry);
  if (known !== undefined) return known;
  const text = entry.kind === 'command' ? writtenText(entry.payload) : '';
  const group = entry.kind === 'configuration' && { group: viewGroup(entry.configuration) };
  const view = { index: entry.index, term: entry.term, kind: entry.kind, text, ...group };
  entryViews.set(entry, view);
  return view;
}

export function writtenText(payload: Uint8Array): string {
  return registerWrite(payload)?.action.value ?? '';
}

const groupViews = new WeakMap<Configuration, GroupView>();

export function viewGroup(configuration: Configuration): GroupView {
  const known = groupViews.get(configuration);
  if (known !== undefined) return known;
  const { voters, votersOutgoing, learners } = configuration;
  const view = {
    voters: voters.map(memberNumber),
    votersOutgoing: votersOutgoing.map(memberNumber),
    learners: learners.map(memberNumber),
  };
  groupViews.set(configuration, view);
  return view;
}

function optionalNumber(id: MemberId | null): number | null {
  return id === null ? null : memberNumber(id);
}

/** Returns the previous array if it has the same items. */
function same<Item>(next: readonly Item[], previous: readonly Item[] | undefined): readonly Item[] {
  const isSame = previous?.length === next.length && next.every((item, position) => item === previous[position]);
  return isSame ? previous : next;
}

export function isSameView<View extends object>(a: View, b: View): boolean {
  return (Object.keys(a) as (keyof View)[]).every((key) => a[key] === b[key]);
}
