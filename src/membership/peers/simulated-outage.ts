import type { Network } from '../../network/network.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import type { Clock, Timer } from '../../system/clock.ts';

const unpluggedMs = 20_000;

/** Disconnects this laptop from all others for 20 s, so that people can watch what the cluster does. */
export class SimulatedOutage {
  readonly #clock: Clock;
  readonly #network: Pick<Network, 'setUnplugged'>;
  readonly #events: Pick<MemberEvents, 'updateStatus'>;
  #current: { readonly untilMs: number; readonly timer: Timer } | null = null;

  constructor(clock: Clock, network: Pick<Network, 'setUnplugged'>, events: Pick<MemberEvents, 'updateStatus'>) {
    this.#clock = clock;
    this.#network = network;
    this.#events = events;
  }

  /** When this laptop will reconnect, in milliseconds since 1970, or null if it is not disconnected. */
  get untilMs(): number | null {
    return this.#current?.untilMs ?? null;
  }

  /** Disconnects this laptop, unless it already is. Returns when it will reconnect (see `untilMs`). */
  begin(): number {
    if (this.#current !== null) return this.#current.untilMs;
    const untilMs = this.#clock.dateMs() + unpluggedMs;
    this.#current = { untilMs, timer: this.#clock.after(unpluggedMs, () => this.#end()) };
    this.#network.setUnplugged(true);
    this.#events.updateStatus();
    return untilMs;
  }

  stop(): void {
    this.#current?.timer.cancel();
  }

  #end(): void {
    this.#current = null;
    this.#network.setUnplugged(false);
    this.#events.updateStatus();
  }
}
