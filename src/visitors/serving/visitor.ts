import type { ErrorCode, RpcResponse, VisitorLine } from '../../api/contract.ts';
import { visitHeartbeatMs, visitLimits, type VisitorWelcome } from '../../api/visits/visitor.ts';
import { handleRequest, type Handlers } from '../../rpc/server/rpc.ts';
import { delay } from '../../system/clock.ts';
import type { Lifetime } from '../../system/durations.ts';
import { logger } from '../../system/logger.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import type { ChannelCloseReason, ChannelMessage, VisitorBatch } from '../../visitor-channel/channel.ts';
import type { ShareLink } from '../links/links-file.ts';
import { VisitorEvents } from '../rights/visitor-events.ts';
import { visitorHandlers } from '../rights/visitor-rights.ts';
import { VisitorView, type VisitorIdentity, type VisitorParts } from '../rights/visitor-view.ts';
import type { VisitorSocket } from './guarded-socket.ts';

export interface VisitorHost extends VisitorParts {
  /** See `VisitorWelcome`. */
  readonly hostKey: string;
  /** See `VisitorScheduler`. */
  ownTurn(): Promise<void>;
}

const callIntervalMs = 1_000 / visitLimits.callsPerSecond;
/** How many calls may run unthrottled after an idle period. */
const burstCalls = 40;
/** Large calls count as several. The largest uses up a whole second's allowance. */
const bytesPerCall = visitLimits.callBytes / visitLimits.callsPerSecond;
const maxWaitingBytes = 2 * visitLimits.callBytes;

/**
 * One visitor's connection. It runs their calls one at a time at a limited rate, and sends batches of events in
 * between.
 */
export class Visitor {
  readonly link: ShareLink;
  readonly #host: VisitorHost;
  readonly #socket: VisitorSocket;
  readonly #view: VisitorView;
  readonly #events: VisitorEvents;
  readonly #handlers: Partial<Handlers>;
  readonly #sinceMs: number;
  /** Calls waiting for the rate limiter. */
  readonly #calls = new SerialQueue();
  /** Serialises calls and batches, so that no event overtakes the response that it refers to. */
  readonly #work = new SerialQueue();
  #waiting = { calls: 0, bytes: 0 };
  #nextCallAtMs = -Infinity;
  #sentAtMs = 0;
  #isBatchQueued = false;
  #batchAtMs = -Infinity;
  /** The link lifetime that was last sent to the visitor. */
  #toldLifetime: Lifetime | null = null;

  constructor(host: VisitorHost, socket: VisitorSocket, identity: VisitorIdentity) {
    this.link = identity.link;
    this.#host = host;
    this.#socket = socket;
    this.#sinceMs = host.clock.dateMs();
    this.#view = new VisitorView(host, identity);
    this.#events = new VisitorEvents(this.#view);
    this.#handlers = visitorHandlers(this.#view, this.#events);
    host.edits.welcome(this.#view);
    socket.channel.listen((message) => this.#receive(message));
    this.#send(this.#welcome());
  }

  line(): VisitorLine {
    const { id: visitor, name, openNotes } = this.#view;
    return { visitor, name, sinceMs: this.#sinceMs, note: [...openNotes].at(-1) ?? null };
  }

  /** Disconnects the visitor. Safe to call more than once. */
  leave(reason?: ChannelCloseReason): void {
    this.#socket.channel.close(reason);
    this.#events.stop();
    this.#view.end();
  }

  /** Call this every `intervalMs`. */
  tick(intervalMs: number): void {
    const nowMs = this.#host.clock.awakeMs();
    if (this.link.lifetime !== this.#toldLifetime)
      this.#send([{ jsonrpc: '2.0', method: 'extended', params: this.#tellEnd() }]);
    if (nowMs + intervalMs - this.#sentAtMs >= visitHeartbeatMs) this.#send([]);
    // A visitor who is typing already gets a batch with each response.
    const hasRecentBatch = nowMs - this.#batchAtMs < intervalMs;
    if (this.#isBatchQueued || hasRecentBatch || !this.#events.isDue) return;
    this.#isBatchQueued = true;
    void this.#inTurn(async () => this.#sendAny(await this.#events.take())).then(() => (this.#isBatchQueued = false));
  }

  #welcome(): VisitorWelcome {
    const { id: visitor, name } = this.#view;
    const { scope, access } = this.link;
    if (scope.type === 'lab') throw new Error('the practice lab has no channel');
    const { status, hostKey } = this.#host;
    return { visitor, name, hostName: status.now().self.name, scope, access, hostKey, ...this.#tellEnd() };
  }

  /** The expiry is sent as a duration, because the visitor's clock may be wrong. */
  #tellEnd(): Pick<VisitorWelcome, 'expiresInMs'> {
    this.#toldLifetime = this.link.lifetime;
    return { expiresInMs: this.link.lifetime.leftMs };
  }

  #receive(message: ChannelMessage): void {
    const { bytes } = message;
    const waiting = this.#waiting;
    waiting.calls += 1;
    waiting.bytes += bytes;
    if (waiting.calls > visitLimits.waitingCalls || waiting.bytes > maxWaitingBytes) return this.leave('too-fast');
    void this.#calls.run(async () => {
      await this.#pace(Math.max(1, bytes / bytesPerCall));
      await this.#inTurn(() => this.#answer(message.read()));
      waiting.calls -= 1;
      waiting.bytes -= bytes;
    });
  }

  async #pace(calls: number): Promise<void> {
    const { clock } = this.#host;
    const dueMs = Math.max(this.#nextCallAtMs, clock.awakeMs() - burstCalls * callIntervalMs);
    this.#nextCallAtMs = dueMs + calls * callIntervalMs;
    if (this.#socket.channel.isOpen && dueMs > clock.awakeMs()) await delay(clock, dueMs - clock.awakeMs());
  }

  /**
   * Queues a task for this visitor's next time slice. Never rejects, because a bug triggered by a visitor must not
   * crash the member.
   */
  #inTurn(task: () => Promise<void>): Promise<void> {
    const run = async (): Promise<void> => {
      if (this.#socket.channel.isOpen) await this.#host.ownTurn();
      if (this.#socket.channel.isOpen) await task();
    };
    return this.#work.run(run).catch((error: unknown) => {
      logger.error('internal error in a visit:', error);
      this.leave();
    });
  }

  async #answer(request: unknown): Promise<void> {
    // Check the size first, because validating a million invalid values would take seconds.
    if (!hasFewValues(request)) return this.leave('too-large');
    const response = await handleRequest(this.#handlers, this.#view, request);
    const responses = response === null ? [] : [withoutDetails(response)];
    if (!this.#events.hasOwnEdit) return this.#sendAny(responses);
    // Send events now, because an editor holds back further keystrokes until the previous ones are confirmed.
    this.#batchAtMs = this.#host.clock.awakeMs();
    this.#sendAny([...responses, ...(await this.#events.take())]);
  }

  #sendAny(batch: VisitorBatch): void {
    if (batch.length > 0) this.#send(batch);
  }

  #send(message: VisitorWelcome | VisitorBatch): void {
    this.#sentAtMs = this.#host.clock.awakeMs();
    this.#socket.send(message);
  }
}

function hasFewValues(json: unknown): boolean {
  const values = [json];
  for (const value of values) {
    if (typeof value !== 'object' || value === null) continue;
    const inner: unknown[] = Array.isArray(value) ? value : Object.values(value);
    if (values.length + inner.length > visitLimits.callValues) return false;
    values.push(...inner);
  }
  return true;
}

/**
 * The errors whose messages are safe to show to visitors, because they only describe the request. Others could reveal
 * paths or laptop names.
 */
const toldFailures: readonly ErrorCode[] = [
  'invalid-request',
  'not-for-visitors',
  'not-an-image',
  'image-too-large',
  'photos-full',
];

function withoutDetails(response: RpcResponse): RpcResponse {
  if (!('error' in response)) return response;
  const { code } = response.error.data;
  if (toldFailures.includes(code)) return response;
  return { ...response, error: { ...response.error, message: `The call failed: ${code}.` } };
}
