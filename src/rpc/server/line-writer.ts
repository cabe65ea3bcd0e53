import type { Writable } from 'node:stream';
import type { RpcNotification, RpcResponse } from '../../api/contract.ts';
import { systemClock } from '../../system/clock.ts';

type Message = RpcResponse | RpcNotification;

/** A client with a larger unread backlog is disconnected. */
const unreadBytes = 32 * 1024 * 1024;
/** How many list items to serialise per event loop turn. For search hits, this takes about 5 ms. */
const itemsPerPiece = 250;

/**
 * Writes messages in order, as newline-delimited JSON. All messages caused by one event share a system call, which
 * increases throughput several times over. A response with a long list is spread over several event loop turns, so that
 * it does not delay heartbeats.
 */
export class LineWriter {
  readonly #socket: Writable;
  /** The remainder of a long response. */
  #pieces: Generator<string, void> | null = null;
  /** Output queued behind `#pieces`. */
  #lines = '';
  #isFlushDue = false;

  constructor(socket: Writable) {
    this.#socket = socket;
  }

  write(message: Message): void {
    const pieces = piecesOfLongAnswer(message);
    if (pieces === null) {
      this.#lines += `${toJson(message)}\n`;
    } else {
      // Only one long response is deferred at a time, so that the backlog limit also stops a flood of them.
      this.#sendAll();
      this.#pieces = pieces;
    }
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    process.nextTick(() => this.#flush());
  }

  /** Sends the remaining messages and closes the sending side. */
  end(): void {
    this.#sendAll();
    this.#socket.end();
  }

  #flush(): void {
    const piece = this.#pieces?.next();
    if (piece?.done === false) {
      this.#send(piece.value);
      systemClock.afterTurn(() => this.#flush());
    } else {
      this.#isFlushDue = false;
      this.#sendAll();
    }
  }

  #sendAll(): void {
    for (const piece of this.#pieces ?? []) this.#send(piece);
    this.#pieces = null;
    if (this.#lines !== '') this.#send(this.#lines);
    this.#lines = '';
  }

  #send(text: string): void {
    if (!this.#socket.writable) return;
    this.#socket.write(text);
    // Unread responses accumulate in this process's memory.
    if (this.#socket.writableLength > unreadBytes) this.#socket.destroy();
  }
}

/** Splits a response into pieces if its result contains a long list, and returns null otherwise. */
function piecesOfLongAnswer(message: Message): Generator<string, void> | null {
  if (!('result' in message) || !isRecord(message.result)) return null;
  const { result } = message;
  for (const field in result) {
    const list = result[field];
    if (Array.isArray(list) && list.length > itemsPerPiece) return piecesOf(message.id, result, field, list);
  }
  return null;
}

/**
 * Serialises a response with the list last, such as `{"jsonrpc":"2.0","id":7,"result":{"hits":[`, `a,b`, `,c,d` and
 * `]}}\n`.
 */
function* piecesOf(
  id: RpcResponse['id'],
  result: Readonly<Record<string, unknown>>,
  field: string,
  list: readonly unknown[],
): Generator<string, void> {
  const otherFields = Object.fromEntries(Object.entries(result).filter(([name]) => name !== field));
  const ending = ']}}';
  yield toJson({ jsonrpc: '2.0', id, result: { ...otherFields, [field]: [] } }).slice(0, -ending.length);
  for (let from = 0; from < list.length; from += itemsPerPiece) {
    const items = toJson(list.slice(from, from + itemsPerPiece)).slice('['.length, -']'.length);
    yield from === 0 ? items : `,${items}`;
  }
  yield `${ending}\n`;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Serialises a value, escaping U+2028 and U+2029. JSON allows them in strings, but many readers, such as Node's
 * readline, treat them as line breaks.
 */
function toJson(value: unknown): string {
  return JSON.stringify(value).replace(/[\u2028\u2029]/g, (mark) => (mark === '\u2028' ? '\\u2028' : '\\u2029'));
}
