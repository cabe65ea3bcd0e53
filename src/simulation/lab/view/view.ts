import type { LabAction } from '../actions.ts';
import type { Verdict } from '../../../raft/verdict.ts';

/**
 * The state of the lab at one moment, for an interface. All types are plain data: `structuredClone` copies them, and parts
 * that did not change are the same objects as before.
 *
 * Members are numbers from 0, in the order of the ring. Times are virtual milliseconds since the start. Messages take about
 * 15 ms and election timeouts 180 to 360 ms, so an interface shows them `slowMotion` times as slow.
 *
 * The live view leaves out the optional fields that its trace does not have.
 */
export interface LabView {
  readonly atMs: number;
  readonly members: readonly MemberView[];
  /** Only links with a fault. */
  readonly links: readonly LinkView[];
  /** The messages on their way, the oldest first. */
  readonly messages: readonly MessageView[];
  /** The latest event that is worth a sentence. */
  readonly event: LabEvent | null;
  /** The latest requests of clients, the oldest first. */
  readonly requests?: readonly ClientRequest[];
  /** The damage that a bug has done until now. */
  readonly harms?: readonly Harm[];
  /** Not null: time ends here. */
  readonly broken: BrokenRule | null;
}

/** At the normal speed, one virtual millisecond takes this many real ones. */
export const slowMotion = 25;

export interface MemberView {
  /** A paused laptop sleeps: messages wait until it wakes. */
  readonly power: 'on' | 'paused' | 'off';
  readonly disk: 'normal' | 'slow' | 'full';
  /** A laptop that is off follows nobody. */
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly term: number;
  /** The leader that this member knows. */
  readonly leader: number | null;
  readonly votedFor: number | null;
  /** The members that have granted a vote to this candidate or pre-candidate, with itself. A new leader keeps them briefly. */
  readonly votes: readonly number[];
  /** The last candidate that this member has refused in its term. */
  readonly refused?: number | null;
  /** Null for a leader, and for a member that may not campaign. */
  readonly electionTimer: ElectionTimer | null;
  readonly commitIndex: number;
  /** The last entry, in the log or in the snapshot. */
  readonly lastIndex: number;
  /** Entries after this one are not on the disk yet. */
  readonly durableIndex: number;
  /** Entries up to this one are in the latest snapshot; 0: no snapshot. */
  readonly snapshotIndex: number;
  /** The latest `shownEntries` entries, the oldest first. */
  readonly log: readonly EntryView[];
  /** The latest configuration in the log, which this member uses. */
  readonly group: GroupView;
  readonly appliedIndex?: number;
  /** The state machine: the latest `shownEntries` applied texts, the oldest first. */
  readonly applied?: readonly string[];
  /** Only for a student's program, whose state does not follow from `applied`: the store that it reports, if any. */
  readonly reported?: ReportedStoreView;
  /** Empty unless this member leads. */
  readonly peers?: readonly PeerView[];
  readonly snapshot?: SnapshotView | null;
  /** The reason why the laptop is off, if nobody switched it off. */
  readonly absence?: 'erased' | 'removed' | null;
}

/** Each row is a key with its value. */
export interface ReportedStoreView {
  readonly values?: readonly string[] | undefined;
  readonly clients?: readonly string[] | undefined;
}

export interface PeerView {
  readonly member: number;
  readonly nextIndex: number;
  readonly matchIndex: number;
}

export interface SnapshotView {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly group: GroupView;
}

export interface ClientRequest {
  readonly id: number;
  readonly kind: 'write' | 'read';
  /** The laptop at which the client sits. */
  readonly member: number;
  /** The written text, or the answer to a read. */
  readonly text: string;
  readonly sentAtMs: number;
  /** An unanswered write may still be applied. */
  readonly state: 'waiting' | 'answered' | 'unanswered';
  readonly endedAtMs: number | null;
  /** The entry of an answered write; 0: unknown. */
  readonly index: number;
}

/** The number of log entries in `MemberView`. */
export const shownEntries = 50;

export interface ElectionTimer {
  readonly setAtMs: number;
  readonly dueMs: number;
}

export interface EntryView {
  readonly index: number;
  readonly term: number;
  readonly kind: 'command' | 'no-op' | 'configuration';
  /** The written text. Empty for other kinds. */
  readonly text: string;
  /** Only in a configuration. */
  readonly group?: GroupView;
}

/** A configuration of the cluster. */
export interface GroupView {
  readonly voters: readonly number[];
  /** The voters of the old configuration during a joint change. Both majorities count. */
  readonly votersOutgoing: readonly number[];
  /** They receive the log, but have no vote. */
  readonly learners: readonly number[];
}

/** One direction between two members. */
export interface LinkView {
  readonly from: number;
  readonly to: number;
  readonly fault: LinkFault;
}

/** A cut link loses all messages, a lossy one half of them, and a slow one needs several times as long. */
export type LinkFault = 'cut' | 'slow' | 'lossy';

export interface MessageView {
  /** The number for actions on this message. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind: MessageKind;
  readonly term: number;
  readonly sentAtMs: number;
  readonly arrivesAtMs: number;
  /** `lost`: disappears on the way. `held`: waits until a person delivers or drops the message. */
  readonly fate: 'arrives' | 'lost' | 'held';
  /** The index of the last entry or snapshot that the message carries or confirms; 0: none. */
  readonly index: number;
  readonly rpc?: Rpc;
  /** Only in a response: the rule by which its sender accepted or refused the request. */
  readonly because?: Verdict;
  /** Only in a response: its sender first adopted the higher term of the request. */
  readonly followsNewerTerm?: true;
}

/** A message under the names of the paper, which are English in every language. */
export interface Rpc {
  readonly name: string;
  readonly isResponse: boolean;
  readonly fields: readonly RpcField[];
}

export type RpcField = Readonly<
  { name: string } & (
    { value: number | boolean | string } | { member: number } | { entries: readonly EntryView[] } | { group: GroupView }
  )
>;

export interface PastMessage extends MessageView {
  /** Null while the message is under way or held. */
  readonly end: MessageEnd | null;
}

interface MessageEnd {
  readonly atMs: number;
  readonly outcome: MessageOutcome;
  /** The receiver adopted the higher term of the message before it applied the rule of `outcome`. */
  readonly isTermAdopted?: true;
}

/** `waits`: the receiver sleeps. `delivered`: the receiver is a student's program, which names no rule. */
export type MessageOutcome = Verdict | 'lost' | 'waits' | 'delivered';

const refusals: ReadonlySet<MessageOutcome> = new Set([
  'stale-term',
  'newer-term-ignored',
  'impossible',
  'term-not-newer',
  'already-voted',
  'has-leader',
  'not-caught-up',
  'log-behind',
  'disk-full',
  'entry-missing',
  'term-differs',
]);

export const isRefusal = (outcome: MessageOutcome): boolean => refusals.has(outcome);

export type MessageKind =
  | 'heartbeat'
  | 'entries'
  /** The answer to a heartbeat. */
  | 'present'
  /** The entries up to `index` are on the sender's disk. */
  | 'stored'
  /** The logs differ at `index`. */
  | 'conflict'
  /** Refuses a leader of an earlier term. */
  | 'old-term'
  | 'pre-vote-request'
  | 'pre-vote'
  | 'no-pre-vote'
  | 'vote-request'
  | 'vote'
  /** Refuses a vote. In a trace of real members, also a pre-vote. */
  | 'no-vote'
  | 'snapshot'
  /** Only from a student's program. */
  | 'snapshot-reply'
  /** A command on its way to the leader. */
  | 'command'
  /** The leader hands over its leadership. */
  | 'campaign-now'
  | 'other';

/** An event that is worth a sentence. `member` is the subject of the sentence. */
export type LabEvent = { readonly atMs: number } & Readonly<
  | { type: 'action'; action: LabAction }
  /** Hears no leader, and asks if it may lead. `term`: the term in which the member would lead. */
  | { type: 'pre-vote'; member: number; term: number }
  | { type: 'campaign'; member: number; term: number }
  /** Does not campaign. `leader`: the member hears this leader again; null: the member gives up. */
  | { type: 'pre-vote-failed'; member: number; leader: number | null }
  /** These candidates cannot win this term. Two or more have split the vote, and then nobody can win the term. */
  | { type: 'not-elected'; member: number; term: number; candidates: readonly number[] }
  | { type: 'elected'; member: number; term: number; votes: number | null; voters: number }
  | { type: 'stepped-down'; member: number; term: number; reason: StepDownReason }
  /** The leader appended a command, and sends it to the others. */
  | { type: 'appended'; member: number; index: number; text: string }
  /** `stored`: the number of voters that have the entry on disk, as far as the leader knows; null: not counted. */
  | { type: 'committed'; member: number; index: number; text: string; stored: number | null; voters: number }
  /** The answer to a `read`: the latest committed text; empty: nobody has written yet. */
  | { type: 'answered'; member: number; text: string }
  /** The client at this laptop gives up. `text` is empty for a read. */
  | { type: 'unanswered'; member: number; text: string }
  /** The member deleted the end of its log. `texts`: the commands there. */
  | { type: 'rolled-back'; member: number; fromIndex: number; texts: readonly string[] }
  | { type: 'group-changed'; member: number; group: GroupView }
  | { type: 'transfer'; member: number; to: number }
  /** The leader no longer has the entries that `to` needs. */
  | { type: 'snapshot-sent'; member: number; to: number; index: number }
  | { type: 'snapshot-taken'; member: number; index: number }
  | { type: 'snapshot-installed'; member: number; index: number }
>;

export type StepDownReason = 'newer-term' | 'no-quorum' | 'disk-stalled' | 'removed';

/** The safety properties of figure 3 in the Raft paper. */
export const safetyProperties = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
] as const;

/** The kinds of damage, each with the guarantee that it breaks. */
export const brokenGuarantees = {
  'two-leaders': 'election-safety',
  'logs-differ': 'log-matching',
  'incomplete-leader': 'leader-completeness',
  'different-commits': 'state-machine-safety',
  'applied-twice': 'exactly-once',
  'stale-read': 'linearizable-reads',
  'no-election': 'progress',
} as const;

/** `index`, `term` and `text` are those of the entry that is concerned. Without an entry, `index` is 0. */
export interface Harm extends Pick<EntryView, 'index' | 'term' | 'text'> {
  readonly kind: keyof typeof brokenGuarantees;
  readonly atMs: number;
  readonly members: readonly number[];
}

export interface BrokenRule {
  /** The harm for which the bug is known. Null: a check in the core or the simulation has failed. */
  readonly harm: Harm | null;
  /** The failed check, in English, with the letters A, B, … for members. */
  readonly description: string;
}

/** The whole recording, for a timeline and its slider. */
export interface LabTimeline {
  readonly endMs: number;
  /** In the order of the members, and then of time. Followers have no periods. */
  readonly periods: readonly RolePeriod[];
  /** The times at which commands were committed. */
  readonly commitsMs: readonly number[];
}

export interface RolePeriod {
  readonly member: number;
  readonly state: 'leader' | 'candidate' | 'off';
  readonly term: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Returns the newest leader. An older one may not know yet that it was replaced. */
export function leaderIn({ members }: Pick<LabView, 'members'>): number | null {
  let leader: number | null = null;
  members.forEach(({ role, term }, member) => {
    if (role === 'leader' && term >= (leader === null ? 0 : (members[leader]?.term ?? 0))) leader = member;
  });
  return leader;
}

export function votersIn({ voters, votersOutgoing }: GroupView): number[] {
  return [...new Set([...voters, ...votersOutgoing])];
}

export function isQuorumOf({ voters, votersOutgoing }: GroupView, has: (member: number) => boolean): boolean {
  const isMajority = (members: readonly number[]): boolean => members.filter(has).length > members.length / 2;
  return isMajority(voters) && (votersOutgoing.length === 0 || isMajority(votersOutgoing));
}
