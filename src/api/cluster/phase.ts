import type { RecoveredElsewhere } from './cluster-status.ts';

/** This laptop's relationship to a cluster. */
export type Phase =
  | { readonly type: 'alone' }
  /** This laptop has asked to join, and is waiting for someone in the cluster to decide. */
  | {
      readonly type: 'asking';
      /** Here and in the two outcomes below, it is empty if the cluster does not show its names. So is `by`. */
      readonly clusterName: string;
      /** The name of the laptop that forwards the request, or else its fingerprint. */
      readonly via: string;
      readonly viaFingerprint: string;
      readonly sinceMs: number;
      /** The six-digit code that the cluster's laptops display next to the request. Null if not yet known. */
      readonly code: string | null;
    }
  | { readonly type: 'refused'; readonly clusterName: string; readonly by: string }
  | {
      readonly type: 'join-failed';
      readonly clusterName: string;
      readonly reason: RequestFailure;
    }
  /** This laptop is joining with an invite, which needs no approval. */
  | {
      readonly type: 'joining';
      readonly clusterName: string;
      readonly inviter: string;
      readonly inviterFingerprint: string;
      readonly sinceMs: number;
    }
  | {
      readonly type: 'invite-failed';
      readonly clusterName: string;
      readonly inviter: string;
      readonly reason: InviteFailure;
    }
  | { readonly type: 'member' }
  /** Another member removed this laptop. `copy` is the ID of its archived notes (`copies.open`), if any. */
  | {
      readonly type: 'removed';
      readonly clusterName: string;
      readonly by: string;
      readonly atMs: number;
      readonly copy: string | null;
    }
  /**
   * The data directory is a copy of another one, so this laptop starts as a new member. The copied files are in
   * `keptIn`. `copy` is the archived copy of their notes, or null if the original was not in a cluster.
   */
  | { readonly type: 'copied'; readonly keptIn: string; readonly copy: string | null }
  /**
   * The cluster's files were corrupt and have been moved to `keptIn`. Until the other members have resent all the data,
   * this laptop neither votes nor shows notes.
   */
  | {
      readonly type: 'repairing';
      readonly clusterName: string;
      readonly damage: Damage;
      readonly keptIn: string;
      readonly step: RepairStep;
      readonly sinceMs: number;
    }
  /**
   * This laptop is joining the cluster that was recovered on another laptop. `cancelRejoin` works until the
   * `catching-up` step, after which the old files are in `keptIn`.
   */
  | {
      readonly type: 'rejoining';
      readonly clusterName: string;
      /** The name of the laptop on which the cluster was recovered. */
      readonly by: string;
      readonly keptIn: string;
      /** Present once the earlier notes are archived. `copies.open` and `copies.read` can read them during the rejoin. */
      readonly copy?: string;
      readonly step: RepairStep;
      readonly sinceMs: number;
    }
  /**
   * The cluster's files are corrupt, and no other member could repair them. They are left untouched. Whatever notes
   * survive can be read and exported, but not edited.
   */
  | {
      readonly type: 'read-only';
      readonly clusterName: string;
      readonly damage: Damage;
      /** All entries up to this index were readable. */
      readonly completeUpTo: number;
      /** The last entry that the log is known to have contained. */
      readonly reached: number;
    };

/** Why a join request got no decision. */
export type RequestFailure = 'unreachable' | 'no-cluster' | 'other-cluster' | 'cluster-full' | 'busy' | 'timed-out';

/** Why joining with an invite failed. The last five are temporary, so the same invite may work later. */
export type InviteFailure =
  | 'expired'
  | 'used'
  | 'revoked'
  /** None of the cluster's reachable laptops knows the invite. */
  | 'not-known'
  /** The laptops that responded run an incompatible release. */
  | 'other-version'
  | 'unreachable'
  | 'no-majority'
  | 'cluster-full'
  | 'busy';

export interface Damage {
  /**
   * - `log`, `snapshot`: a file is corrupt.
   * - `notes`: the files are intact, but the notes differ from the other members'.
   * - `restored`: an older copy of the data directory was restored, so later votes and entries are missing.
   */
  readonly what: 'log' | 'snapshot' | 'notes' | 'restored';
  /** The corrupt file, or null if no single file is to blame. */
  readonly file: string | null;
  /** A technical explanation, in English. */
  readonly detail: string;
}

/** The progress of a repair or a rejoin. */
export type RepairStep =
  /** No known member has responded yet. `known` lists their names. */
  | { readonly type: 'looking'; readonly known: readonly string[] }
  /** The member `by` was asked to admit this laptop again. */
  | { readonly type: 'asking'; readonly by: string }
  /** The cluster has since been recovered on `by`. The user must decide whether to `rejoin` it. */
  | { readonly type: 'recovered'; readonly by: string; readonly elsewhere: readonly RecoveredElsewhere[] }
  /** The member `by` answers, but too few members are reachable to admit this laptop. */
  | { readonly type: 'no-majority'; readonly by: string }
  /** This laptop was a guest or is blocked, so it needs approval to rejoin. `code` is as in the `asking` phase. */
  | { readonly type: 'approval'; readonly by: string; readonly code: string | null }
  /** The request was not approved. `by` may be empty. Use an invite, or call `cancelRejoin`. */
  | { readonly type: 'refused'; readonly by: string }
  | { readonly type: 'unanswered'; readonly reason: RequestFailure }
  /** This laptop is now a learner and is receiving the data. `MemberStatus.cluster` shows the progress. */
  | { readonly type: 'catching-up' };
