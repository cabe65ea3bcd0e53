/** The status of a cluster, as one of its members knows it. */
export interface ClusterStatus {
  readonly id: string;
  readonly name: string;
  /** The role of this laptop. */
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner' | 'catching-up';
  readonly term: number;
  readonly leader: string | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly lastIndex: number;
  /** The entry that admitted this laptop. Absent on the laptop that created the cluster. */
  readonly admittedIndex?: number;
  readonly members: readonly MemberLine[];
  /**
   * Members that joined while this laptop was away, as other members name them. They share drafts with this laptop, and move to
   * `members` when a leader has brought its log up to date. `reachable` does not count them.
   */
  readonly newcomers: readonly NewcomerLine[];
  /** True if the cluster can admit no further member. */
  readonly full: boolean;
  /** The number of members that are reachable now, including this laptop. */
  readonly reachable: number;
  /** True if a leader is known and the disks of a majority have free space, so that changes can be committed. */
  readonly writable: boolean;
  /** An edit has waited for three seconds, although this laptop reaches its leader or a majority. */
  readonly slow?: true;
  /** The first entry that the log still contains. */
  readonly firstIndex: number;
  /** The last entry that the newest snapshot contains. 0: there is no snapshot. */
  readonly snapshotIndex: number;
  readonly snapshotTransfers: readonly SnapshotTransferLine[];
  readonly agreement: Agreement;
  /** The disk of this laptop. */
  readonly disk: DiskStatus;
  /** Set while no leader is known and too few members are reachable to elect one. */
  readonly lostMajority: LostMajority | null;
  /** Set if this epoch of the cluster began with a recovery. */
  readonly recovery: RecoveryLine | null;
  /** Other epochs of this cluster, to which laptops nearby belong. Only laptops that this one knows count. */
  readonly elsewhere: readonly RecoveredElsewhere[];
  /**
   * Set while the files of this member still contain permanently deleted notes, usually for a few seconds after `bin.empty`.
   * `disk-full`: there is no space to rewrite the files, and the member keeps trying.
   */
  readonly purge?: 'running' | 'disk-full';
  /** Absent: none. */
  readonly proposedRemovals?: readonly ProposedRemoval[];
  readonly featureLevel: FeatureLevelStatus;
  /**
   * The rule for the votes of absent members.
   * - `keep`: any majority of all members can commit.
   * - `shrink`: members give up their votes when they close. The last one can still commit, but no others without it.
   * - null: nobody has chosen a rule, and `shrink` applies.
   */
  readonly votes: 'keep' | 'shrink' | null;
}

/** The rules that the cluster uses. The level rises by itself as soon as all members support a higher one. */
export interface FeatureLevelStatus {
  readonly current: number;
  /** The highest level that this laptop supports. */
  readonly supported: number;
  /** The members that need an update of Raftpad before the level can rise to `supported`, including those that are away. */
  readonly heldBackBy: readonly { readonly member: string; readonly name: string }[];
}

/** A cluster without a majority. People can read and type, but nothing can be committed. */
export interface LostMajority {
  readonly sinceMs: number;
  /** The unreachable members, without observers. `sinceMs` null: this member has not seen the laptop since its own start. */
  readonly missing: readonly {
    readonly member: string;
    readonly fingerprint: string;
    readonly name: string;
    readonly sinceMs: number | null;
  }[];
  /** The name of a connected member that has a leader. The cluster then still works, and `recover` is refused. Absent: none. */
  readonly neighbourWithLeader?: string;
}

/** A recovery: after the majority was lost, one laptop continued alone. Each recovery starts a new epoch of the cluster. */
export interface RecoveryLine {
  /** The name of that laptop. */
  readonly by: string;
  readonly bySelf: boolean;
  readonly atMs: number;
  /**
   * Earlier members that have not returned yet. `seen`: the laptop is on this network now, and asks its person whether to
   * join the recovered cluster. `needsApproval`: it was a guest, and needs an approval or a new invite. `remove` bars a laptop.
   */
  readonly former: readonly {
    readonly member: string;
    readonly fingerprint: string;
    readonly name: string;
    readonly seen: boolean;
    readonly needsApproval: boolean;
  }[];
  /** Earlier members that have returned, as far as the log of this laptop still tells. */
  readonly returned: readonly { readonly member: string; readonly fingerprint: string; readonly name: string }[];
}

/** A member that was removed in the epoch from which the laptop `by` is rejoining. Answer with `remove` or `declineRemoval`. */
export interface ProposedRemoval {
  readonly member: string;
  readonly fingerprint: string;
  readonly name: string;
  readonly by: string;
}

/** Another epoch of this cluster, which this laptop can rejoin. */
export interface RecoveredElsewhere {
  /**
   * - `behind`: the other epoch began while this laptop was away, and continues the notes of this one.
   * - `apart`: the cluster was recovered on both sides, so two separate clusters exist now.
   * - `original`: this side has recovered, but the epoch that it left still has a majority.
   */
  readonly type: 'behind' | 'apart' | 'original';
  /** Set if this side still has its majority. The other side is then asked to rejoin, and nobody here needs to act. */
  readonly returning?: true;
  readonly epoch: number;
  /** The name of the laptop on which the cluster was recovered. For `original`: of one of the `laptops`. */
  readonly by: string;
  readonly atMs: number;
  /** The members of that epoch that are nearby now. */
  readonly laptops: readonly { readonly member: string; readonly name: string; readonly fingerprint: string }[];
}

export interface DiskStatus {
  /** Null: not known. */
  readonly freeBytes: number | null;
  /**
   * - `low`: free some disk space soon.
   * - `full`: changes are rejected, and reading works. Writing continues automatically when the disk has space again.
   */
  readonly state: 'ok' | 'low' | 'full';
}

/** The result of the regular comparison of the notes on all members. */
export interface Agreement {
  /**
   * - `agreed`: no difference is known.
   * - `reloading`: the notes on this laptop are wrong. It shows no notes until it has received those of the majority.
   * - `disputed`: the notes differ, and no majority has the same ones.
   */
  readonly state: 'agreed' | 'reloading' | 'disputed';
  /** The last entry at which a majority had the same notes. 0: no comparison since this start. */
  readonly comparedIndex: number;
}

/** A snapshot that this laptop sends to a member or receives from it. */
export interface SnapshotTransferLine {
  readonly direction: 'sending' | 'receiving';
  /** The other member. */
  readonly member: string;
  readonly index: number;
  readonly writtenBytes: number;
  readonly totalBytes: number;
}

/** `color` may change when the laptop moves to `members`. */
export type NewcomerLine = Pick<MemberLine, 'member' | 'fingerprint' | 'name' | 'formerNames' | 'color' | 'connected'>;

export interface MemberLine {
  readonly member: string;
  readonly fingerprint: string;
  readonly name: string;
  /** Earlier names, which still count in mentions. Absent if none is known. Before feature level 4, a laptop knows only its own. */
  readonly formerNames?: readonly string[];
  /**
   * From 0 to 8, the same in every window. Does not change while the laptop is a member. Null: a new member whose admission
   * is not committed yet.
   */
  readonly color: number | null;
  /** True for this laptop. */
  readonly self: boolean;
  /** True for a voter, false for a learner. */
  readonly vote: boolean;
  /** True if the member joined with an invite for a room. */
  readonly guest: boolean;
  /** True for a guest that stays a learner. It never counts for a majority, and decides nothing about members, invites or votes. */
  readonly observer: boolean;
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner' | 'away';
  readonly connected: boolean;
  /** The ID of the member that relays the connection with this one. Absent: the connection is direct, or there is none. */
  readonly through?: string;
  /**
   * The reason why a former voter is a learner now: it was shut down or sleeps (`resting`), or did not answer for long
   * (`silent`). The member votes again when it is back and has caught up. Null: a voter, a new member, or not known.
   */
  readonly demotedFor: 'resting' | 'silent' | null;
  /** Null: the member is connected, or was never connected since this start. */
  readonly awaySinceMs: number | null;
  /** The last entry at which the member's log is known to match the leader's log. Null: not known yet. */
  readonly matchIndex: number | null;
  /** True if the member had other notes than the majority at the last comparison. */
  readonly differs: boolean;
  /** The state of the member's disk. Null: not known. */
  readonly disk: DiskStatus['state'] | null;
  readonly addresses: readonly string[];
  /** The version of Raftpad in the member's last greeting. Null: the member is not on this network. */
  readonly appVersion: string | null;
  /**
   * Set if the member is on this network, but its version of Raftpad cannot communicate with this one. `newer`: update
   * Raftpad on this laptop. `unsure`: one of the two versions is too old.
   */
  readonly foreign: 'newer' | 'unsure' | null;
}
