import type { VisitorWelcome } from '../../../src/api/visits/visitor.ts';
import { ChannelEndedError, type ChannelCloseReason } from '../../../src/visitor-channel/channel.ts';
import type { LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import type { VisitSession } from '../../../src/visitor-channel/open-visit-session.ts';
import { randomId } from '../../client/random-id.ts';
import type { MemberConnection, Port } from '../../client/rpc.ts';
import { LinkExpiry } from './link-expiry.svelte.ts';
import type { LinkStorage } from './link-storage.ts';
import { connectToHost } from './connect-to-host.ts';

/**
 * The page keeps reconnecting unless the link has `ended` or another tab has `replaced` this one. `overdue` means that
 * the host is unreachable and the last known expiry has passed. The host closes its port when its last link ends, so it
 * can't confirm that.
 */
export type HostConnectionState =
  | 'connecting'
  | 'connected'
  | 'unreachable'
  | 'overdue'
  | 'full'
  | 'ended'
  | 'replaced';

const retryMs = 1_500;

/** Keeps the page connected to the laptop that serves the link. */
export class HostLink {
  readonly end: LinkExpiry;
  readonly #keys: LinkKeys;
  readonly #storage: LinkStorage;
  readonly #connection: MemberConnection;
  readonly #device: string;
  #standing = $state<HostConnectionState>('connecting');
  #welcome = $state.raw<VisitorWelcome | null>(null);
  /** Incrementing this cancels the current attempt. */
  #attempt = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(keys: LinkKeys, storage: LinkStorage, connection: MemberConnection) {
    this.end = new LinkExpiry(storage);
    this.#keys = keys;
    this.#storage = storage;
    this.#connection = connection;
    this.#device = storage.getItem('device') ?? randomId();
    storage.setItem('device', this.#device);
  }

  get standing(): HostConnectionState {
    return this.#standing === 'unreachable' && this.end.hasPassed ? 'overdue' : this.#standing;
  }

  /** Null until this page first connects. */
  get welcome(): VisitorWelcome | null {
    return this.#welcome;
  }

  /** Replaces the current connection, if any. */
  connect(name: string): void {
    this.stop();
    if (this.#storage.isTakenOver) this.#standing = 'replaced';
    else void this.#run(name, this.#attempt);
  }

  stop(): void {
    this.#attempt++;
    clearTimeout(this.#retry);
    this.#connection.disconnect();
  }

  /** To be called when another tab has changed the storage. */
  yieldToNewerTab(): void {
    if (!this.#storage.isTakenOver) return;
    this.stop();
    this.#standing = 'replaced';
  }

  async #run(name: string, attempt: number): Promise<void> {
    const end = await this.#visit(name, attempt).catch((error: unknown) =>
      error instanceof ChannelEndedError ? error.reason : 'lost',
    );
    if (attempt !== this.#attempt) return;
    this.stop();
    if (end === 'ended' || end === 'replaced') return void (this.#standing = end);
    this.#standing = end === 'full' ? 'full' : 'unreachable';
    this.#retry = setTimeout(() => this.connect(name), retryMs);
  }

  /** Resolves when the connection ends. */
  async #visit(name: string, attempt: number): Promise<ChannelCloseReason> {
    const visit = await connectToHost(this.#keys, { name, device: this.#device });
    if (attempt === this.#attempt) {
      this.end.announced(visit.welcome.expiresInMs);
      this.#welcome = visit.welcome;
      this.#standing = 'connected';
      this.#connection.connect(this.#portOf(visit));
    } else visit.close();
    return visit.ended;
  }

  /** Intercepts `extended` messages, which aren't API events. */
  #portOf(visit: VisitSession): Port {
    return {
      ...visit,
      listen: (take) =>
        visit.listen((message) => {
          if ('method' in message && message.method === 'extended') this.end.announced(message.params.expiresInMs);
          else take(message);
        }),
    };
  }
}
