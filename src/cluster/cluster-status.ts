import type { ClusterStatus, MemberLine } from '../api/contract.ts';
import { supportedFeatureLevel } from '../notes/supported-level.ts';
import { isMember, isObserver, isVoter, membersOf } from '../raft/configuration.ts';
import { limits } from '../raft/limits.ts';
import type { MemberId, RaftStatus } from '../raft/types.ts';
import type { ClusterParts } from './cluster-parts.ts';
import { outdatedMembers } from '../membership/peers/outdated-members.ts';
import { fingerprint } from '../rpc/names.ts';
import { appVersion } from '../system/version.ts';
import { appVersions } from './nearby-status.ts';

type StatusParts = Pick<
  ClusterParts,
  | 'absences'
  | 'admissions'
  | 'clock'
  | 'connected'
  | 'consensus'
  | 'directory'
  | 'disk'
  | 'diskQuorum'
  | 'divergence'
  | 'noteSync'
  | 'identity'
  | 'network'
  | 'newcomers'
  | 'notes'
  | 'own'
  | 'progress'
  | 'purge'
  | 'recovery'
  | 'self'
  | 'snapshots'
>;

/** Describes the cluster as far as this member knows it. */
export function clusterStatus(parts: StatusParts): ClusterStatus {
  const { identity, directory, consensus, snapshots, divergence, disk, diskQuorum, recovery, connected } = parts;
  const raft = consensus.status();
  const versionOf = appVersions(parts.network.nearby());
  const members = membersOf(raft.configuration).map((member) => memberLine(parts, raft, versionOf, member));
  const isLeaderReachable = raft.leader !== null && (raft.leader === raft.self || connected.has(raft.leader));
  const proposedRemovals = parts.admissions.rejoins.proposals();
  const namesakes = parts.own.namesakes();
  const returning = recovery.nearbyOfEarlierEpochs().filter((peer) => recovery.facts()?.former.includes(peer));
  return {
    id: identity.id,
    name: directory.clusterName,
    role: ownRole(raft),
    term: raft.term,
    leader: raft.leader,
    commitIndex: raft.commitIndex,
    appliedIndex: raft.appliedIndex,
    lastIndex: raft.lastIndex,
    members,
    newcomers: newcomerLines(parts),
    ...(namesakes.length > 0 && { namesakes }),
    full: members.length >= limits.members,
    reachable: members.filter((member) => member.connected).length,
    ...(parts.identity.introduction && { admittedIndex: parts.identity.introduction.configurationIndex }),
    firstIndex: raft.firstIndex,
    snapshotIndex: raft.snapshotIndex,
    agreement: divergence.agreement(),
    disk: disk.status(),
    ...(parts.purge.status !== null && { purge: parts.purge.status }),
    lostMajority: recovery.lostMajority(parts.clock.dateMs()),
    recovery: parts.admissions.former.line(),
    elsewhere: recovery.elsewhere(),
    ...(proposedRemovals.length > 0 && { proposedRemovals }),
    snapshotTransfers: snapshots.transfers().map(({ peer, ...transfer }) => ({ ...transfer, member: peer })),
    featureLevel: {
      current: parts.notes.featureLevel,
      supported: supportedFeatureLevel,
      heldBackBy: outdatedMembers(parts, returning),
    },
    votes: raft.configuration.votes ?? null,
    writable: isLeaderReachable && diskQuorum.obstacle() === null,
    ...(parts.noteSync.isGroupSlow && { slow: true }),
  };
}

function newcomerLines({ self, newcomers, directory, connected }: StatusParts): ClusterStatus['newcomers'] {
  return newcomers
    .all()
    .filter(({ member }) => member !== self)
    .map(({ member, name }) => ({
      member,
      fingerprint: fingerprint(member),
      name,
      ...(directory.personOf(member) !== member && { person: directory.personOf(member) }),
      color: directory.colorOf(member),
      connected: connected.has(member),
    }));
}

function ownRole({ self, role, configuration }: RaftStatus): ClusterStatus['role'] {
  if (!isMember(configuration, self)) return 'catching-up';
  switch (role) {
    case 'leader':
      return 'leader';
    case 'pre-candidate':
    case 'candidate':
      return 'candidate';
    case 'follower':
      return isVoter(configuration, self) ? 'follower' : 'learner';
  }
}

function memberLine(
  parts: StatusParts,
  raft: RaftStatus,
  versionOf: (member: string) => string | null,
  member: MemberId,
): MemberLine {
  const { notes, directory, connected, absences, progress, divergence, disk, diskQuorum, network } = parts;
  const isSelf = member === raft.self;
  const vote = isVoter(raft.configuration, member);
  const isConnected = isSelf || connected.has(member);
  const formerNames = directory.formerNamesOf(member);
  const person = directory.personOf(member);
  const through = network.relayOf(member);
  return {
    member,
    fingerprint: fingerprint(member),
    name: directory.nameOf(member),
    ...directory.labelOf(member),
    ...(formerNames.length > 0 && { formerNames }),
    ...(person !== member && { person }),
    color: notes.colorOf(person) === null ? null : directory.colorOf(member),
    self: isSelf,
    vote,
    guest: directory.isGuest(member),
    observer: isObserver(raft.configuration, member),
    role: memberRole(raft, member, vote, isConnected),
    connected: isConnected,
    ...(through !== null && { through }),
    demotedFor: vote ? null : absences.causeOf(member),
    awaySinceMs: isConnected ? null : absences.awaySinceMs(member),
    matchIndex: isSelf ? raft.lastIndex : progress.matchIndexOf(member, raft),
    differs: divergence.differs(member),
    disk: isSelf ? disk.status().state : diskQuorum.of(member),
    addresses: directory.addressesOf(member),
    appVersion: isSelf ? appVersion : versionOf(member),
    foreign: isConnected ? null : network.versionMismatch(member),
  };
}

function memberRole(raft: RaftStatus, member: MemberId, vote: boolean, connected: boolean): MemberLine['role'] {
  if (!connected) return 'away';
  if (member === raft.leader) return 'leader';
  if (!vote) return 'learner';
  return member === raft.self && ownRole(raft) === 'candidate' ? 'candidate' : 'follower';
}
