/**
 * Two changes to one sentence can combine to say something that nobody wrote. This file recognises the pairs that
 * cannot.
 */
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import { hasWords, tokensOf, wordsOf } from '../../text/tokens.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { splitMarker } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { smallestChanges } from '../words/word-changes.ts';

/** One side's change, as words. */
export interface Rewording {
  readonly removed: string;
  readonly added: string;
  /** Whether the change is after the last word of the base. */
  readonly isAtEnd: boolean;
}

/** Returns true if a side has made this replacement in several lines. */
type IsEverywhere = (change: Rewording, side: Side) => boolean;

const itemSeparator = /^\s*(?:[,，、&和]|and\b)|(?:[,，、&和]|\band)\s*$/;

/**
 * These pairs of changes are harmless:
 *
 *     one side                           the other side
 *     fixes a typo                       anything
 *     ticks a task                       appends a detail, but not another task
 *     adds or removes a list item        does the same
 *     replaces a word in several lines   appends words
 */
export function areHarmless(
  base: string,
  texts: PerSide<string>,
  isEverywhere: IsEverywhere,
  budget: DiffBudget,
): boolean {
  if (texts.includes(base)) return false;
  const changes = mapSides((side) => rewordingsOf(base, texts[side], budget));
  if (changes.every((ofSide) => ofSide.length > 0 && ofSide.every(isItem))) return true;
  return sides.some((side) => {
    const own = changes[side];
    const other = changes[otherSide(side)];
    const hasOtherMarker = splitMarker(texts[side]).marker.join('') !== splitMarker(base).marker.join('');
    if (own.length > 0 && own.every(isCorrection) && !hasOtherMarker) return true;
    const addsDetail = other.length > 0 && other.every((each) => each.removed === '' && each.isAtEnd && !isItem(each));
    return addsDetail && own.every((change) => isCorrection(change) || isEverywhere(change, side));
  });
}

/** Returns one side's word changes, ignoring the line's marker, formatting marks and spaces. */
export function rewordingsOf(base: string, text: string, budget: DiffBudget): Rewording[] {
  const tokens = tokensOf(splitMarker(base).body);
  const wordsEnd = tokens.map(hasWords).lastIndexOf(true) + 1;
  return smallestChanges(tokens, tokensOf(splitMarker(text).body), budget)
    .map(({ from, to, insert }) => ({
      removed: tokens.slice(from, to).join(''),
      added: insert.join(''),
      isAtEnd: to >= wordsEnd,
    }))
    .filter(({ removed, added }) => hasWords(removed + added));
}

/** Whether a change adds or removes an item in an inline list, such as `, Wen` in `Present: Ines, Omar, Wen`. */
function isItem({ removed, added }: Rewording): boolean {
  return (removed === '' || added === '') && itemSeparator.test(removed + added);
}

/**
 * Returns true for “teh” and “the”, or “libary” and “library”, but not where one letter makes a different word, as in
 * “now” and “not”, “hire” and “fire”, “Meier” and “Meyer”, or “Eric” and “Erica”.
 */
function isCorrection({ removed, added }: Rewording): boolean {
  const [before, ...moreBefore] = wordsOf(removed);
  const [after, ...moreAfter] = wordsOf(added);
  if (before === undefined || after === undefined || moreBefore.length + moreAfter.length > 0) return false;
  if (!/^\p{LC}+$/u.test(before + after)) return false;
  const a = before.toLowerCase();
  const b = after.toLowerCase();
  const { start, end } = commonTextEnds(a, b);
  const lost = a.slice(start, a.length - end);
  const gained = b.slice(start, b.length - end);
  if (a === b || (lost.length === 2 && gained === `${lost.charAt(1)}${lost.charAt(0)}`)) return true;
  if (lost.length > 1 || gained.length > 1 || start === 0) return false;
  const mayBeName = before !== a;
  const longer = Math.max(a.length, b.length);
  return lost === '' || gained === '' ? longer >= 4 && !(mayBeName && end === 0) : longer >= 6 && !mayBeName;
}
