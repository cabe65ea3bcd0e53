import { isMember, votersOf } from '../../raft/configuration.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import { RaftError } from '../api/errors.ts';
import type { CounterExchange } from './counter-exchange.ts';
import { raftErrorOf } from './errors.ts';
import type { NodeConsensus } from './node-consensus.ts';

export interface NodeRemovalsOptions {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly consensus: Pick<NodeConsensus<unknown>, 'status' | 'change'>;
  readonly counters: Pick<CounterExchange, 'answers'>;
}

const answerMs = 1_000;

/**
 * Removes one member at a time, and only if a majority of the rest answers. A removal counts as soon as the leader
 * appends it, so one that cannot be committed would stop the cluster.
 */
export class NodeRemovals {
  readonly #options: NodeRemovalsOptions;
  #isRemoving = false;

  constructor(options: NodeRemovalsOptions) {
    this.#options = options;
  }

  /** Call this after catching up with the log. Throws RaftError. */
  async remove(member: MemberId, deadlineMs: number): Promise<void> {
    const { clock, consensus } = this.#options;
    if (this.#isRemoving) throw raftErrorOf({ type: 'busy' });
    if (!isMember(consensus.status().configuration, member))
      throw raftErrorOf({ type: 'change-refused', reason: 'not-a-member' });
    const remainingMs = (): number => Math.max(1, deadlineMs - clock.awakeMs());
    this.#isRemoving = true;
    try {
      await this.#requireMajorityWithout(member, Math.min(answerMs, remainingMs() / 2));
      await consensus.change([{ type: 'remove', member }], remainingMs());
    } finally {
      this.#isRemoving = false;
    }
  }

  /** An open connection proves nothing, because it outlasts a node that has lost power. */
  async #requireMajorityWithout(leaving: MemberId, timeoutMs: number): Promise<void> {
    const { self, consensus, counters } = this.#options;
    const staying = votersOf(consensus.status().configuration).filter((voter) => voter !== leaving);
    const others = staying.filter((voter) => voter !== self);
    const answers = await Promise.all(others.map((voter) => counters.answers(voter, timeoutMs)));
    const offline = others.filter((_, at) => answers[at] !== true);
    if (offline.length === 0 || 2 * offline.length < staying.length) return;
    const message = `No majority would be online without that node. First restart or remove ${offline.join(' or ')}.`;
    throw new RaftError('refused', 'no', message);
  }
}
