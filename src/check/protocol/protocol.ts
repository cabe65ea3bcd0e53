/** The events that the checker sends to a program, and the program as the checker sees it. docs/own-raft.md explains both. */
import type { CheckedEntry, CheckedState } from '../../api/checked-run/checked-run.ts';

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

/** A request, or a reply with the `args` of its request. Both keep any extra fields of the program. */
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
    };

/** The disk of a server. It keeps any other keys of the program too. */
export interface SavedState {
  readonly currentTerm?: number | undefined;
  readonly votedFor?: number | null | undefined;
  readonly log?: readonly CheckedEntry[] | null | undefined;
}

export type ProgramEvent = { readonly me: number } & (
  | { readonly event: 'start'; readonly servers: readonly number[]; readonly saved: SavedState | null }
  | { readonly event: 'electionTimeout' | 'heartbeatTimeout' }
  | { readonly event: 'command'; readonly command: string }
  | (RpcMessage & { readonly from: number })
);

export interface ProgramAnswer {
  readonly state: CheckedState;
  readonly save: SavedState | null;
  /** The reply first, then the requests in the order of their receivers. */
  readonly sent: readonly { readonly to: number; readonly message: RpcMessage }[];
  readonly applied: readonly { readonly index: number; readonly command: string | null }[];
  readonly resetsTimer: boolean;
}

/** One process that hosts all servers. */
export interface RaftProgram {
  /** Resolves to the parsed line. Rejects with a `ProgramEndedError` if no more answers can come. */
  ask(event: ProgramEvent): Promise<unknown>;
  /** Returns the prints since the last call. */
  takePrints(): string;
  close(): Promise<void>;
}

/** The program did not keep to the protocol. The message is a sentence for its author. */
export class ProgramError extends Error {}

/** The process is of no more use. */
export class ProgramEndedError extends ProgramError {}

const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];

/** Returns the name that the lab gives to a server. */
export function nameOf(server: number): string {
  return names[server] ?? `server ${server}`;
}
