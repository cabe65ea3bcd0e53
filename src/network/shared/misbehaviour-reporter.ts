import { RateLimit } from './rate-limit.ts';
import type { NetworkObserver } from '../types.ts';

type ObservedNotice = Parameters<NetworkObserver['onNotice']>[0];

/** Reports misbehaving peers. Rate-limited, so that a peer cannot flood the window. */
export class MisbehaviourReporter {
  readonly #observer: Pick<NetworkObserver, 'onNotice'>;
  readonly #perPeer = new RateLimit({ burst: 3, perSecond: 1 / 60 });
  readonly #total = new RateLimit({ burst: 30, perSecond: 1 / 5 });

  constructor(observer: Pick<NetworkObserver, 'onNotice'>) {
    this.#observer = observer;
  }

  raise(type: ObservedNotice['type'], peer: string, detail: string): void {
    const nowMs = performance.now();
    if (this.#perPeer.take(`${type} ${peer}`, nowMs) && this.#total.take('', nowMs)) {
      this.#observer.onNotice({ type, peer, detail });
    }
  }
}
