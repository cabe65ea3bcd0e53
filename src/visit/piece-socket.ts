import { maxPieceBytes } from './channel.ts';

type SocketEventType = 'open' | 'message' | 'pong' | 'close' | 'error';

interface SocketEvent {
  readonly data: unknown;
  readonly code: number;
}

/** The requests of an open connection. Each is a POST to `channelPath`, the token of the connection, a slash and this word. */
export type SocketRequest = 'send' | 'receive' | 'close';

/** The status of the last answer to `receive`. Its text is the code with which a WebSocket would close. */
export const closedStatus = 410;

/** The common part of both ends of a connection over plain HTTP requests, which stands in for a WebSocket. */
export abstract class PieceSocket {
  binaryType = 'arraybuffer';
  /** The bytes that wait for a request. */
  bufferedAmount = 0;
  readonly #listeners: (readonly [SocketEventType, (event: SocketEvent) => void])[] = [];
  readonly #waiting: Uint8Array[] = [];

  addEventListener(type: SocketEventType, listener: (event: SocketEvent) => void): void {
    this.#listeners.push([type, listener]);
  }

  /** `data` has at most `maxPieceBytes`. */
  send(data: Uint8Array): void {
    this.#waiting.push(data);
    this.bufferedAmount += data.length;
    this.flush();
  }

  /** Hands the waiting bytes to a request, if one is free. */
  protected abstract flush(): void;

  protected emit(type: SocketEventType, { data = null, code = 0 }: Partial<SocketEvent> = {}): void {
    for (const [listened, listener] of this.#listeners) if (listened === type) listener({ data, code });
  }

  /** Removes as many waiting pieces as fit into one request or answer. The channel is a stream, so their borders mean nothing. */
  protected takeBody(): Uint8Array<ArrayBuffer> {
    const body = new Uint8Array(Math.min(this.bufferedAmount, maxPieceBytes));
    let length = 0;
    for (
      let next = this.#waiting[0];
      next !== undefined && length + next.length <= body.length;
      next = this.#waiting[0]
    ) {
      body.set(next, length);
      length += next.length;
      this.#waiting.shift();
    }
    this.bufferedAmount -= length;
    return body.subarray(0, length);
  }
}
