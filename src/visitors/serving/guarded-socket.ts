import { visitLimits } from '../../api/visits/visitor.ts';
import type { Clock } from '../../system/clock.ts';
import { Channel, type VisitSocket } from '../../visitor-channel/channel.ts';

/**
 * The rate limit for WebSocket messages and pings, or the equivalent long-polling requests. The largest call takes 17
 * messages.
 */
const maxPiecesPerSecond = 500;
/**
 * A connection is considered dead after this much silence. Browsers answer pings automatically, even while the page is
 * frozen.
 */
const maxSilenceMs = 30_000;
/** How long the other side has to read the close reason. */
const closingMs = 1_000;
/**
 * How long to keep a connection open after its link ends. The port may close next, and a busy long-polling phone needs
 * two round trips to receive the reason.
 */
const endingMs = 3_000;

/** The member's end of a WebSocket or long-polling connection. */
export interface HostSocket extends VisitSocket {
  readonly bufferedAmount: number;
  on(type: 'message' | 'ping' | 'pong', listener: () => void): unknown;
  ping(): void;
  /** Stops reading. */
  pause(): void;
  /** Drops the connection without a close message. */
  terminate(): void;
}

/** The parts of a connection that `VisitorGateway` and `Visitor` use. */
export interface VisitorSocket extends Pick<GuardedSocket, 'send' | 'checkAlive'> {
  readonly channel: Pick<Channel, 'isOpen' | 'ended' | 'secure' | 'listen' | 'close'>;
}

/** Wraps a connection's channel with limits that apply both before and after the handshake. */
export class GuardedSocket {
  readonly channel: Channel;
  readonly #socket: HostSocket;
  readonly #clock: Clock;
  #heardAtMs: number;
  #second = { beganAtMs: 0, pieces: 0 };

  constructor(socket: HostSocket, clock: Clock) {
    this.#socket = socket;
    this.#clock = clock;
    this.#heardAtMs = clock.awakeMs();
    this.channel = new Channel(socket, 'host');
    for (const event of ['message', 'ping', 'pong'] as const) socket.on(event, () => this.#heard());
    void this.channel.ended.then((end) =>
      clock.after(end === 'ended' ? endingMs : closingMs, () => socket.terminate()).unref(),
    );
  }

  send(message: unknown): void {
    if (this.#socket.bufferedAmount > visitLimits.unreadBytes) this.channel.close('too-slow');
    else this.channel.send(message);
  }

  /** Closes the connection if the device has silently left the network. */
  checkAlive(): void {
    if (this.#clock.awakeMs() - this.#heardAtMs > maxSilenceMs) this.channel.close();
    else if (this.channel.isOpen) this.#socket.ping();
  }

  #heard(): void {
    this.#heardAtMs = this.#clock.awakeMs();
    if (this.#heardAtMs - this.#second.beganAtMs >= 1_000) this.#second = { beganAtMs: this.#heardAtMs, pieces: 0 };
    this.#second.pieces += 1;
    if (this.#second.pieces <= maxPiecesPerSecond) return;
    this.channel.close('too-fast');
    this.#socket.pause();
  }
}
