import type { ClusterStatus, MemberLine, MemberStatus } from '../../api/contract.ts';

/**
 * The status as visitors see it: enough to label cursors and to say how many laptops have the text. Fields are copied
 * individually, so that new ones are private by default.
 */
export class VisitorStatus {
  readonly #read: () => MemberStatus;

  constructor(read: () => MemberStatus) {
    this.#read = read;
  }

  now(): MemberStatus {
    const { self, phase, cluster, waitingEdits } = this.#read();
    const isMember = phase.type === 'member' && cluster !== null;
    return {
      self: {
        member: self.member,
        name: self.name,
        fingerprint: '',
        addresses: [],
        dataDirectory: '',
        appVersion: '',
        mdns: false,
      },
      phase: { type: isMember ? 'member' : 'alone' },
      cluster: isMember ? shownCluster(cluster) : null,
      waitingEdits,
      unseen: [],
      sightings: [],
      joinRequests: [],
      invites: [],
      foundTexts: 0,
      keptCopies: 0,
      backup: null,
      unpluggedUntilMs: null,
    };
  }
}

function shownCluster(cluster: ClusterStatus): ClusterStatus {
  const { role, term, leader, commitIndex, appliedIndex, lastIndex, reachable, writable, lostMajority } = cluster;
  return {
    role,
    term,
    leader,
    commitIndex,
    appliedIndex,
    lastIndex,
    reachable,
    writable,
    members: cluster.members.map(shownMember),
    newcomers: cluster.newcomers.map(({ member, name, color, connected }) => ({
      member,
      name,
      color,
      connected,
      fingerprint: '',
    })),
    lostMajority: lostMajority && { sinceMs: lostMajority.sinceMs, missing: [] },
    disk: { state: cluster.disk.state, freeBytes: null },
    featureLevel: { current: cluster.featureLevel.current, supported: cluster.featureLevel.current, heldBackBy: [] },
    id: '',
    name: '',
    full: false,
    firstIndex: 0,
    snapshotIndex: 0,
    snapshotTransfers: [],
    agreement: { state: 'agreed', comparedIndex: 0 },
    recovery: null,
    elsewhere: [],
    votes: null,
  };
}

function shownMember({
  member,
  name,
  person,
  color,
  self,
  vote,
  observer,
  role,
  connected,
  matchIndex,
}: MemberLine): MemberLine {
  return {
    member,
    name,
    ...(person !== undefined && { person }),
    color,
    self,
    vote,
    observer,
    role,
    connected,
    matchIndex,
    fingerprint: '',
    guest: false,
    demotedFor: null,
    awaySinceMs: null,
    differs: false,
    disk: null,
    addresses: [],
    appVersion: null,
    foreign: null,
  };
}
