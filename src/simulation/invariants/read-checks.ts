import { violated } from '../shared/violation.ts';
import { isQuorum } from './quorums.ts';
import type { Effect, Input, MemberId, RaftStatus } from '../../raft/types.ts';

/**
 * A leader may only answer another member's read after hearing from a quorum of its latest configuration (dissertation
 * §6.4). Checking for stale results would rarely catch a wrong quorum, because that also takes a second leader at the
 * right moment.
 */
export class ReadChecks {
  /** Counts the messages that this member received. */
  #received = 0;
  readonly #lastHeard = new Map<MemberId, number>();
  /** The first arrival of each read, by reader and request. */
  readonly #asked = new Map<string, number>();

  stepped(input: Input, { self, configuration }: RaftStatus, effects: readonly Effect[]): void {
    if (input.type === 'message') {
      const { from, message } = input;
      this.#received += 1;
      if (message.type !== 'read-request') this.#lastHeard.set(from, this.#received);
      else if (!this.#asked.has(`${from} ${message.request}`))
        this.#asked.set(`${from} ${message.request}`, this.#received);
    }
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.message.type !== 'read-response' || effect.message.readIndex === null)
        continue;
      const asked = this.#asked.get(`${effect.to} ${effect.message.request}`) ?? Infinity;
      if (!isQuorum(configuration, (id) => id === self || (this.#lastHeard.get(id) ?? 0) > asked))
        violated('read-confirmed-by-a-quorum', `${self} answers a read of ${effect.to} before a quorum answered`);
    }
  }
}
