import type { LabAction } from '../actions.ts';
import type { Verdict } from '../../../raft/verdict.ts';

/**
 * The lab's state at one moment, for the UI. Everything is plain data that `structuredClone` can copy, and unchanged
 * parts keep their object identity.
 *
 * Members are numbered from 0, in order around the ring. Times are virtual milliseconds since the start. Messages take
 * about 15 ms and election timeouts 180 to 360 ms, so the UI slows time by a factor of `slowMotionFactor`.
 *
 * The live view omits the optional fields that its trace does not provide.
 */
export interface LabView {
  readonly atMs: number;
  readonly members: readonly MemberView[];
  /** Only links with a fault. */
  readonly links: readonly LinkView[];
  /** The messages in flight, oldest first. */
  readonly messages: readonly MessageView[];
  /** The latest narrated event. */
  readonly event: LabEvent | null;
  /** The most recent client requests, and earlier ones without an answer, oldest first. */
  readonly requests?: readonly ClientRequest[];
  /** The damage that a bug has done so far. */
  readonly harms?: readonly SafetyViolation[];
  /** If set, the run stops here. */
  readonly broken: BrokenRule | null;
}

/** At the normal speed, one virtual millisecond takes this many real ones. */
export const slowMotionFactor = 25;

export interface MemberView {
  /** A paused laptop sleeps: messages wait until it wakes. */
  readonly power: 'on' | 'paused' | 'off';
  readonly disk: 'normal' | 'slow' | 'full';
  /** A laptop that is off is shown as a follower with no leader. */
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly term: number;
  /** The leader that this member knows. */
  readonly leader: number | null;
  readonly votedFor: number | null;
  /** The members that have voted for this candidate or pre-candidate, including itself. A new leader keeps them briefly. */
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
  /** The last entry covered by the latest snapshot, or 0 if there is none. */
  readonly snapshotIndex: number;
  /** The latest `maxVisibleEntries` entries, the oldest first. */
  readonly log: readonly EntryView[];
  /** The latest configuration in the log, which this member uses. */
  readonly group: GroupView;
  readonly appliedIndex?: number;
  /** The state machine: the latest `maxVisibleEntries` applied texts, the oldest first. */
  readonly applied?: readonly string[];
  /** Only for a student's program, whose state does not follow from `applied`: the store that it reports, if any. */
  readonly reported?: ReportedStoreView;
  /** The leader's view of each peer. Empty unless this member is the leader. */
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
  /** The laptop that the client runs on. */
  readonly member: number;
  /** The written text, or the answer to a read. */
  readonly text: string;
  readonly sentAtMs: number;
  /** An unanswered write may still be applied. */
  readonly state: 'waiting' | 'answered' | 'unanswered';
  readonly endedAtMs: number | null;
  /** The log index of an acknowledged write, or 0 if unknown. */
  readonly index: number;
}

/** The number of log entries in `MemberView`. */
export const maxVisibleEntries = 50;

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
  /** What the box of a real entry says. Its `text` is a whole sentence. */
  readonly label?: string;
  /** Only in a configuration. */
  readonly group?: GroupView;
}

/** A configuration of the cluster. */
export interface GroupView {
  readonly voters: readonly number[];
  /** The old configuration's voters during joint consensus, when a majority of both sets is required. */
  readonly votersOutgoing: readonly number[];
  /** Members that receive the log but do not vote. */
  readonly learners: readonly number[];
}

/** One direction of the link between two members. */
export interface LinkView {
  readonly from: number;
  readonly to: number;
  readonly fault: LinkFault;
}

/** A cut link drops all messages, a lossy one drops half, and a slow one has several times the latency. */
export type LinkFault = 'cut' | 'slow' | 'lossy';

export interface MessageView {
  /** Identifies the message in actions. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind: MessageKind;
  readonly term: number;
  readonly sentAtMs: number;
  readonly arrivesAtMs: number;
  /** A `lost` message disappears in transit. A `held` one waits until the user delivers or drops it. */
  readonly fate: 'arrives' | 'lost' | 'held';
  /** The last entry or snapshot that the message carries or acknowledges, or 0 if none. */
  readonly index: number;
  readonly rpc?: Rpc;
  /** Only in a response: the rule by which its sender accepted or refused the request. */
  readonly because?: Verdict;
  /** Only in a response: its sender first adopted the higher term of the request. */
  readonly followsNewerTerm?: true;
}

/** A message described with the paper's names, which are never translated. */
export interface Rpc {
  readonly name: string;
  readonly isResponse: boolean;
  readonly fields: readonly RpcField[];
}

export type RpcField = Readonly<
  { name: string } & (
    | { value: number | boolean | string }
    | { member: number }
    | { entries: readonly EntryView[] }
    | { group: GroupView }
  )
>;

export interface PastMessage extends MessageView {
  /** Null while the message is in flight or held. */
  readonly end: MessageEnd | null;
}

interface MessageEnd {
  readonly atMs: number;
  readonly outcome: MessageOutcome;
  /** The receiver adopted the higher term of the message before it applied the rule of `outcome`. */
  readonly isTermAdopted?: true;
}

/**
 * `waits` means that the receiver is asleep. A student's program reports no verdict, so its messages are `delivered`, or
 * `unanswered` if a request got no reply.
 */
export type MessageOutcome = Verdict | 'lost' | 'waits' | 'delivered' | 'unanswered';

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

/** An event that the lab narrates. `member` is the subject of the sentence. */
export type LabEvent = { readonly atMs: number } & Readonly<
  | { type: 'action'; action: LabAction }
  /** The member has not heard from a leader, and starts a pre-vote for `term`. */
  | { type: 'pre-vote'; member: number; term: number }
  | { type: 'campaign'; member: number; term: number }
  /** The member will not campaign, because it has heard from `leader` again or, if that is null, has given up. */
  | { type: 'pre-vote-failed'; member: number; leader: number | null }
  /** These candidates cannot win the term. If there are two or more, the vote is split and nobody can win it. */
  | { type: 'not-elected'; member: number; term: number; candidates: readonly number[] }
  | { type: 'elected'; member: number; term: number; votes: number | null; voters: number }
  | { type: 'stepped-down'; member: number; term: number; reason: StepDownReason }
  /** The leader appended a command, and sends it to the others. `resentBy` had submitted that command before. */
  | { type: 'appended'; member: number; index: number; text: string; resentBy?: number }
  /** `stored` is the number of voters that the leader knows to have the entry on disk, or null if it did not count them. */
  | {
      type: 'committed';
      member: number;
      index: number;
      text: string;
      stored: number | null;
      voters: number;
      resentBy?: number;
    }
  /** The member sends commands that are still not applied to a leader again. */
  | { type: 'resent'; member: number; to: number; texts: readonly string[] }
  /** The response to a `read`: the latest committed text, or empty if nothing has been written. */
  | { type: 'answered'; member: number; text: string }
  /** The client at this laptop gives up. `text` is empty for a read. */
  | { type: 'unanswered'; member: number; text: string }
  /** The member truncated its log, removing the commands in `texts`. */
  | { type: 'rolled-back'; member: number; fromIndex: number; texts: readonly string[] }
  | { type: 'group-changed'; member: number; group: GroupView }
  | { type: 'transfer' | 'transfer-aborted'; member: number; to: number }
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

/** A violated guarantee. `index`, `term` and `text` describe the affected entry, and `index` is 0 if there is none. */
export interface SafetyViolation extends Pick<EntryView, 'index' | 'term' | 'text'> {
  readonly kind: keyof typeof brokenGuarantees;
  readonly atMs: number;
  readonly members: readonly number[];
}

export interface BrokenRule {
  /** The bug's expected violation, or null if an internal check in the core or the simulation failed. */
  readonly harm: SafetyViolation | null;
  /** The failed check, in English, with the letters A, B, … for members. */
  readonly description: string;
}

/** The whole recording, for a timeline and its slider. */
export interface LabTimeline {
  readonly endMs: number;
  /** Ordered by member, then by time. Time spent as a follower is not listed. */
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
