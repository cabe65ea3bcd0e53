import { isWholeNumber } from '../session/listed-commands.ts';
import { decodeJson, encodeJson, rejectedKey, type OutboxEntries } from '../session/outbox-records.ts';
import { covers, type VersionVector } from '../../notes/stamps/version-vector.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { NoteId } from '../../notes/types.ts';
import type { OutboxWriter } from './outbox-writer.ts';

const maxRememberedNotes = 200;

/**
 * Remembers, across restarts, which drafts the log has rejected. They have already been saved as recovered text, and
 * the user must not get a second copy if a neighbour offers one again.
 */
export class RejectedDrafts {
  readonly #outbox: Pick<OutboxWriter, 'put'>;
  /** The version vector of each rejected draft, oldest first. */
  readonly #vectors = new Map<NoteId, VersionVector>();

  constructor(outbox: Pick<OutboxWriter, 'put'>) {
    this.#outbox = outbox;
  }

  restore(entries: OutboxEntries): void {
    for (const [note, vector] of pairsIn(decodeJson(entries.get(rejectedKey)))) {
      const steps = pairsIn(vector).flatMap(([writer, step]) => (isWholeNumber(step) ? [[writer, step] as const] : []));
      this.#vectors.set(note, new Map(steps));
    }
  }

  has(note: NoteId, { vector }: StampedNote): boolean {
    const rejected = this.#vectors.get(note);
    return rejected !== undefined && covers(rejected, vector);
  }

  add(note: NoteId, { vector }: StampedNote): void {
    this.#vectors.delete(note);
    this.#vectors.set(note, vector);
    for (const oldest of [...this.#vectors.keys()].slice(0, -maxRememberedNotes)) this.#vectors.delete(oldest);
    this.#outbox.put(rejectedKey, encodeJson(Array.from(this.#vectors, ([id, steps]) => [id, [...steps]])));
  }
}

/** Returns the entries of a map that was saved as JSON, skipping malformed ones. */
function pairsIn(json: unknown): [string, unknown][] {
  const isPair = (each: unknown): each is [string, unknown] => Array.isArray(each) && typeof each[0] === 'string';
  return Array.isArray(json) ? json.filter(isPair) : [];
}
