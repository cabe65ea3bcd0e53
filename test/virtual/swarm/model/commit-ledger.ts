import { isDeepStrictEqual } from 'node:util';
import type { LogEntry } from '../../../../src/raft/types.ts';
import type { Laptop } from '../../support/laptop.ts';

interface EpochLog {
  readonly identities: Map<number, unknown>;
  commitIndex: number;
  term: number;
}

/** Records each epoch's committed entries, and throws if a laptop commits different ones or a later leader lacks them. */
export class CommitLedger {
  readonly #epochs = new Map<number, EpochLog>();

  check(laptop: Laptop): void {
    const consensus = laptop.member.lifecycle.cluster?.parts.consensus;
    if (consensus === undefined) return;
    const { epoch, role, term, firstIndex, commitIndex, lastIndex } = consensus.status();
    const known = this.#epochs.get(epoch) ?? { identities: new Map(), commitIndex: 0, term: 0 };
    this.#epochs.set(epoch, known);
    if (role === 'leader' && term >= known.term && lastIndex < known.commitIndex)
      throw new Error(`${laptop.name} leads epoch ${epoch} without the committed entry ${known.commitIndex}.`);
    for (const entry of consensus.entries(firstIndex, commitIndex)) {
      const identity = identityOf(entry);
      if (!isDeepStrictEqual(known.identities.get(entry.index) ?? identity, identity))
        throw new Error(`${laptop.name} has another entry ${entry.index} in epoch ${epoch}.`);
      known.identities.set(entry.index, identity);
    }
    if (commitIndex > known.commitIndex) Object.assign(known, { commitIndex, term });
  }
}

function identityOf(entry: LogEntry): unknown {
  return entry.kind === 'command' ? [entry.term, entry.member, entry.sequence] : [entry.term, entry.kind];
}
