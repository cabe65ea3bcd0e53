/**
 * A reference merge for multi-author traces. It shares no code with the app, so that it can serve as an oracle.
 *
 * Positions in a trace refer to the text that the author saw. The app's editors receive changes at different times, so
 * each position has to be relocated by its neighbours. To allow that, every character ever typed is placed in one total
 * order.
 */
import type { Trace } from './format.ts';

/** A typed character. `number` is the sequence number of the author's patch that inserted it. */
interface Character {
  readonly author: number;
  readonly number: number;
  readonly letter: string;
  readonly deletions: { readonly author: number; readonly number: number }[];
  /** The character's index in the total order. */
  place: number;
}

/** One patch, with characters instead of positions. */
export interface OrderedEdit {
  readonly author: number;
  /** For each author, how many of their patches this one depends on. */
  readonly after: readonly number[];
  readonly inserted: readonly Character[];
  readonly deleted: readonly Character[];
}

export interface CharacterOrder {
  readonly edits: readonly OrderedEdit[];
  readonly length: number;
  readonly text: string;
}

export function orderCharacters({ numAgents = 1, txns }: Trace): CharacterOrder {
  const order: Character[] = [];
  const edits: OrderedEdit[] = [];
  /** The version vector after each transaction: how many patches it has seen from each author. */
  const seenAfter: number[][] = [];
  for (const { agent: author = 0, parents = [], patches } of txns) {
    const seen = Array.from({ length: numAgents }, (_, other) =>
      Math.max(0, ...parents.map((parent) => seenAfter[parent]?.[other] ?? 0)),
    );
    for (const [position, deletedLength, text] of patches) {
      const number = seen[author] ?? 0;
      const after = [...seen];
      const start = indexOfPosition(order, position, seen);
      const deleted: Character[] = [];
      for (let index = start; deleted.length < deletedLength; index += 1) {
        const character = order[index];
        if (character === undefined) throw new Error('the trace deletes text after the end');
        if (isVisible(character, seen)) deleted.push(character);
      }
      for (const { deletions } of deleted) deletions.push({ author, number });
      const inserted = Array.from(text, (letter): Character => ({ author, number, letter, deletions: [], place: 0 }));
      order.splice(start, 0, ...inserted);
      edits.push({ author, after, inserted, deleted });
      seen[author] = number + 1;
    }
    seenAfter.push(seen);
  }
  for (const [place, character] of order.entries()) character.place = place;
  const remaining = order.filter(({ deletions }) => deletions.length === 0);
  return { edits, length: order.length, text: remaining.map(({ letter }) => letter).join('') };
}

/** Returns the index just after the character that precedes `position`. */
function indexOfPosition(order: readonly Character[], position: number, seen: readonly number[]): number {
  let index = 0;
  for (let before = 0; before < position; index += 1) {
    const character = order[index];
    if (character === undefined) throw new Error('the trace inserts text after the end');
    if (isVisible(character, seen)) before += 1;
  }
  return index;
}

function isVisible({ author, number, deletions }: Character, seen: readonly number[]): boolean {
  if (number >= (seen[author] ?? 0)) return false;
  // A plain loop, because this runs a billion times.
  for (const deletion of deletions) if (deletion.number < (seen[deletion.author] ?? 0)) return false;
  return true;
}

/** The characters that one window shows. */
export class VisibleCharacters {
  /** A Fenwick tree: finds the number of shown characters before a place in logarithmic time. */
  readonly #counts: Int32Array;
  /** 0 if not yet typed, 1 if visible, and one more for each person who has deleted the character. */
  readonly #states: Uint8Array;

  constructor({ length }: CharacterOrder) {
    this.#counts = new Int32Array(length + 1);
    this.#states = new Uint8Array(length);
  }

  add({ inserted, deleted }: OrderedEdit): void {
    for (const { place } of inserted) {
      this.#states[place] = 1;
      this.#count(place, 1);
    }
    for (const { place } of deleted) {
      if (this.#states[place] === 1) this.#count(place, -1);
      this.#states[place] = (this.#states[place] ?? 0) + 1;
    }
  }

  /** Converts an edit to changes to the visible text. */
  changesFor({ inserted, deleted }: OrderedEdit): { from: number; to?: number; insert?: string }[] {
    const shown = deleted.filter(({ place }) => this.#states[place] === 1);
    const positions = shown.map(({ place }) => this.#positionOf(place));
    const changes: { from: number; to?: number; insert?: string }[] = positions.map((from) => ({ from, to: from + 1 }));
    const [first] = inserted;
    if (first !== undefined) {
      const insert = inserted.map(({ letter }) => letter).join('');
      changes.unshift({ from: this.#positionOf(first.place), insert });
    }
    return changes;
  }

  #positionOf(place: number): number {
    let sum = 0;
    for (let node = place; node > 0; node -= node & -node) sum += this.#counts[node] ?? 0;
    return sum;
  }

  #count(place: number, difference: number): void {
    for (let node = place + 1; node < this.#counts.length; node += node & -node)
      this.#counts[node] = (this.#counts[node] ?? 0) + difference;
  }
}
