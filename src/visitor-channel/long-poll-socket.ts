import { maxPieceBytes } from './channel.ts';

type SocketEventType = 'open' | 'message' | 'pong' | 'close' | 'error';

interface SocketEvent {
  readonly data: unknown;
  readonly code: number;
}

/** The requests on an open connection. Each is a POST to `<channelPath><token>/<request>`. */
export type SocketRequest = 'send' | 'receive' | 'close';

/** The HTTP status of the final response to `receive`. Its body is the equivalent WebSocket close code. */
export const closedStatus = 410;

/** The base class for both ends of a WebSocket emulated with HTTP long polling. */
export abstract class LongPollSocket {
  binaryType = 'arraybuffer';
  /** The number of bytes queued for the next request. */
  bufferedAmount = 0;
  readonly #listeners: (readonly [SocketEventType, (event: SocketEvent) => void])[] = [];
  readonly #waiting: Uint8Array[] = [];

  addEventListener(type: SocketEventType, listener: (event: SocketEvent) => void): void {
    this.#listeners.push([type, listener]);
  }

  /** `data` must not exceed `maxPieceBytes`. */
  send(data: Uint8Array): void {
    this.#waiting.push(data);
    this.bufferedAmount += data.length;
    this.flush();
  }

  /** Sends the queued data, if a request is available to carry it. */
  protected abstract flush(): void;

  protected emit(type: SocketEventType, { data = null, code = 0 }: Partial<SocketEvent> = {}): void {
    for (const [listened, listener] of this.#listeners) if (listened === type) listener({ data, code });
  }

  /** Dequeues as many chunks as fit in one HTTP body. The channel is a byte stream, so chunk boundaries do not matter. */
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
