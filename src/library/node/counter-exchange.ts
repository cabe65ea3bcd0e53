import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import { StartupCounters } from '../../consensus/startup-counters.ts';
import type { TrustedPeers } from '../../consensus/trusted-peers.ts';
import type { PeerFrame, StartupId } from '../../network/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';
import type { Warn } from '../../system/warn.ts';
import { staleError } from './errors.ts';
import type { NodeEvents } from './node-events.ts';
import type { NodeFile } from './node-file.ts';
import type { NodeNetwork } from './ports.ts';

export interface CounterExchangeOptions {
  readonly clock: Clock;
  readonly node: NodeFile;
  readonly network: Pick<NodeNetwork, 'send'>;
  readonly trusted: Pick<TrustedPeers, 'peers'>;
  readonly connected: Pick<ConnectedPeers, 'broadcast'>;
  readonly events: NodeEvents;
  readonly warn: Warn;
}

const advanceEveryMs = 10_000;
/** Far more than a restored copy adds by restarting. */
const counterStep = 1_000;

/**
 * Lets the other nodes notice that this storage was restored from an older copy: see `StartupCounters`. Servers rarely
 * restart, so the counter also rises while commands are applied.
 */
export class CounterExchange {
  readonly #options: CounterExchangeOptions;
  readonly #starts: StartupCounters;
  readonly #answered = new Emitter<MemberId>();
  #timer: Timer | null = null;
  #hasPassedCheck = false;

  constructor(options: CounterExchangeOptions) {
    this.#options = options;
    this.#starts = new StartupCounters(options.node, options.node.key);
  }

  hasCompared(peer: MemberId): boolean {
    return this.#starts.hasCompared(peer);
  }

  /** Asks for a peer's counter, and lets it check its own. This must be the first frame of a stream. */
  ask(peer: MemberId): boolean {
    return this.#options.network.send(peer, {
      type: 'start-known',
      latest: this.#starts.latestOf(peer),
      isPair: false,
    });
  }

  /** Resolves with whether a peer sends its counter in time when asked. */
  async answers(peer: MemberId, timeoutMs: number): Promise<boolean> {
    if (!this.ask(peer)) return false;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const timer = this.#options.clock.after(timeoutMs, () => resolve(false));
    const stopListening = this.#answered.listen((from) => {
      if (from === peer) resolve(true);
    });
    const hasAnswered = await promise;
    timer.cancel();
    stopListening();
    return hasAnswered;
  }

  /** Returns false, and stops the node, if the peer has seen a later counter than this storage has. */
  compare(peer: MemberId, frame: Extract<PeerFrame, { type: 'start-known' }>): boolean {
    const { network, events } = this.#options;
    const isCurrent = this.#starts.compare(peer, frame) === null;
    this.#hasPassedCheck ||= isCurrent;
    if (isCurrent) network.send(peer, { type: 'started', start: this.#starts.own() });
    else events.stop(staleError());
    return isCurrent;
  }

  heard(peer: MemberId, start: StartupId): void {
    const { node, trusted } = this.#options;
    this.#answered.emit(peer);
    if (this.#starts.latestOf(peer)?.session === start.session) return;
    this.#starts.heard(peer, start);
    const members = [...trusted.peers().keys()].map((member) => ({ member }));
    node.save(() => ({ starts: this.#starts.ofAll(members) })).catch((error: unknown) => this.#failed(error));
  }

  /** Call this whenever entries are applied. */
  advanceSoon(): void {
    // A restored copy must not raise its counter to the original's by running alone.
    if (!this.#hasPassedCheck) return;
    this.#timer ??= this.#options.clock.after(advanceEveryMs, () => {
      this.#timer = null;
      this.#advance().catch((error: unknown) => this.#failed(error));
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  async #advance(): Promise<void> {
    const { node, connected } = this.#options;
    await node.save(({ session }) => ({ session: session + counterStep }));
    connected.broadcast({ type: 'started', start: this.#starts.own() }, (peer) => this.hasCompared(peer));
  }

  #failed(error: unknown): void {
    this.#options.warn(`a counter could not be saved: ${String(error)}`);
  }
}
