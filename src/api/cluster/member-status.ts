import type { ClusterStatus } from './cluster-status.ts';
import type { Phase } from './phase.ts';

/** The status of this laptop. Clients receive the whole object after each change, at most every 20 ms. */
export interface MemberStatus {
  readonly self: {
    readonly member: string;
    /** The short form of the PeerId. People compare it before they trust a laptop. */
    readonly fingerprint: string;
    readonly name: string;
    readonly addresses: readonly string[];
    readonly dataDirectory: string;
    readonly appVersion: string;
    /** True if this laptop announces itself on the network and looks for others. */
    readonly mdns: boolean;
  };
  readonly phase: Phase;
  readonly cluster: ClusterStatus | null;
  /** The absent members that were not seen for two weeks, neither by a connection nor by a new entry in the log. */
  readonly unseen: readonly { readonly member: string; readonly sinceMs: number }[];
  readonly joinRequests: readonly JoinRequestLine[];
  /** The open invites of the cluster and those that ended recently, newest first. */
  readonly invites: readonly InviteLine[];
  /** The number of this laptop's edits that no majority has yet. */
  readonly waitingEdits: number;
  /** The number of texts in `found.list`, about which a person must decide. */
  readonly foundTexts: number;
  /** The number of copies in `copies.list`. After an exit, it rises a moment later than `phase` changes. */
  readonly keptCopies: number;
  /** The member from which this data directory was copied. Set once its unsent work is merged, until `remove` or `dismiss`. */
  readonly previousLaptop?: string;
  /** The running backup, restore, import or export. */
  readonly backup: BackupWork | null;
  /** Until then, this laptop has no connection to any other, because a person called `unplug`. */
  readonly unpluggedUntilMs: number | null;
}

/** A laptop that asks to join the cluster. */
export interface JoinRequestLine {
  readonly member: string;
  readonly fingerprint: string;
  readonly name: string;
  readonly sinceMs: number;
  /** Six digits. The screen of the joining laptop shows the same ones. */
  readonly code: string;
}

/** An invite without its link, which is secret. */
export interface InviteLine {
  readonly invite: string;
  readonly inviter: string;
  readonly inviterName: string;
  /** When this member received the invite, or started again. Null: the invite had ended by then. */
  readonly createdAtMs: number | null;
  /** Null: the log says that the invite is expired or revoked, or `createdAtMs` is null. */
  readonly expiresAtMs: number | null;
  /** `claimed`: a laptop is joining with this invite now. */
  readonly state: 'open' | 'expired' | 'claimed' | 'used' | 'revoked';
  /** The laptop that joined or is joining with the invite, or that revoked it. */
  readonly by: { readonly member: string; readonly name: string; readonly fingerprint: string } | null;
  /** The members that joined with this invite for a room, in the order of their arrival. Null: an invite for one laptop. */
  readonly guests: readonly { readonly member: string; readonly name: string; readonly fingerprint: string }[] | null;
  /** False: its guests are observers. Null: an invite for one laptop. */
  readonly guestsVote: boolean | null;
}

/** The contents of an invite link. The names are unverified, but the inviter must later prove its fingerprint. */
export interface InvitationLine {
  readonly clusterId: string;
  readonly clusterName: string;
  readonly inviter: string;
  readonly inviterFingerprint: string;
  /** Null: the link has no time. Only the links of the first release have one. */
  readonly expiresAtMs: number | null;
  /** True if `expiresAtMs` is over on this laptop's clock. */
  readonly expired: boolean;
  /** The cluster of this laptop: `none`, the `same` as in the link, or an `other` one. */
  readonly standing: 'none' | 'same' | 'other';
  /** Set if the same cluster has gone on without this laptop. `joinByInvite` then works like `rejoin`. */
  readonly rejoins?: true;
}

/** A text that exists only on this laptop. */
export interface FoundTextLine {
  readonly id: string;
  /** The note that the text comes from, which may no longer exist. */
  readonly note: string;
  /** The title of its note. Empty: not known. */
  readonly title: string;
  /** True: the whole text of the note. False: only the text that was typed into it. */
  readonly isWhole: boolean;
  readonly clusterName: string;
  readonly atMs: number;
  readonly length: number;
  /** The first characters. */
  readonly excerpt: string;
  /** The names of removed laptops whose lines were kept out of the note. All members get such a text. */
  readonly removed?: readonly string[] | undefined;
}

/** A running task of `backup.*` or `notes.export`. */
export interface BackupWork {
  readonly type: 'saving' | 'reading' | 'importing' | 'exporting';
  /** The progress: bytes while reading, else notes. */
  readonly done: number;
  /** 0: not known yet. */
  readonly total: number;
}

/** The description of a backup file. */
export interface BackupLine {
  readonly clusterId: string;
  readonly clusterName: string;
  /** The names of the members. */
  readonly members: readonly string[];
  /** The name of the laptop that saved the backup. */
  readonly savedBy: string;
  readonly savedAtMs: number;
  readonly notes: number;
  readonly images: number;
  /** The number of attachments that are no images. */
  readonly files: number;
  /** The last log entry that the backup contains. */
  readonly index: number;
  readonly bytes: number;
  /** Describes the missing parts of a backup of damaged files. Null: the backup is complete. */
  readonly missing: readonly string[] | null;
}

/** The Raftpad laptops on this network. */
export interface NearbyStatus {
  readonly clusters: readonly {
    readonly id: string;
    /** Each recovery after a lost majority starts a new epoch. Two epochs with the same id are separate clusters. */
    readonly epoch: number;
    readonly name: string;
    readonly memberCount: number;
    /** Up to five members, also ones that are away. `color`: as in `MemberLine`. */
    readonly people: readonly { readonly name: string; readonly color: number | null }[];
    /** The members that are nearby now. */
    readonly laptops: readonly { readonly member: string; readonly name: string; readonly fingerprint: string }[];
  }[];
  /** Laptops that are in no cluster. */
  readonly alone: readonly { readonly member: string; readonly name: string; readonly fingerprint: string }[];
}
