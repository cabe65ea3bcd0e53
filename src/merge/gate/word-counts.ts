/** The gate has its own tokeniser, so that a bug in the rules' tokeniser cannot hide a loss. */
import { isConflictHeading } from '../../text/second-version.ts';
import { splitMarker } from '../words/line-syntax.ts';

const character = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー\p{Extended_Pictographic}]/u.source;
const word = new RegExp(String.raw`${character}|(?:[a-z\d]|(?!${character})[\p{L}\p{N}])+`, 'gu');
const footnoteLabel = /\[\^[^\s[\]]{1,100}\]/g;
const threadLabel = /\{>>#[a-z\d]{6}<<\}(?=\{==)/g;
/**
 * Matches a suggestion's proposed words, which only count once it is accepted. Counting them in the base would make a
 * rejection look like a deletion.
 */
const suggestedWords = /→ "[^→{}]*"<<\}/g;

/** Returns a line's words, ignoring what a merge generates itself: conflict headings, line markers and labels. */
export function countedWords(line: string): string[] {
  if (isConflictHeading(line)) return [];
  const unlabelled = splitMarker(line).body.replace(footnoteLabel, ' ').replace(threadLabel, ' ');
  return unlabelled.replace(suggestedWords, ' ').toLowerCase().match(word) ?? [];
}

export class WordCounts extends Map<string, number> {
  static in(lines: readonly string[]): WordCounts {
    const counts = new WordCounts();
    for (const line of lines) for (const each of countedWords(line)) counts.count(each);
    return counts;
  }

  of(each: string): number {
    return this.get(each) ?? 0;
  }

  /** Returns the multiset difference: the words in excess of those in `other`. */
  without(other: WordCounts): WordCounts {
    const rest = new WordCounts();
    for (const [each, count] of this) if (count > other.of(each)) rest.set(each, count - other.of(each));
    return rest;
  }

  /** Returns the multiset intersection: the lower count of each word. */
  within(other: WordCounts): WordCounts {
    return this.without(this.without(other));
  }

  count(each: string, times = 1): void {
    this.set(each, this.of(each) + times);
  }

  add(other: WordCounts): void {
    for (const [each, count] of other) this.count(each, count);
  }

  /** Multiset union, in place: keeps the higher count of each word. */
  raiseTo(other: WordCounts): this {
    for (const [each, count] of other) if (count > this.of(each)) this.set(each, count);
    return this;
  }

  /** Returns the number of words that both have. */
  shared(other: WordCounts): number {
    let shared = 0;
    for (const [each, count] of this) shared += Math.min(count, other.of(each));
    return shared;
  }
}
