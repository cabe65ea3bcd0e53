/**
 * The contract between a member and its clients: the app's window, which uses a MessagePort, and scripts and tests,
 * which use `control.sock`. Both speak JSON-RPC 2.0. Each area declares its methods as Zod schemas next to their result
 * types, so the same declaration types the client and lets the member validate every call. `docs/api.md` has examples.
 *
 * Names ending in `Ms` are durations or Unix times in milliseconds. Names ending in `Index` are log indexes, and types
 * ending in `Line` are one row of a result. A `member` is a base58 PeerId, and a `fingerprint` is its short,
 * human-readable form.
 */
import type { ErrorCode } from './errors.ts';
import type { EventTopic } from './events.ts';

export * from './methods.ts';
export * from './cluster/member-status.ts';
export * from './cluster/phase.ts';
export * from './cluster/cluster-status.ts';
export type * from './notes/notes.ts';
export type * from './notes/agenda.ts';
export type * from './notes/days.ts';
export type * from './notes/bin.ts';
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
 * A window's acknowledgement of a `trace` event. A MessagePort has no backpressure, so the member pauses after ten
 * unacknowledged events. Clients of `control.sock` do not need this.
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
