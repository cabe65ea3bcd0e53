import type { Effect, Input, Message } from '../../raft/types.ts';

/**
 * Watches the members and controls the delivery of their messages. Only the lab has an observer. Members are identified
 * by number.
 */
export interface Observer {
  /** Called when a member's state may have changed. */
  changed(member: number): void;
  /** Called after a member's core has stepped, but before the effects are performed. `changed` follows. */
  stepped(member: number, input: Input, effects: readonly Effect[]): void;
  /** Called when one of the member's clients gets the result of a linearizable read. */
  answered(member: number, request: number, value: string | null): void;
  /** Delivers a message: calls `arrive` at `arrivesAtMs`, at another time, twice or never. */
  carry(message: SentMessage, arrivesAtMs: number, arrive: () => void): void;
  /** Called when the network drops a message, or its recipient is not running. */
  lost(message: SentMessage): void;
}

export interface SentMessage {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
}
