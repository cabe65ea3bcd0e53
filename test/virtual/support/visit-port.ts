import type { Member } from '../../../src/member/member.ts';
import type { MemberEvents } from '../../../src/rpc/member-events.ts';
import type { VisitorSocket } from '../../../src/visitors/serving/guarded-socket.ts';
import { VisitorGateway, type VisitorGatewayOptions } from '../../../src/visitors/serving/visitor-gateway.ts';
import type { VisitPort } from '../../../src/visitors/serving/visit-server.ts';
import type { Clock } from '../../../src/system/clock.ts';
import type { ChannelCloseReason, ChannelMessage } from '../../../src/visitor-channel/channel.ts';

const ports = new WeakMap<MemberEvents, MemoryVisitPort>();

/** A visitor port without HTTP or encryption. Everything behind those layers is real. */
export class MemoryVisitPort implements VisitPort {
  readonly address = '127.0.0.1';
  readonly port = 47_151;
  readonly changed: VisitPort['changed'];
  readonly #reception: VisitorGateway;
  readonly #clock: Clock;

  static of(member: Member): MemoryVisitPort {
    return ports.get(member.events)!;
  }

  constructor(options: VisitorGatewayOptions) {
    this.#reception = new VisitorGateway(options);
    this.#clock = options.clock;
    this.changed = this.#reception.changed;
    ports.set(options.events, this);
  }

  /** `receive` gets each of the host's messages as plaintext. */
  connect(visit: string, receive: (json: string) => void): PlainSocket {
    const socket = new PlainSocket(this.#clock, receive);
    void this.#reception.admit(socket, visit);
    return socket;
  }

  readonly listen = async (): Promise<void> => this.#reception.open();
  readonly close = async (): Promise<void> => this.#reception.close();
  readonly disconnect: VisitPort['disconnect'] = (link) => this.#reception.disconnect(link);
  readonly visitorsOf: VisitPort['visitorsOf'] = (link) => this.#reception.visitorsOf(link);
}

export class PlainSocket implements VisitorSocket {
  /** Why the connection ended, or null while it is open. */
  end: ChannelCloseReason | null = null;
  readonly channel: VisitorSocket['channel'];
  readonly #clock: Clock;
  readonly #receive: (json: string) => void;
  #take: (message: ChannelMessage) => void = () => undefined;

  constructor(clock: Clock, receive: (json: string) => void) {
    this.#clock = clock;
    this.#receive = receive;
    let reportEnd: (end: ChannelCloseReason) => void;
    const isOpen = (): boolean => this.end === null;
    this.channel = {
      get isOpen() {
        return isOpen();
      },
      ended: new Promise((resolve) => (reportEnd = resolve)),
      secure: () => Promise.resolve(),
      listen: (take) => void (this.#take = take),
      close: (reason?: ChannelCloseReason) => reportEnd((this.end ??= reason ?? 'lost')),
    };
  }

  /** Sends a message. If the host is asleep, it is delivered on waking. */
  sendToHost(message: unknown): void {
    const bytes = JSON.stringify(message).length;
    this.#clock.afterTurn(() => this.end === null && this.#take({ bytes, read: () => message }));
  }

  send(message: unknown): void {
    if (this.end === null) this.#receive(JSON.stringify(message));
  }

  readonly checkAlive = (): void => undefined;
}
