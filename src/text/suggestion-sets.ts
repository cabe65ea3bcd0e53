/** Which suggestions can, or must, be decided together. */
import { keepsContinuedWords } from './continued-words.ts';
import { groupHalves } from './suggestion-halves.ts';
import { differingWords, disjointSuggestions, type Suggestion } from './suggestions.ts';
import { wordsOf } from './tokens.ts';

/** Maps each of a note's suggestions to those that are decided with it, including itself. */
export function linkedSuggestions<Each extends Omit<Suggestion, 'changes'>>(
  all: readonly Each[],
): ReadonlyMap<Each, readonly Each[]> {
  return groupHalves(all, (suggestion) => {
    const { from, to, insert } = differingWords(suggestion);
    const author = suggestion.thread.comments[0]?.signature?.name ?? '';
    return { author, removed: suggestion.before.slice(from, to), added: insert };
  });
}

/** Adds the other halves of any moves and footnotes. `chosen` must be among `all`, whose order is kept. */
export function withOtherHalves(chosen: readonly Suggestion[], all: readonly Suggestion[]): Suggestion[] {
  const linked = linkedSuggestions(all);
  const wanted = new Set(chosen.flatMap((suggestion) => linked.get(suggestion) ?? []));
  return all.filter((suggestion) => wanted.has(suggestion));
}

/**
 * Returns the suggestions that can all be accepted together. The insertions come last, because they fit beside the words
 * that the others leave. Half of a move or footnote is left out if its other half is.
 *
 * @param candidates limits the choice to some of the suggestions
 */
export function compatibleSuggestions(
  suggestions: readonly Suggestion[],
  candidates: ReadonlySet<Suggestion> = new Set(suggestions),
): Suggestion[] {
  const linked = linkedSuggestions(suggestions);
  const amongWhole = (some: readonly Suggestion[]): Suggestion[] => {
    const included = new Set(some);
    const whole = new Set(
      [...new Set(linked.values())].filter((group) => group.every((each) => included.has(each))).flat(),
    );
    return some.filter((each) => whole.has(each));
  };
  const current = amongWhole(suggestions.filter((each) => each.changes.length > 0 && candidates.has(each)));
  const replacements = disjointSuggestions(current.filter((each) => !isInsertion(each)));
  const insertions = new Map<string, Suggestion>();
  for (const each of current.filter(isInsertion)) {
    if (replacements.some((replacement) => displaces(replacement, each))) continue;
    const key = `${each.changes[0]?.from} ${each.changes[0]?.insert}`;
    if (!insertions.has(key)) insertions.set(key, each);
  }
  return amongWhole([...replacements, ...insertions.values()]);
}

const isInsertion = ({ changes }: Suggestion): boolean => changes.some(({ insertion }) => insertion !== null);

/** Whether a replacement removes the words that an insertion continues. Swapping one word for another keeps the sentence. */
function displaces(replacement: Suggestion, { changes }: Suggestion): boolean {
  return changes.some(({ insertion, passage }) => {
    const overlaps = replacement.changes.some(({ from, to }) => from < passage.to && passage.from < to);
    if (insertion === null || !overlaps) return false;
    const { from, to, insert } = differingWords(replacement);
    const removed = replacement.before.slice(from, to);
    if (wordsOf(removed).length === 1 && wordsOf(insert).length === 1) return false;
    const { quoted } = insertion;
    const present = quoted.includes(removed) ? quoted.replace(removed, () => insert) : '';
    return !keepsContinuedWords(insertion, present);
  });
}
