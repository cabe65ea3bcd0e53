/** The events that the checker sends to a program, and the interface through which it drives one. See docs/own-raft.md. */
import type {
  CheckedEntry,
  CheckedRequest,
  CheckedResponse,
  CheckedState,
  CheckedStore,
  CheckStage,
} from '../../api/checked-run/checked-run.ts';

export interface VoteArgs {
  readonly term: number;
  readonly candidateId: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface AppendArgs {
  readonly term: number;
  readonly leaderId: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly CheckedEntry[];
  readonly leaderCommit: number;
}

export interface SnapshotEnd {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
}

export interface InstallArgs extends SnapshotEnd {
  readonly term: number;
  readonly leaderId: number;
  readonly data: string;
}

/** A request, or a reply with its request's `args`. Any extra fields added by the program are preserved. */
export type RpcMessage =
  | { readonly event: 'RequestVote'; readonly args: VoteArgs }
  | { readonly event: 'AppendEntries'; readonly args: AppendArgs }
  | {
      readonly event: 'RequestVoteReply';
      readonly args: VoteArgs;
      readonly reply: { readonly term: number; readonly voteGranted: boolean };
    }
  | {
      readonly event: 'AppendEntriesReply';
      readonly args: AppendArgs;
      readonly reply: { readonly term: number; readonly success: boolean };
    }
  | { readonly event: 'InstallSnapshot'; readonly args: InstallArgs }
  | { readonly event: 'InstallSnapshotReply'; readonly args: InstallArgs; readonly reply: { readonly term: number } };

/** A server's persistent state. Any other keys that the program saves are preserved. */
export interface SavedState {
  readonly currentTerm?: number | undefined;
  readonly votedFor?: number | null | undefined;
  readonly log?: readonly CheckedEntry[] | null | undefined;
  /** In stages without snapshots, this key has no special meaning and can hold anything. */
  readonly snapshot?: (SnapshotEnd & { readonly data?: string | null | undefined }) | null | undefined;
}

export type ProgramEvent = { readonly me: number } & (
  | {
      readonly event: 'start';
      readonly servers: readonly number[];
      readonly saved: SavedState | null;
      readonly stage: CheckStage;
    }
  | { readonly event: 'electionTimeout' | 'heartbeatTimeout' }
  | { readonly event: 'command'; readonly command: string }
  /** In the `clients` stage, the data comes from the program's own store. */
  | { readonly event: 'compact'; readonly index: number; readonly data?: string }
  | { readonly event: 'request'; readonly request: CheckedRequest }
  | (RpcMessage & { readonly from: number })
);

/** An entry for the state machine, or a snapshot that replaces the state machine. */
export type AppliedItem =
  | { readonly index: number; readonly command: string | null; readonly isSnapshot?: never }
  | { readonly index: number; readonly command: null; readonly isSnapshot: true; readonly data: string };

export interface ProgramResponse {
  /** The log has only the entries after the snapshot. */
  readonly state: CheckedState;
  readonly save: SavedState | null;
  /** The outgoing messages: the reply first, then the requests, ordered by recipient. */
  readonly sent: readonly { readonly to: number; readonly message: RpcMessage }[];
  readonly applied: readonly AppliedItem[];
  readonly responded: readonly CheckedResponse[];
  readonly store: CheckedStore | null;
  readonly resetsTimer: boolean;
  readonly announcedStages: readonly CheckStage[];
}

/** One process that hosts all servers. */
export interface RaftProgram {
  /** Resolves to the parsed response line. Rejects with `ProgramEndedError` if the program can no longer respond. */
  ask(event: ProgramEvent): Promise<unknown>;
  /** Returns the stderr output since the last call. */
  takePrints(): string;
  close(): Promise<void>;
}

/** The program violated the protocol. The message is addressed to its author. */
export class ProgramError extends Error {}

/** The program did something that Raft allows but the checker's protocol cannot express. */
export class ProtocolLimitError extends ProgramError {}

/** The process can no longer be used. */
export class ProgramEndedError extends ProgramError {}

export function hasSnapshots(stage: CheckStage): boolean {
  return stage === 'snapshots' || stage === 'clients';
}

/** Returns true if a reply grants the vote, or confirms the entries or the snapshot of its request. */
export function isPositiveReply(message: Extract<RpcMessage, { reply: unknown }>): boolean {
  switch (message.event) {
    case 'RequestVoteReply':
      return message.reply.voteGranted;
    case 'AppendEntriesReply':
      return message.reply.success;
    case 'InstallSnapshotReply':
      return message.reply.term <= message.args.term;
  }
}

const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];

/** Returns the name that the lab gives to a server. */
export function serverNameOf(server: number): string {
  return names[server] ?? `server ${server}`;
}
