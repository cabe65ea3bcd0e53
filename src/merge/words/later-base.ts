/**
 * A connection can drop mid-word, leaving one side with a prefix and the typist's side with the whole word. Treating
 * the prefix as a separate change would duplicate it, so it becomes part of the base. Callers need proof that the other
 * side received the typist's keystrokes; similar text isn't enough.
 */
import { hasWords, tokensOf } from '../../text/tokens.ts';
import type { DiffBudget } from './diff-budget.ts';
import { applyWordChanges, smallestChanges, type WordChange } from './word-changes.ts';

/**
 * The shortest prefix that counts as evidence. A shorter one, such as the “a” of “apples”, could be someone else's
 * word.
 */
const shortestTellingText = 4;

/** Returns true if `other` has each change from `base` to `typed`, possibly with further words after it. */
export function hasAllChanges(base: string, typed: string, other: string, budget: DiffBudget): boolean {
  const own = changesOf(base, typed, budget);
  const others = changesOf(base, other, budget);
  const contains = (whole: WordChange, { insert }: WordChange): boolean =>
    insert.every((token, i) => token === whole.insert[i]) &&
    (whole.insert.length === insert.length || insert.join('').length >= shortestTellingText);
  return own.every((change) => others.some((each) => isAtSamePlace(each, change) && contains(each, change)));
}

/**
 * Like `hasAllChanges`, but also within a larger change: `tea` → `coffee and milk` has the words of `tea` → `tea and milk`. That can be
 * chance, so the caller must know that the other side has seen these words.
 */
export function hasWordsInPlace(base: string, typed: string, other: string, budget: DiffBudget): boolean {
  const own = changesOf(base, typed, budget);
  const others = changesOf(base, other, budget);
  // The diff may attach an inserted word's space to either end.
  const isAround = (whole: WordChange, { from, to }: WordChange): boolean =>
    whole.from <= from + 1 && to - 1 <= whole.to;
  return own.every((change) =>
    others.some((each) => isAround(each, change) && wordsOf(each).includes(wordsOf(change))),
  );
}

/** Puts a space around each token, so that `not` is not found in `note`. */
function wordsOf({ insert }: WordChange): string {
  return ` ${insert.filter((token) => token.trim() !== '').join(' ')} `;
}

/**
 * Adds to `base` the partly typed insertions that `other` received from the typist. For `Bring tea`, `Bring tea and
 * milk` and `Bring green tea and mi`, returns `Bring tea and mi`.
 */
export function withPartialInsertions(base: string, typed: string, other: string, budget: DiffBudget): string {
  const own = changesOf(base, typed, budget);
  const beginnings = changesOf(base, other, budget).filter((change) => {
    const start = change.insert.join('');
    return hasWords(start) && own.some((each) => isAtSamePlace(each, change) && each.insert.join('').startsWith(start));
  });
  return applyWordChanges(tokensOf(base), beginnings);
}

function changesOf(base: string, text: string, budget: DiffBudget): WordChange[] {
  return smallestChanges(tokensOf(base), tokensOf(text), budget);
}

function isAtSamePlace(a: WordChange, b: WordChange): boolean {
  return a.from === b.from && a.to === b.to;
}
