import type { TracedMessageKind } from '../../../api/cluster/trace.ts';
import type { MemberId, Message } from '../../../raft/types.ts';

/** Describes a message without its content. `index` is the last entry or snapshot that it carries or acknowledges, or 0. */
export function summarizeMessage(message: Message): { readonly kind: TracedMessageKind; readonly index: number } {
  switch (message.type) {
    case 'append-request':
      return { kind: 'entries', index: message.entries.at(-1)?.index ?? 0 };
    case 'append-accepted':
      return { kind: 'stored', index: message.matchIndex };
    case 'append-rejected':
      return { kind: 'conflict', index: message.rejectedIndex };
    case 'pre-vote-request':
    case 'vote-request':
      return { kind: message.type, index: 0 };
    case 'pre-vote-response':
      return { kind: message.granted ? 'pre-vote' : 'no-vote', index: 0 };
    case 'vote-response':
      return { kind: message.granted ? 'vote' : 'no-vote', index: 0 };
    case 'snapshot-offer':
      return { kind: 'snapshot', index: message.snapshot.index };
    case 'propose':
      return { kind: 'command', index: 0 };
    case 'timeout-now':
      return { kind: 'campaign-now', index: 0 };
    case 'snapshot-accepted':
    case 'propose-held':
    case 'change-request':
    case 'change-response':
    case 'transfer-request':
    case 'transfer-response':
    case 'read-request':
    case 'read-response':
      return { kind: 'other', index: 0 };
  }
}

/** Whether the message is a heartbeat or a commit notice. These are frequent, so they are traced in aggregate. */
export function isHeartbeat(message: Message): boolean {
  return message.type === 'append-request' && message.entries.length === 0;
}

/**
 * Identifies heartbeat responses, which acknowledge no new entries. Sender and receiver apply the same rule, so a
 * message is traced by both or neither.
 */
export class HeartbeatAckDetector {
  readonly #lastIndexes = new Map<MemberId, number>();

  isRepeated(peer: MemberId, message: Message): boolean {
    if (message.type !== 'append-accepted') return false;
    const { matchIndex } = message;
    if (matchIndex <= (this.#lastIndexes.get(peer) ?? -1)) return true;
    this.#lastIndexes.set(peer, matchIndex);
    return false;
  }

  disconnected(peer: MemberId): void {
    this.#lastIndexes.delete(peer);
  }

  clear(): void {
    this.#lastIndexes.clear();
  }
}
