/**
 * The word-level diff that people read: in suggestions, the changes view and Word's tracked changes. It matches lines, then sentences,
 * then tokens, so a number or an address always changes as a whole. Each difference makes sense without the others: three corrected
 * words are three differences, but a rewritten sentence is one.
 */
import { diffArrays } from 'diff';
import { commonTokenEnds } from '../notes/text/common-ends.ts';
import type { Splice } from '../notes/text/splices.ts';
import { matchLines } from './text-diff.ts';
import { endsSentence, hasWords, isPairedMark, isCjkToken, tokensOf, wordsOf } from './tokens.ts';

/** A range of the earlier text (A), and the range of the later text (B) that replaces it. */
export type Difference = Readonly<Record<'fromA' | 'toA' | 'fromB' | 'toB', number>>;

/** Beyond this number of changed tokens, a run of unmatched sentences counts as replaced. */
const maxChangedTokens = 500;
/** Limits the work for a whole text. It is counted in characters and comparisons instead of time, so the result is deterministic. */
const maxComparisons = 2_000_000;
/** Up to this many neighbouring lines or sentences are also compared as one text. */
const maxJoinedParts = 50;
/** Diffing them as one text wins if it halves the changed text, or shortens it by this many characters. */
const minSaving = 20;
/** A sentence that keeps a smaller share of its words counts as rewritten. */
const minKeptShare = 0.55;

/** Returns the differences in ascending order. No two of them touch. */
export function wordDifferences(before: string, after: string): Difference[] {
  return new WordDiff(before, after).differences();
}

/** Returns the differences as changes of a text in which `before` starts at `offset`. */
export function wordSplices(before: string, after: string, offset = 0): Splice[] {
  return wordDifferences(before, after).map(({ fromA, toA, fromB, toB }) => ({
    from: offset + fromA,
    to: offset + toA,
    insert: after.slice(fromB, toB),
  }));
}

class WordDiff {
  readonly #before: string;
  readonly #after: string;
  #comparisonsLeft = maxComparisons;

  constructor(before: string, after: string) {
    this.#before = before;
    this.#after = after;
  }

  differences(): Difference[] {
    const whole = { fromA: 0, toA: this.#before.length, fromB: 0, toB: this.#after.length };
    const changedLines = this.#changedParts(whole, (text) => text.split('\n'), 1);
    const differences = this.#refine(changedLines, (lines) => {
      const sentences = this.#changedParts(lines, sentencesOf, 0);
      return this.#joinPairs(this.#refine(sentences, (range) => this.#changesOfSentences(range)));
    });
    const slid = differences.map((difference, i) => this.#outOfPadding(difference, differences[i - 1]));
    return groupsOf(slid, (last, next) => last.toA === next.fromA).map(spanOf);
  }

  /** Compares neighbouring parts as one if that keeps much more text, as it does where a paragraph or a sentence was split or joined. */
  #refine(parts: readonly Difference[], compare: (part: Difference) => Difference[]): Difference[] {
    return groupsOf(parts, (last, next) => this.#before.slice(last.toA, next.fromA).trim() === '').flatMap((group) => {
      if (this.#comparisonsLeft <= 0) return group.map((part) => this.#withoutEqualEnds(part));
      const apart = group.flatMap(compare);
      if (group.length === 1 || group.length > maxJoinedParts) return apart;
      const together = compare(spanOf(group));
      return sizeOf(apart) - sizeOf(together) > Math.min(sizeOf(together), minSaving) ? together : apart;
    });
  }

  /** A word added or removed at the end of a cell takes the space before it, not the padding before the pipe. */
  #outOfPadding(difference: Difference, previous: Difference | undefined): Difference {
    const { fromA, toA, fromB, toB } = difference;
    const isAtBar = this.#before.startsWith(' |', toA - 1) && this.#after.startsWith(' |', toB - 1);
    const followsSpace = this.#before[fromA - 1] === ' ' && previous?.toA !== fromA;
    return isAtBar && followsSpace ? { fromA: fromA - 1, toA: toA - 1, fromB: fromB - 1, toB: toB - 1 } : difference;
  }

  /**
   * Returns each changed pair of similar parts, and the text between the pairs, so that a deleted row is not compared
   * with its neighbour.
   */
  #changedParts(range: Difference, split: (text: string) => string[], separatorLength: number): Difference[] {
    const [before, after] = this.#textsOf(range);
    const partsA = split(before);
    const partsB = split(after);
    const startsA = startsOf(partsA, range.fromA, separatorLength);
    const startsB = startsOf(partsB, range.fromB, separatorLength);
    const changed: Difference[] = [];
    let { fromA, fromB } = range;
    const compareUpTo = (toA = 0, toB = 0): void => {
      if (this.#before.slice(fromA, toA) !== this.#after.slice(fromB, toB)) changed.push({ fromA, toA, fromB, toB });
      fromA = toA;
      fromB = toB;
    };
    for (const [i, j] of matchLines(partsA, partsB)) {
      compareUpTo(startsA[i], startsB[j]);
      compareUpTo(fromA + (partsA[i]?.length ?? 0), fromB + (partsB[j]?.length ?? 0));
    }
    compareUpTo(range.toA, range.toB);
    return changed;
  }

  #changesOfSentences(range: Difference): Difference[] {
    const changes = this.#changedTokens(range);
    const sentences = groupsOf(changes, (last, next) => !this.#tokensBetween(last, next).some(endsSentence));
    return sentences.flatMap((sentence) => {
      const groups = groupsOf(sentence, (last, next) => isWithinPhrase(this.#tokensBetween(last, next)));
      const phrases = groups.map((group) => this.#withoutEqualEnds(spanOf(group)));
      return phrases.length > 1 && this.#isRewritten(phrases, range) ? spanOf(phrases) : phrases;
    });
  }

  #changedTokens(range: Difference): Difference[] {
    const [before, after] = this.#textsOf(range);
    this.#comparisonsLeft -= before.length + after.length;
    const parts = diffArrays(tokensOf(before), tokensOf(after), {
      maxEditLength: this.#comparisonsLeft > 0 ? maxChangedTokens : 0,
      comparator: (a, b) => {
        this.#comparisonsLeft -= 1;
        return a === b;
      },
    });
    if (parts === undefined) return [this.#withoutEqualEnds(range)];
    const changes: Difference[] = [];
    let { fromA, fromB } = range;
    for (const { value, added, removed } of parts) {
      const { length } = value.join('');
      const toA = added ? fromA : fromA + length;
      const toB = removed ? fromB : fromB + length;
      if (added || removed) changes.push({ fromA, toA, fromB, toB });
      fromA = toA;
      fromB = toB;
    }
    return changes;
  }

  #withoutEqualEnds(range: Difference): Difference {
    const [before, after] = this.#textsOf(range);
    const { start, end } = commonTokenEnds(tokensOf(before), tokensOf(after));
    return { fromA: range.fromA + start, toA: range.toA - end, fromB: range.fromB + start, toB: range.toB - end };
  }

  /**
   * Whether a sentence should be shown as replaced outright, because a word-by-word diff would be hard to read. That is
   * the case if a phrase has moved, or if too few of the original words remain.
   */
  #isRewritten(changes: readonly Difference[], range: Difference): boolean {
    const phrases = changes.map((change) => this.#textsOf(change).map((text) => wordsOf(text.toLowerCase())));
    const movesPhrase = phrases.some(([removed = [], inserted = []]) => {
      const hasGone = (word: string): boolean => removed.includes(word) && !inserted.includes(word);
      return phrases.some(([, elsewhere = []]) => elsewhere.length > 0 && elsewhere.every(hasGone));
    });
    const { fromA, toA } = spanOf(changes);
    const start = sentencesOf(this.#before.slice(range.fromA, fromA)).at(-1) ?? '';
    const [end = ''] = sentencesOf(this.#before.slice(toA, range.toA));
    const all = wordsOf(start + this.#before.slice(fromA, toA) + end).length;
    const kept = all - phrases.flatMap(([removed = []]) => removed).length;
    return movesPhrase || kept / (kept + phrases.flat(2).length / 2) < minKeptShare;
  }

  /**
   * Joins the changes in a line that add or remove both halves of a pair, such as `**` and `**`, or that move a table's
   * pipe.
   */
  #joinPairs(changes: readonly Difference[]): Difference[] {
    const unpaired = new Set<string>();
    let addedBars = 0;
    const groups = groupsOf(changes, (last, next) => {
      const [removed = [], inserted = []] = this.#textsOf(last).map(tokensOf);
      for (const mark of [...removed, ...inserted].filter(isPairedMark).map(openingOf))
        if (!unpaired.delete(mark)) unpaired.add(mark);
      addedBars += inserted.filter(isBar).length - removed.filter(isBar).length;
      if (this.#tokensBetween(last, next).includes('\n')) {
        unpaired.clear();
        addedBars = 0;
      }
      return unpaired.size > 0 || addedBars !== 0;
    });
    return groups.map(spanOf);
  }

  #textsOf({ fromA, toA, fromB, toB }: Difference): [before: string, after: string] {
    return [this.#before.slice(fromA, toA), this.#after.slice(fromB, toB)];
  }

  #tokensBetween(last: Difference, next: Difference): string[] {
    return tokensOf(this.#before.slice(last.toA, next.fromA));
  }
}

/**
 * Splits text into sentences, each including its full stop and trailing spaces. The last item is the unterminated
 * remainder, which may be empty.
 */
function sentencesOf(text: string): string[] {
  const sentences: string[] = [];
  let rest = '';
  for (const token of tokensOf(text)) {
    if (rest === '' && token === ' ' && sentences.length > 0) sentences.push(`${sentences.pop()} `);
    else rest += token;
    if (!endsSentence(token)) continue;
    sentences.push(rest);
    rest = '';
  }
  return [...sentences, rest];
}

function startsOf(parts: readonly string[], first: number, separatorLength: number): number[] {
  const starts = [first];
  for (const { length } of parts) starts.push((starts.at(-1) ?? 0) + length + separatorLength);
  return starts;
}

/**
 * Whether the unchanged text between two changes is too small to separate them: punctuation, the `000` in `1 000 500`,
 * or a single Chinese character.
 */
function isWithinPhrase(gap: readonly string[]): boolean {
  const words = gap.filter(hasWords);
  return words.every((word) => /^\d{3}$/.test(word)) || (gap.length === 1 && words.every(isCjkToken));
}

const isBar = (token: string): boolean => token === '|';

const openings: Readonly<Record<string, string>> = { ')': '(', '）': '（', '」': '「', '”': '“', ']': '[' };
const openingOf = (mark: string): string => openings[mark.charAt(0)] ?? mark.replace('</', '<');

/** Calls `belongTogether` once for each adjacent pair, in order. */
function groupsOf(
  changes: readonly Difference[],
  belongTogether: (last: Difference, next: Difference) => boolean,
): Difference[][] {
  const groups: Difference[][] = [];
  for (const [index, change] of changes.entries()) {
    const last = changes[index - 1];
    if (last !== undefined && belongTogether(last, change)) groups.at(-1)?.push(change);
    else groups.push([change]);
  }
  return groups;
}

const sizeOf = (changes: readonly Difference[]): number =>
  changes.reduce((size, { fromA, toA, fromB, toB }) => size + (toA - fromA) + (toB - fromB), 0);

const spanOf = (changes: readonly Difference[]): Difference =>
  changes.reduce((span, { toA, toB }) => ({ ...span, toA, toB }));
