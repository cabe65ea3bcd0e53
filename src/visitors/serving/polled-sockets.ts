/** The member's end of long-polling connections. `src/visitor-channel/long-poll-client-socket.ts` is the other end. */
import { randomBytes } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { visitRefusals } from '../../api/visits/visitor.ts';
import { channelPath, maxPieceBytes } from '../../visitor-channel/channel.ts';
import { closedStatus, LongPollSocket, type SocketRequest } from '../../visitor-channel/long-poll-socket.ts';
import { connectionLimits } from './address-limits.ts';
import type { HostSocket } from './guarded-socket.ts';

const noContent = 204;
const unknownConnection = 404;
const tooLarge = 413;
const tooManyConnections = 503;

/**
 * The open connections, by token. Tokens need not be secret, because each only works from one address and all traffic
 * is encrypted.
 */
export class PolledSockets {
  readonly #sockets = new Map<string, PolledSocket>();
  readonly #admit: (socket: HostSocket, linkId: string) => void;

  constructor(admit: (socket: HostSocket, linkId: string) => void) {
    this.#admit = admit;
  }

  /** Requests on an open connection count towards its own rate limit, like WebSocket messages. */
  isOfOpenSocket(request: IncomingMessage): boolean {
    return this.#targetOf(request)?.socket.isOpen === true;
  }

  /** Answers a POST to `channelPath`. */
  serve(request: IncomingMessage, response: ServerResponse): void {
    const rest = (request.url ?? '').slice(channelPath.length);
    if (!rest.includes('/')) return this.#open(rest, request.socket.remoteAddress, response);
    const target = this.#targetOf(request);
    if (target === null) response.writeHead(unknownConnection).end();
    else target.socket.serve(target.kind, request, response);
  }

  /** Resolves when all current connections have ended. */
  async ended(): Promise<void> {
    await Promise.all(Array.from(this.#sockets.values(), ({ ended }) => ended));
  }

  #open(linkId: string, address: string | undefined, response: ServerResponse): void {
    const ofAddress = [...this.#sockets.values()].filter((socket) => socket.address === address);
    if (this.#sockets.size >= connectionLimits.all || ofAddress.length >= connectionLimits.ofAddress)
      return void response.writeHead(tooManyConnections).end();
    const token = randomBytes(16).toString('hex');
    const socket = new PolledSocket(address);
    this.#sockets.set(token, socket);
    void socket.ended.then(() => this.#sockets.delete(token));
    this.#admit(socket, linkId);
    response.end(token);
  }

  #targetOf({ method, url = '', socket: { remoteAddress } }: IncomingMessage): RequestTarget | null {
    if (method !== 'POST' || !url.startsWith(channelPath)) return null;
    const [token = '', kind] = url.slice(channelPath.length).split('/');
    const socket = this.#sockets.get(token);
    if (socket === undefined || socket.address !== remoteAddress) return null;
    return kind === 'send' || kind === 'receive' || kind === 'close' ? { socket, kind } : null;
  }
}

interface RequestTarget {
  readonly socket: PolledSocket;
  readonly kind: SocketRequest;
}

class PolledSocket extends LongPollSocket implements HostSocket {
  readonly address: string | undefined;
  readonly readyState = 1;
  /** Resolves once the visitor has learned that the connection is closed, or has had time to. */
  readonly ended: Promise<void>;
  #reportEnd: () => void = () => undefined;
  /** The response to the pending long poll. */
  #poll: ServerResponse | null = null;
  /** Null while the connection is open. */
  #closeCode: number | null = null;

  constructor(address: string | undefined) {
    super();
    this.address = address;
    this.ended = new Promise((resolve) => (this.#reportEnd = resolve));
  }

  get isOpen(): boolean {
    return this.#closeCode === null;
  }

  on(type: 'message' | 'ping' | 'pong', listener: () => void): void {
    if (type !== 'ping') this.addEventListener(type, listener);
  }

  serve(kind: SocketRequest, request: IncomingMessage, response: ServerResponse): void {
    switch (kind) {
      case 'send':
        return void this.#receive(request, response).catch(() => this.terminate());
      case 'receive':
        return this.#hold(response);
      case 'close':
        response.writeHead(noContent).end();
        return this.terminate();
      default:
        kind satisfies never;
    }
  }

  /** The visitor's next poll serves as the pong. */
  ping(): void {
    this.#takePoll()?.writeHead(noContent).end();
  }

  pause(): void {
    // Nothing to do: requests on a closed connection count towards their address's limit.
  }

  /** The visitor receives any buffered data first, and then the close code. */
  close(code = 0): void {
    this.#closeCode ??= code;
    this.flush();
  }

  terminate(): void {
    this.#closeCode ??= 0;
    this.#takePoll()?.writeHead(unknownConnection).end();
    this.emit('close', { code: this.#closeCode });
    this.#reportEnd();
  }

  protected flush(): void {
    if (this.bufferedAmount > 0) this.#takePoll()?.end(this.takeBody());
    else if (this.#closeCode !== null)
      this.#takePoll()
        ?.writeHead(closedStatus)
        .end(String(this.#closeCode), () => this.terminate());
  }

  async #receive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (!(Number(request.headers['content-length']) <= maxPieceBytes)) {
      response.writeHead(tooLarge, { Connection: 'close' }).end();
      this.close(visitRefusals['too-large']);
      return this.emit('close', { code: visitRefusals['too-large'] });
    }
    const { buffer: data } = new Uint8Array(await buffer(request));
    response.writeHead(noContent).end();
    if (this.isOpen) this.emit('message', { data });
  }

  #hold(response: ServerResponse): void {
    this.ping(); // only one poll may be pending
    this.#poll = response;
    // The browser aborts its request when the tab closes.
    response.once('close', () => this.#poll === response && this.terminate());
    this.emit('pong');
    this.flush();
  }

  #takePoll(): ServerResponse | null {
    const poll = this.#poll;
    this.#poll = null;
    return poll;
  }
}
