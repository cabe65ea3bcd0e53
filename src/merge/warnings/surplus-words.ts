/**
 * Finds words that the merged text has more often than the two sides' changes explain. No rule has then recognised that
 * two lines have the same origin, so both were kept:
 *
 *     base     side 0       side 1    result
 *     Eat.     Eat. Pay.    Pay.      Pay.
 *     Pay.                  Eat.      Eat. Pay.
 */
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { quotesIn } from '../passages/quotes.ts';
import { resultLines, type AlignedLines } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, otherSide, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import { differing } from './repetitions.ts';

interface SuspectLine extends TextRange {
  readonly words: WordBag;
}

/** The rules rename tags and footnote labels in the other side's lines too. */
const tagOrLabel = /#[^\s#]+|\[\^[^\s[\]]{1,100}\]/g;
const none = WordBag.of('');

/** Returns the pairs of lines in `merged` that share such words. Side 0 has changed the first line, and side 1 the second. */
export function linesWithSurplusWords(
  alignment: AlignedLines,
  merged: StampedNote,
  budget: DiffBudget,
): PerSide<TextRange>[] {
  let surplus = surplusWords(alignment, merged);
  if (surplus.size === 0) return [];
  const places = new Map(resultLines(alignment.places).map(({ line, place }) => [line.id, place]));
  const lines = stampedLinesOf(merged);
  const inConflicts = new Set(quotesIn(lines, ({ text }) => text).flatMap(({ first, all }) => [...first, ...all]));
  const texts = mapSides((side) => new Set(alignment.notes[side].text.iterLines()));
  // The lines of a split or join all end up at one place, which need not be the one that a side changed.
  const isWrittenBy = (side: Side, { id, text }: StampedLine): boolean =>
    places.get(id)?.isChanged[side] === true || (texts[side].has(text) && !texts[otherSide(side)].has(text));
  const [first, second] = mapSides((side) =>
    lines.flatMap((line, i): SuspectLine[] => {
      if (!isWrittenBy(side, line) || inConflicts.has(line)) return [];
      const { from, to } = merged.text.line(i + 1);
      const words = WordBag.of(line.text).within(surplus);
      return words.size === 0 ? [] : [{ from, to, words }];
    }),
  );
  if (!budget.spend(first.length * second.length)) return [];
  const candidates = first
    .flatMap((a) => second.map((b) => ({ pair: [a, b] as const, words: a.words.within(b.words) })))
    .filter(({ pair: [a, b], words }) => a.from !== b.from && words.size > 0)
    .sort((a, b) => b.words.size - a.words.size);
  return candidates.flatMap(({ pair, words }) => {
    if (words.shared(surplus) === 0) return [];
    surplus = surplus.without(words);
    return [pair];
  });
}

/**
 * A word may occur as often as on one side, plus as often as the other side added it. The second versions of conflicts
 * repeat words by design, and are not counted.
 */
function surplusWords({ notes, oldOrder }: AlignedLines, merged: StampedNote): WordBag {
  const base = oldOrder.map((place) => ({ text: place.base ?? '' }));
  const [old = none, first = none, second = none, result = none] = differing(
    [base, ...[...notes, merged].map((note) => stampedLinesOf(note))].map(withoutQuotes),
  ).map((lines) => WordBag.ofLines(lines.map(({ text }) => text.replace(tagOrLabel, ' '))));
  const beyond = (own: WordBag, other: WordBag): WordBag => result.without(own).without(other.without(old));
  return beyond(first, second).within(beyond(second, first));
}

function withoutQuotes(lines: readonly { readonly text: string }[]): { readonly text: string }[] {
  const quoted = new Set(quotesIn(lines, ({ text }) => text).flatMap(({ all }) => all));
  return lines.filter((line) => !quoted.has(line));
}
