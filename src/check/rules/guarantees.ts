/**
 * Checks the five properties in figure 3, and linearizability. A violated guarantee is the `damage` that a broken rule
 * can cause.
 */
import type { DamageKind } from '../../api/checked-run/rules.ts';
import { serverNameOf } from '../protocol/protocol.ts';
import type { ClusterFacts, Transition } from './cluster-facts.ts';
import { brokenStateMachine } from './commit-rules.ts';
import { contradictionOf } from './contradictions.ts';
import { describeCommand, isSameCheckedEntry, termAt } from './logs.ts';

type BrokenGuarantees = Generator<readonly [DamageKind, string]>;

export class Guarantees {
  readonly #facts: ClusterFacts;
  /** By index and term: the first server with such an entry, its command, and the term of the entry before it. */
  readonly #entries = new Map<string, { by: number; command: string | null; previousTerm: number | undefined }>();
  /** The command applied at each log index, and the server that applied it. */
  readonly #applied = new Map<number, { by: number; command: string | null }>();

  constructor(facts: ClusterFacts) {
    this.#facts = facts;
  }

  /** Must be called after the rules, because it adds the step's committed and applied entries to the facts. */
  *check(step: Transition): BrokenGuarantees {
    yield* this.#leadership(step);
    yield* this.#logMatching(step);
    yield* this.#commits(step);
    yield* this.#applying(step);
    yield* this.#leaderCompleteness();
    yield* this.#linearizability(step);
  }

  *#leadership({ me, before, after, keptEntries }: Transition): BrokenGuarantees {
    if (after.role !== 'leader') return;
    const term = after.currentTerm;
    const rival = this.#facts.ids.find((id) => id !== me && this.#facts.inTerm(id, term).ledLog !== null);
    if (rival !== undefined)
      yield ['election-safety', `${serverNameOf(rival)} and ${serverNameOf(me)} have both won term ${term}.`];
    if (before.role === 'leader' && before.currentTerm === term && keptEntries < before.log.length)
      yield [
        'leader-append-only',
        `${serverNameOf(me)} leads, and deletes or changes the own entry ${keptEntries + 1}.`,
      ];
  }

  /** By induction, two logs match up to an entry if they agree on its command and on the term before it. */
  *#logMatching({ me, after: { log }, keptEntries }: Transition): BrokenGuarantees {
    for (const [offset, { term, command }] of log.slice(keptEntries).entries()) {
      const index = keptEntries + offset + 1;
      const key = `${index}/${term}`;
      const own = { by: me, command, previousTerm: termAt(log, index - 1) };
      const first = this.#entries.getOrInsert(key, own);
      if (first.command === command && first.previousTerm === own.previousTerm) continue;
      const other = first.by === me ? 'an earlier log of the same server' : `the log of ${serverNameOf(first.by)}`;
      const difference =
        first.command === command
          ? 'another term before it'
          : `${describeCommand(command)} instead of ${describeCommand(first.command)}`;
      yield [
        'log-matching',
        `The log of ${serverNameOf(me)} has term ${term} at index ${index} like ${other}, but ${difference}.`,
      ];
    }
  }

  *#commits({ me, after }: Transition): BrokenGuarantees {
    for (const [position, entry] of after.log.slice(0, after.commitIndex).entries()) {
      const first = (this.#facts.committed[position] ??= { ...entry, by: me, inTerm: after.currentTerm });
      if (isSameCheckedEntry(first, entry)) continue;
      const [own, other] = [entry, first].map(({ command, term }) => `${describeCommand(command)} of term ${term}`);
      yield [
        'state-machine-safety',
        `At index ${position + 1}, ${serverNameOf(me)} commits ${own}, but ${serverNameOf(first.by)} committed ${other}.`,
      ];
    }
  }

  *#applying(step: Transition): BrokenGuarantees {
    const { me, applied } = step;
    for (const [, text] of brokenStateMachine(step, this.#facts)) yield ['state-machine-safety', text];
    for (const { index, command, isSnapshot } of applied) {
      this.#facts.server(me).lastApplied = index;
      if (isSnapshot) continue;
      const first = this.#applied.getOrInsert(index, { by: me, command });
      if (first.command === command) continue;
      const [own, other] = [command, first.command].map(describeCommand);
      yield [
        'state-machine-safety',
        `At index ${index}, ${serverNameOf(me)} applies ${own}, but ${serverNameOf(first.by)} applied ${other}.`,
      ];
    }
  }

  *#linearizability({ responses }: Transition): BrokenGuarantees {
    for (const { call } of responses) {
      const contradiction = contradictionOf(call, this.#facts.calls.all);
      if (contradiction !== null) yield ['linearizability', contradiction];
    }
  }

  *#leaderCompleteness(): BrokenGuarantees {
    for (const id of this.#facts.ids) {
      const { role, currentTerm, log } = this.#facts.server(id).state;
      if (role !== 'leader') continue;
      for (const [position, entry] of this.#facts.committed.entries()) {
        if (entry.inTerm >= currentTerm || isSameCheckedEntry(entry, log[position])) continue;
        const lost = `${describeCommand(entry.command)}, which ${serverNameOf(entry.by)} committed at index ${position + 1}`;
        yield ['leader-completeness', `${serverNameOf(id)} leads term ${currentTerm} without ${lost}.`];
      }
    }
  }
}
