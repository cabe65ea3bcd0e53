/**
 * Remembers how each suggestion reads against the text, from one version of a note to the next. Reading takes time in
 * proportion to a suggestion's length, so a keystroke elsewhere must not repeat it.
 */
import type { ChangeDesc, Text } from '@codemirror/state';
import { commonEnds } from '../notes/text/common-ends.ts';
import { withoutCriticMarks } from '../notes/text/critic-marks.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { CommentFreeText } from './comment-free-text.ts';
import type { CommentThread } from './comment-threads.ts';
import { IndexedChanges } from './indexed-changes.ts';
import { tokenReach } from './suggested-insertions.ts';
import { roomForMarks } from './suggestion-places.ts';
import { suggestionOf, type SuggestedChange, type Suggestion } from './suggestions.ts';
import { hasWords } from './tokens.ts';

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
    const reading = { suggestion, shift: 0, ...rangeRead(suggestion, doc) };
    this.#known.set(thread.key, reading);
    return reading;
  }

  /** Returns the readings of `doc`, which `changes` lead to. */
  after(changes: ChangeDesc, doc: Text): SuggestionReadings {
    const indexed = IndexedChanges.of(changes);
    const kept = new Map<string, KnownReading>();
    for (const [key, known] of this.#known) {
      const from = known.from + known.shift;
      const to = known.to + known.shift;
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

/** Returns the part of the note where an edit could change a reading. */
function rangeRead(suggestion: Suggestion, doc: Text): TextRange {
  const { thread, before, after, changes } = suggestion;
  const [place, ...copies] = thread.places;
  const [change] = changes;
  if (change === undefined || place.start === null || copies.length > 0) {
    const mayBePresent = place.start === null || after.startsWith(before) || after.endsWith(before);
    return linesRead(suggestion, mayBePresent ? Math.max(before.length, after.length) : before.length, doc);
  }
  const words = wordsRead(change, doc);
  const isIntact = withoutCriticMarks(doc.sliceString(place.from, place.to)) === before;
  if (isIntact && hasWords(before) && !(before + after).includes('\n')) return words;
  const lines = linesRead(suggestion, before.length, doc);
  return { from: Math.min(words.from, lines.from), to: Math.max(words.to, lines.to) };
}

/** Returns a suggestion's own lines, and those in which a text of the `sought` length could reach beyond its highlight. */
function linesRead({ thread: { places }, before }: Suggestion, sought: number, doc: Text): TextRange {
  const first = places[0];
  const last = places.at(-1) ?? first;
  const reach = sought - Math.min(before.length, first.to - first.from);
  const end = last.tail.at(-1)?.to ?? last.to;
  return {
    from: doc.lineAt(Math.max(0, first.from - reach)).from,
    to: doc.lineAt(Math.min(doc.length, end + reach)).to,
  };
}

/** Returns a change's passage, as much of its new wording as the note already has around that, and a word on each side. */
function wordsRead({ passage, from, to, insert }: SuggestedChange, doc: Text): TextRange {
  // The thread's own comment follows the passage, and contains both wordings.
  const reach = 2 * (passage.to - passage.from + insert.length) + roomForMarks;
  const start = Math.max(0, passage.from - reach);
  const end = Math.min(doc.length, passage.to + reach);
  const bare = new CommentFreeText(doc.sliceString(start, end));
  const { text } = bare;
  const at = (position: number): number => bare.positionOf(position - start);
  const first = at(passage.from);
  const last = at(passage.to);
  const wording = text.slice(first, at(from)) + insert + text.slice(at(to), last);
  // The differing first characters keep a common start from shortening the common end.
  const matchBefore = commonEnds(`<${text.slice(0, last)}`, `>${wording}`).end;
  const matchAfter = commonEnds(text.slice(first), wording).start;
  const left = Math.min(first, last - matchBefore);
  const right = Math.max(last, first + matchAfter);
  const wordBefore = left - (/\s?\S*$/.exec(text.slice(Math.max(0, left - tokenReach), left))?.[0].length ?? 0);
  const wordAfter = right + (/^\S*\s?/.exec(text.slice(right, right + tokenReach))?.[0].length ?? 0);
  return {
    from: wordBefore === 0 ? start : start + bare.sourceOf(wordBefore),
    to: wordAfter === text.length ? end : start + bare.sourceOf(wordAfter),
  };
}
