/**
 * Remembers how each suggestion reads against the text, from one version of a note to the next. Reading takes time in
 * proportion to a suggestion's length, so a keystroke elsewhere must not repeat it.
 */
import type { ChangeDesc, Text } from '@codemirror/state';
import type { CommentThread } from './comment-threads.ts';
import { IndexedChanges } from './indexed-changes.ts';
import { suggestionOf, type Suggestion } from './suggestions.ts';

export interface SuggestionReading {
  /** Stays the same object until an edit comes near it, so its positions and `thread` may be those of an earlier version. */
  readonly suggestion: Suggestion;
  /** Add this to its positions. */
  readonly shift: number;
}

interface KnownReading extends SuggestionReading {
  /** The text that the reading depends on, before the shift. */
  readonly from: number;
  readonly to: number;
}

export class SuggestionReadings {
  readonly #doc: Text;
  readonly #known: Map<string, KnownReading>;

  constructor(doc: Text, known = new Map<string, KnownReading>()) {
    this.#doc = doc;
    this.#known = known;
  }

  /** Returns null for an ordinary thread. */
  of(thread: CommentThread): SuggestionReading | null {
    const known = this.#known.get(thread.key);
    if (known !== undefined && isSameThread(known, thread)) return known;
    const doc = this.#doc;
    const suggestion = suggestionOf(thread, { slice: (from, to) => doc.sliceString(from, to) });
    if (suggestion === null) return null;
    const reading = { suggestion, shift: 0, ...linesRead(suggestion, doc) };
    this.#known.set(thread.key, reading);
    return reading;
  }

  /** Returns the readings of `doc`, which `changes` lead to. */
  after(changes: ChangeDesc, doc: Text): SuggestionReadings {
    const indexed = IndexedChanges.of(changes);
    const kept = new Map<string, KnownReading>();
    for (const [key, known] of this.#known) {
      const [from, to] = [known.from + known.shift, known.to + known.shift];
      if (indexed.touching(from, to).length === 0)
        kept.set(key, { ...known, shift: indexed.mapPos(from, 1) - known.from });
    }
    return new SuggestionReadings(doc, kept);
  }
}

/** A thread can change without its lines, if the text has no marks or is parsed differently. */
function isSameThread({ suggestion: { thread: known }, shift }: SuggestionReading, thread: CommentThread): boolean {
  return (
    known.comments[0]?.source === thread.comments[0]?.source &&
    known.places.length === thread.places.length &&
    known.places.every(({ from, to, start }, i) => {
      const place = thread.places[i];
      return place?.from === from + shift && place.to === to + shift && place.start?.source === start?.source;
    })
  );
}

/** Beyond its own lines, a suggestion looks for quoted text that isn't highlighted, and for new text that is already there. */
function linesRead({ thread: { places }, before, after }: Suggestion, doc: Text): { from: number; to: number } {
  const [first, last = first] = [places[0], places.at(-1)];
  const mayBePresent = first.start === null || after.startsWith(before) || after.endsWith(before);
  const sought = mayBePresent ? Math.max(before.length, after.length) : before.length;
  const reach = sought - Math.min(before.length, first.to - first.from);
  const end = last.tail.at(-1)?.to ?? last.to;
  return {
    from: doc.lineAt(Math.max(0, first.from - reach)).from,
    to: doc.lineAt(Math.min(doc.length, end + reach)).to,
  };
}
