/**
 * A connection can break in the middle of a word. Then one side has the beginning, and the typist's side has the whole word.
 * If the beginning counted as a change of its own, the word would be repeated. So the beginning becomes part of the base.
 * Callers need a proof that the other side got keystrokes of the typist: similar text alone is none.
 */
import { hasWords, tokensOf } from '../../text/tokens.ts';
import type { Effort } from './effort.ts';
import { applied, smallestChanges, type WordChange } from './word-changes.ts';

/** A shorter beginning, such as the “a” of “apples”, can be a word of another person by chance. */
const shortestTellingText = 4;

/** Returns true if `other` has each change from `base` to `typed`, possibly with further words behind it. */
export function hasAllChanges(base: string, typed: string, other: string, effort: Effort): boolean {
  const [own, others] = [changesOf(base, typed, effort), changesOf(base, other, effort)];
  const contains = (whole: WordChange, { insert }: WordChange): boolean =>
    insert.every((token, i) => token === whole.insert[i]) &&
    (whole.insert.length === insert.length || insert.join('').length >= shortestTellingText);
  return own.every((change) => others.some((each) => isAtSamePlace(each, change) && contains(each, change)));
}

/**
 * Like `hasAllChanges`, but also within a larger change: `tea` → `coffee and milk` has the words of `tea` → `tea and milk`. That can be
 * chance, so the caller must know that the other side has seen these words.
 */
export function hasWordsInPlace(base: string, typed: string, other: string, effort: Effort): boolean {
  const [own, others] = [changesOf(base, typed, effort), changesOf(base, other, effort)];
  // A comparison can put the space of an inserted word on either side of it.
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

/** For `Bring tea`, `Bring tea and milk` and `Bring green tea and mi`, returns `Bring tea and mi`. */
export function withTypedBeginnings(base: string, typed: string, other: string, effort: Effort): string {
  const own = changesOf(base, typed, effort);
  const beginnings = changesOf(base, other, effort).filter((change) => {
    const start = change.insert.join('');
    return hasWords(start) && own.some((each) => isAtSamePlace(each, change) && each.insert.join('').startsWith(start));
  });
  return applied(tokensOf(base), beginnings);
}

function changesOf(base: string, text: string, effort: Effort): WordChange[] {
  return smallestChanges(tokensOf(base), tokensOf(text), effort);
}

function isAtSamePlace(a: WordChange, b: WordChange): boolean {
  return a.from === b.from && a.to === b.to;
}
