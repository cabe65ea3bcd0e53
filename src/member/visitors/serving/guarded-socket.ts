import { visitLimits } from '../../../api/visits/visitor.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { Channel, type VisitSocket } from '../../../visit/channel.ts';

/** Counts the messages and pings of a WebSocket, or the requests that stand in for them. The largest call takes 17. */
const maxPiecesPerSecond = 500;
/** Browsers answer pings by themselves, even while the page is frozen. */
const maxSilenceMs = 30_000;
/** The other side has this time to read why its connection ends. */
const closingMs = 1_000;
/** After the end of a link, nobody may be left to ask. Over plain requests, a busy phone needs two round trips to learn of it. */
const endingMs = 3_000;

/** The member's end of a WebSocket, or of a connection over plain requests. */
export interface HostSocket extends VisitSocket {
  readonly bufferedAmount: number;
  on(type: 'message' | 'ping' | 'pong', listener: () => void): unknown;
  ping(): void;
  /** Stops reading. */
  pause(): void;
  /** Ends the connection without a last message. */
  terminate(): void;
}

/** A connection, as the reception and a visitor use it. */
export interface VisitorSocket extends Pick<GuardedSocket, 'send' | 'checkAlive'> {
  readonly channel: Pick<Channel, 'isOpen' | 'ended' | 'secure' | 'listen' | 'close'>;
}

/** The channel of one connection, with the limits that hold before and after its handshake. */
export class GuardedSocket {
  readonly channel: Channel;
  readonly #socket: HostSocket;
  readonly #clock: LaptopClock;
  #heardAtMs: number;
  #second = { beganAtMs: 0, pieces: 0 };

  constructor(socket: HostSocket, clock: LaptopClock) {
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

  /** Ends the connection of a device that has left the network without a word. */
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
