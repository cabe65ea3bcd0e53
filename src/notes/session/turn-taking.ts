import type { ChangeSet } from '@codemirror/state';
import type { Closeness } from '../merging/fit-by-position.ts';
import { longestWord } from '../text/disturbance.ts';
import { editTiming } from '../timing.ts';

/** An own edit that followed the edit of a colleague. */
interface Turn {
  readonly atMs: number;
  /** The colleague typed beside the own cursor. */
  readonly isClose: boolean;
}

/** One correction by a colleague must not count, so it takes several turns. */
const neededTurns = 3;

/** Detects people taking turns to type. Their keystrokes are merged one by one, even across an outage. */
export class TurnTaking {
  /** The edits of colleagues since the last own one. */
  #others: 'none' | 'elsewhere' | 'close' = 'none';
  /** Oldest first. */
  #turns: readonly Turn[] = [];

  /** `typingAt`: the position of the last own edit, in the text before `changes`. */
  otherTyped(changes: ChangeSet, typingAt: number | null): void {
    if (typingAt === null || this.#others === 'close') return;
    const isClose = changes.touchesRange(typingAt - longestWord, typingAt + longestWord) !== false;
    this.#others = isClose ? 'close' : 'elsewhere';
  }

  typed(atMs: number): void {
    if (this.#others === 'none') return;
    this.#turns = [...this.#turns, { atMs, isClose: this.#others === 'close' }].slice(-neededTurns);
    this.#others = 'none';
  }

  closenessAt(atMs: number): Closeness {
    const recent = this.#turns.filter((turn) => Math.abs(atMs - turn.atMs) < editTiming.turnsWithinMs);
    if (recent.length < neededTurns) return 'apart';
    return recent.every(({ isClose }) => isClose) ? 'same-place' : 'same-note';
  }
}
