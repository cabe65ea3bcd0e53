import type { ChangeSet } from '@codemirror/state';
import type { Closeness } from '../../merge/can-merge-by-position.ts';
import { maxWordLength } from '../../text/contested-words.ts';
import { editTiming } from '../timing.ts';

/** A local edit that followed a remote one. */
interface Turn {
  readonly atMs: number;
  /** Whether the remote edit was near the local cursor. */
  readonly isClose: boolean;
}

/** Several turns are required, so that a single correction by someone else doesn't count. */
const neededTurns = 3;

/** Detects people taking turns to type. Their keystrokes are merged one by one, even across an outage. */
export class TurnTaking {
  /** Where others have typed since the last local edit. */
  #others: 'none' | 'elsewhere' | 'close' = 'none';
  /** Oldest first. */
  #turns: readonly Turn[] = [];

  /** `typingAt` is the position of the last local edit, in the text before `changes`. */
  otherTyped(changes: ChangeSet, typingAt: number | null): void {
    if (typingAt === null || this.#others === 'close') return;
    const isClose = changes.touchesRange(typingAt - maxWordLength, typingAt + maxWordLength) !== false;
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
