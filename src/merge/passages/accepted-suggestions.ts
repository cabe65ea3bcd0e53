import { threadsOf } from '../../text/comment-threads.ts';
import { criticMarksIn, withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import {
  acceptVerbatim,
  differingWords,
  mayHaveSuggestions,
  suggestionsAmong,
  type Suggestion,
} from '../../text/suggestions.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { hasWordsInPlace } from '../words/later-base.ts';
import type { PerSide } from '../words/sides.ts';

/** The maximum number of threads to examine, because each suggestion rescans the whole passage. */
const maxThreads = 200;

/**
 * Applies the suggestions that both sides accepted to the base. Otherwise their words would be duplicated if both sides
 * kept typing:
 *
 *     base      at nine, with the suggestion “nine sharp”
 *     side 0    at nine sharp today
 *     side 1    at nine o'clock sharp
 */
export function applySharedAcceptances(base: string, texts: PerSide<string>, budget: DiffBudget): string {
  if (!mayHaveSuggestions(base)) return base;
  const [old = '', ...changed] = [base, ...texts].map(withoutCriticMarks);
  const isAccepted = (suggestion: Suggestion): boolean => {
    const words = differingWords(suggestion).insert.trim();
    const isDecided = texts.every((text) => !text.includes(suggestion.thread.comments[0]?.source ?? ''));
    if (!isDecided || words === '' || !budget.spend(base.length)) return false;
    const accepted = withoutCriticMarks(accepting([suggestion], base));
    return changed.every((text) => hasWordsInPlace(old, accepted, text, budget));
  };
  const threads = threadsOf(criticMarksIn(base)).threads.slice(0, maxThreads);
  return accepting(suggestionsAmong(threads, base).filter(isAccepted), base);
}

function accepting(suggestions: readonly Suggestion[], base: string): string {
  const splices = acceptVerbatim(suggestions, base);
  return splices.reduceRight((text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to), base);
}
