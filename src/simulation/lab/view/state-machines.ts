import { viewEntry } from './member-view.ts';
import { maxVisibleEntries } from './view.ts';
import type { Effect } from '../../../raft/types.ts';
import type { MemberRun } from '../../members/member-run.ts';

type Words = readonly string[];
const noWords: Words = [];

/** Each member's state machine as displayed: the written words, in the order in which they were applied. */
export class StateMachines {
  readonly #ofRuns = new WeakMap<MemberRun, Words>();
  /** The state after each entry, which a snapshot of this index contains. */
  readonly #atIndexes = new Map<number, Words>();

  of(run: MemberRun | null): Words {
    return (run === null ? undefined : this.#ofRuns.get(run)) ?? noWords;
  }

  stepped(run: MemberRun, effects: readonly Effect[]): void {
    // A process starts with the snapshot on its disk.
    let words = this.#ofRuns.get(run) ?? this.#at(run.raft.status().snapshotIndex);
    for (const effect of effects) {
      if (effect.type === 'install-snapshot') words = this.#at(effect.snapshot.index);
      if (effect.type !== 'apply') continue;
      for (const { entry, disposition } of effect.entries) {
        if (entry.kind === 'command' && disposition === 'apply')
          words = [...words.slice(1 - maxVisibleEntries), viewEntry(entry).text];
        this.#atIndexes.set(entry.index, words);
      }
    }
    this.#ofRuns.set(run, words);
  }

  #at(index: number): Words {
    return this.#atIndexes.get(index) ?? noWords;
  }
}
