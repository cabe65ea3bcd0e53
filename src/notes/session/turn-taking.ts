import type { ChangeSet } from '@codemirror/state';
import { longestWord } from '../text/disturbance.ts';

/** A correction by a colleague must not count, so it takes several turns. */
const turns = 3;
const withinMs = 30_000;

/** Notices people who type at one place in turn. Their letters are merged one by one, and a break does not change that. */
export class TurnTaking {
  #hasOtherTyped = false;
  /** The last own edits that followed a colleague's edit beside the cursor. Oldest first. */
  #turnsAtMs: readonly number[] = [];

  /** `typingAt`: the position of the last own edit, in the text before `changes`. */
  otherTyped(changes: ChangeSet, typingAt: number | null): void {
    if (typingAt === null) return;
    this.#hasOtherTyped ||= changes.touchesRange(typingAt - longestWord, typingAt + longestWord) !== false;
  }

  typed(atMs: number): void {
    if (this.#hasOtherTyped) this.#turnsAtMs = [...this.#turnsAtMs, atMs].slice(-turns);
    this.#hasOtherTyped = false;
  }

  wasGoingOn(atMs: number): boolean {
    return this.#turnsAtMs.filter((turnMs) => Math.abs(atMs - turnMs) < withinMs).length === turns;
  }
}
