import type { TextRange } from '../../src/notes/text/text-range.ts';
import { wordDifferences } from '../../src/text/word-diff.ts';

/** A sentence is cut this many characters from the difference. */
const maxContext = 160;

/** Shortens two versions of a text to the sentences in which they differ. An ellipsis stands for the rest. */
export function differingSentences(first: string, second: string): [string, string] {
  const differences = wordDifferences(first, second);
  if (differences.length === 0) return [first, second];
  const places = differences.map(({ fromA, toA, fromB, toB }, index) => {
    const a = contextOf(first, { from: fromA, to: toA });
    const b = contextOf(second, { from: fromB, to: toB });
    // The text around a difference is the same in both versions, and both show the same amount of it.
    const before = Math.max(a.before, b.before);
    const after = Math.max(a.after, b.after);
    const from = Math.max(fromA - before, differences[index - 1]?.toA ?? 0);
    const to = Math.min(toA + after, differences[index + 1]?.fromA ?? first.length);
    return [
      { from, to },
      { from: from + fromB - fromA, to: to + toB - toA },
    ] as const;
  });
  return [
    excerptOf(
      first,
      places.map(([a]) => a),
    ),
    excerptOf(
      second,
      places.map(([, b]) => b),
    ),
  ];
}

/** Returns how many characters of its sentences come before and after a range. */
function contextOf(text: string, { from, to }: TextRange): { before: number; after: number } {
  const start = Math.max(0, from - maxContext);
  const nearby = text.slice(start, to + maxContext);
  const written = text.slice(from, to);
  const firstAt = Math.min(to - written.trimStart().length, text.length - 1);
  const lastAt = Math.max(firstAt, from + written.trimEnd().length - 1);
  const sentences = new Intl.Segmenter(undefined, { granularity: 'sentence' }).segment(nearby);
  const firstSentence = sentences.containing(firstAt - start);
  const lastSentence = sentences.containing(lastAt - start);
  if (firstSentence === undefined || lastSentence === undefined) return { before: 0, after: 0 };
  const before = text.slice(start + firstSentence.index, from);
  const after = text.slice(to, start + lastSentence.index + lastSentence.segment.length);
  // Don't show half a word or half a surrogate pair where a sentence is cut.
  return {
    before: (before.length < maxContext ? before : before.replace(/^(?:\S{0,30}\s|\p{Cs})/u, '')).length,
    after: (after.length < maxContext ? after : after.replace(/(?:\s\S{0,30}|\p{Cs})$/u, '')).length,
  };
}

/** `ranges` are in order, and may overlap. */
function excerptOf(text: string, ranges: readonly TextRange[]): string {
  let excerpt = '';
  let end = 0;
  for (const { from, to } of [...ranges, { from: text.length, to: text.length }]) {
    const omitted = text.slice(end, from);
    const shown = text.slice(Math.max(from, end), to);
    excerpt = omitted.trim() === '' ? excerpt + omitted + shown : `${excerpt.trimEnd()} … ${shown.trimStart()}`;
    end = Math.max(end, to);
  }
  return excerpt.trim();
}
