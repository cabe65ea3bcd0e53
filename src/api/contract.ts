/**
 * The contract between a member and its clients: the app's window, which uses a MessagePort, and scripts and tests, which
 * use `control.sock`. Both speak JSON-RPC 2.0. The member validates the parameters of every call. `docs/api.md` has
 * examples.
 *
 * Names that end in `Ms` are milliseconds: durations, or times since 1970. Names that end in `Index` are indexes of log
 * entries. A `member` is a PeerId in base58, and `fingerprint` its short form for people.
 */
import type { ErrorCode } from './errors.ts';
import type { EventTopic } from './events.ts';

export * from './methods.ts';
export * from './cluster/member-status.ts';
export * from './cluster/phase.ts';
export * from './cluster/cluster-status.ts';
export type * from './notes/notes.ts';
export type * from './notes/agenda.ts';
export type * from './notes/inbox.ts';
export type * from './notes/doubts.ts';
export type * from './notes/suggestions.ts';
export type * from './notes/threads.ts';
export type * from './notes/history.ts';
export type * from './notes/presence.ts';
export type * from './notes/tags.ts';
export * from './cluster/log.ts';
export type * from './cluster/trace.ts';
export type * from './cluster/metrics.ts';
export type * from './import-export/folders.ts';
export type * from './import-export/word-import.ts';
export type * from './visits/visits.ts';
export type * from './shared/newly-shared.ts';
export * from './events.ts';
export * from './errors.ts';

export interface RpcRequest {
  readonly jsonrpc: '2.0';
  readonly id: number | string;
  readonly method: string;
  readonly params?: unknown;
}

export type RpcResponse =
  | { readonly jsonrpc: '2.0'; readonly id: number | string | null; readonly result: unknown }
  | {
      readonly jsonrpc: '2.0';
      readonly id: number | string | null;
      readonly error: {
        readonly code: number;
        readonly message: string;
        readonly data: {
          readonly code: ErrorCode;
          readonly limit?: 'notes';
          readonly unchanged?: true;
          readonly canSetAside?: true;
        };
      };
    };

/**
 * A window sends this message after it has handled a `trace` event. A member stops after ten unconfirmed events, because a
 * MessagePort does not tell how much is unread. Clients of `control.sock` do not need this.
 */
export interface TraceReceipt {
  readonly jsonrpc: '2.0';
  readonly method: 'trace';
}

export interface RpcNotification {
  readonly jsonrpc: '2.0';
  readonly method: EventTopic;
  readonly params: unknown;
}
