/**
 * Finds a passage again in another version of its text. Diffs and rebases see moved text as deleted, so this compares
 * the passage's surroundings instead of mapping positions.
 */
import type { EditorState } from '@codemirror/state';
import { commonEnds } from '../../notes/text/common-ends.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { wordWeightOf, wordsOf, wouldJoinWords } from '../../text/tokens.ts';
import { headlessEditor } from '../typing/headless-editor.ts';
import { passageIn } from '../typing/passages.ts';

/** The number of characters on each side of a passage that are compared. */
const contextLength = 80;
/** A more frequent passage is not searched for, which bounds the work. */
const maxOccurrences = 100;
/** A match is a coincidence if the changed words around it outweigh the matching ones by this factor. */
const coincidenceRatio = 3;
/** A passage up to this weight, about two words, can turn up in any new text. */
const commonWeight = 10;

/** The words to the left and right of a range, within its line, nearest first. */
type Context = readonly [left: readonly string[], right: readonly string[]];

interface Occurrence extends TextRange {
  readonly context: Context;
}

/** A text without comment markup. */
export class SearchableText {
  readonly text: string;
  #wordCounts: Map<string, number> | null = null;
  #editor: EditorState | null = null;

  constructor(text: string) {
    this.text = text;
  }

  countOf(word: string): number {
    this.#wordCounts ??= countWords(this.text);
    return this.#wordCounts.get(word) ?? 0;
  }

  contextOf({ from, to }: TextRange): Context {
    const linesBefore = this.text.slice(Math.max(0, from - contextLength), from).split('\n');
    const [right = ''] = this.text.slice(to, to + contextLength).split('\n');
    return [proseWords(linesBefore.at(-1) ?? '').reverse(), proseWords(right)];
  }

  /** Ignores matches that start or end inside a word. */
  occurrencesOf(words: string): Occurrence[] {
    const ranges: TextRange[] = [];
    for (let from = this.text.indexOf(words); from !== -1; from = this.text.indexOf(words, from + words.length)) {
      const to = from + words.length;
      if (!this.#isInsideWord(from) && !this.#isInsideWord(to)) ranges.push({ from, to });
      if (ranges.length > maxOccurrences) return [];
    }
    return ranges.map((range) => ({ ...range, context: this.contextOf(range) }));
  }

  /** False within code, a URL or a tag. */
  canHoldMarks(range: TextRange): boolean {
    this.#editor ??= headlessEditor(this.text);
    const allowed = passageIn(this.#editor, range);
    return allowed !== null && this.slice(allowed) === this.slice(range).trim();
  }

  slice({ from, to }: TextRange): string {
    return this.text.slice(from, to);
  }

  widenToWords({ from, to }: TextRange): TextRange {
    while (this.#isInsideWord(from)) from -= 1;
    while (this.#isInsideWord(to)) to += 1;
    return { from, to };
  }

  #isInsideWord(position: number): boolean {
    return wouldJoinWords(this.text.charAt(position - 1), this.text.charAt(position));
  }
}

/**
 * Returns the range in `after` of a non-empty passage of `before`, or null if it is deleted, reworded or ambiguous.
 *
 * @param mapped the range of `after` that the passage's position has been mapped to
 */
export function findPassage(
  passage: TextRange,
  before: SearchableText,
  after: SearchableText,
  mapped: TextRange,
): TextRange | null {
  const whole = before.widenToWords(passage);
  const words = before.slice(whole);
  const match = counterpartOf(whole.from, before.occurrencesOf(words), after.occurrencesOf(words));
  if (match === null) return null;

  const shift = match.from - whole.from;
  const found = { from: passage.from + shift, to: passage.to + shift };
  const hasMoved = found.from < mapped.from || mapped.to < found.to;
  const isInPlace =
    !hasMoved || (mapped.from === mapped.to && hasGrownInPlace(match, mapped.from, before.contextOf(whole), after));
  if (!isInPlace && isCoincidence(match, before.contextOf(whole), before, after, mapped)) return null;
  return after.canHoldMarks(found) ? found : null;
}

/** Whether the passage was a whole line and now starts a longer one, with no other words between that line and its old position. */
function hasGrownInPlace(match: Occurrence, at: number, original: Context, after: SearchableText): boolean {
  if (original.flat().length > 0 || match.context[0].length > 0) return false;
  const end = after.text.indexOf('\n', match.to);
  const between = at < match.from ? { from: at, to: match.from } : { from: end === -1 ? at : end, to: at };
  return between.to - between.from <= contextLength && proseWords(after.slice(between)).length === 0;
}

/** Whether the passage was more likely reworded or deleted, and the same words were written elsewhere. */
function isCoincidence(
  match: Occurrence,
  original: Context,
  before: SearchableText,
  after: SearchableText,
  mapped: TextRange,
): boolean {
  const isAdded = (word: string): boolean => after.countOf(word) > before.countOf(word);
  const isRemoved = (word: string): boolean => after.countOf(word) < before.countOf(word);
  const fitsOldPlace = sharedWeight(original, after.contextOf(mapped)) > sharedWeight(original, match.context);
  const isReplaced = fitsOldPlace && proseWords(after.slice(mapped)).some(isAdded);
  if (isReplaced && !wasPasted(match, before, after)) return true;

  const neighbours = new Set(original.flat());
  const keptNeighbours = match.context.flat().filter((word) => neighbours.has(word));
  const kept = totalWeight([...wordsOf(after.slice(match)), ...keptNeighbours]);
  const added = adjacentWeight(match.context, isAdded);
  if (added > 0 && keptNeighbours.length === 0 && kept <= commonWeight) return true;
  return added + adjacentWeight(original, isRemoved) >= coincidenceRatio * kept;
}

/**
 * Whether `match` was inserted by itself between existing words, rather than replacing one or being part of new text.
 * A bare number never counts, because the same value is easily typed twice.
 */
function wasPasted(match: Occurrence, before: SearchableText, after: SearchableText): boolean {
  if (!/\p{L}/u.test(after.slice(match))) return false;
  const [[left], [right]] = match.context;
  if (left !== undefined) return before.occurrencesOf(left).some(({ context: [, [next]] }) => next === right);
  return right === undefined || before.occurrencesOf(right).some(({ context: [earlier] }) => earlier.length === 0);
}

/**
 * Returns the best match for the original at `from`, among the candidates that no other original matches as well. A
 * candidate that was split off its line has no context left to compare, so only an original without a better match can claim it.
 */
function counterpartOf(
  from: number,
  originals: readonly Occurrence[],
  candidates: readonly Occurrence[],
): Occurrence | null {
  const own = originals.find((original) => original.from === from);
  if (own === undefined) return null;
  const likeness = (a: Occurrence, b: Occurrence): number =>
    sharedWeight(a.context, b.context) + Number(a.context.every((side, i) => side.length === b.context[i]?.length)) / 2;
  const others = originals.filter((other) => other !== own);
  const neighbours = new Set(own.context.flat());
  const isSplitOff = (candidate: Occurrence): boolean => candidate.context.flat().every((word) => neighbours.has(word));
  const hasBetterMatch = (other: Occurrence, than: Occurrence): boolean => {
    const fit = likeness(other, than);
    return candidates.some((each) => likeness(other, each) > fit);
  };
  const isClaimed = (candidate: Occurrence): boolean => {
    const fit = likeness(own, candidate);
    return others.some(
      (other) => likeness(other, candidate) >= fit && !(isSplitOff(candidate) && hasBetterMatch(other, candidate)),
    );
  };
  const bestFirst = candidates.toSorted((a, b) => likeness(own, b) - likeness(own, a));
  return bestFirst.find((candidate) => !isClaimed(candidate)) ?? null;
}

function sharedWeight(a: Context, b: Context): number {
  return totalWeight(a.flatMap((side, i) => side.slice(0, commonEnds(side, b[i] ?? []).start)));
}

/** Weighs the words on each side, up to the first one that fails the test. */
function adjacentWeight(context: Context, test: (word: string) => boolean): number {
  const runs = context.map((side) => {
    const end = side.findIndex((word) => !test(word));
    return end === -1 ? side : side.slice(0, end);
  });
  return totalWeight(runs.flat());
}

function countWords(text: string): Map<string, number> {
  const counts = new Map<string, number>();
  for (const word of wordsOf(text)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}

/** Omits ticked checkboxes, which count as words elsewhere. */
const proseWords = (text: string): string[] => wordsOf(text).filter((word) => word.toLowerCase() !== '[x]');

const totalWeight = (words: readonly string[]): number => words.reduce((sum, word) => sum + wordWeightOf(word), 0);
