/**
 * Finds near-duplicate sentences and sections that occur more often in the merged text than on either side. Looks only
 * at the three texts.
 */
import type { Text } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, type PerSide } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import { areNearlyEqual, wordingOf, type Wording } from './nearly-equal.ts';
import { paragraphsIn, sectionsOf, sentencesIn, type NoteStatement } from './statements.ts';

/** The statements of side 0, of side 1, and of the merged text. */
type Readings = readonly (readonly NoteStatement[])[];

/** The cost of reading one character, in comparisons. */
const costPerCharacter = 20;
/** A statement is compared only with the first few that have one of its rarest words. */
const rareWords = 4;
const maxCandidates = 16;

/** Returns each repetition as the positions of the two sides' copies in `merged`. Sections come first. */
export function repetitionsIn(merged: Text, sides: PerSide<Text>): PerSide<TextRange>[] {
  const partsOf = (readings: Readings, split: (whole: NoteStatement) => NoteStatement[]): Readings =>
    differing(readings.map((list) => list.flatMap(split)));
  const sections = differing([...sides, merged].map(sectionsOf));
  const sentences = partsOf(partsOf(sections, paragraphsIn), sentencesIn);
  return [withSimilarHeadings(sections), sentences].flatMap((readings) => joinNeighbours(twinsIn(readings), merged));
}

export function overlap(a: TextRange, b: TextRange): boolean {
  return a.from < b.to && b.from < a.to;
}

/** Drops the parts that occur equally often in all the texts. */
export function differing<Part extends { readonly text: string }>(readings: readonly (readonly Part[])[]): Part[][] {
  const counts = new Map<string, number[]>();
  for (const [i, list] of readings.entries())
    for (const { text } of list) {
      const count = counts.get(text) ?? readings.map(() => 0);
      count[i] = (count[i] ?? 0) + 1;
      counts.set(text, count);
    }
  return readings.map((list) => list.filter(({ text }) => counts.get(text)?.some((count, _, all) => count !== all[0])));
}

/**
 * Drops sections whose heading shares no word with another heading, so that most merges never compare sections word by
 * word.
 */
function withSimilarHeadings(sections: Readings): Readings {
  const wordsOf = ({ context }: NoteStatement): string[] => [...new Set(WordBag.of(context).words)];
  const byWord = Map.groupBy(sections.at(-1)?.flatMap(wordsOf) ?? [], String);
  const isShared = (word: string): boolean => (byWord.get(word)?.length ?? 0) > 1;
  const mayRepeat = sections.at(-1)?.some((each) => each.context !== '' && wordsOf(each).every(isShared)) === true;
  return mayRepeat ? sections.map((list) => list.filter((each) => wordsOf(each).some(isShared))) : [];
}

function twinsIn([first = [], second = [], merged = []]: Readings): PerSide<TextRange>[] {
  const budget = new DiffBudget();
  const length = [...first, ...second, ...merged].reduce((sum, { text }) => sum + text.length, 0);
  if (merged.length < 2 || !budget.spend(costPerCharacter * length)) return [];
  const written = [new WordingIndex(first, budget), new WordingIndex(second, budget)] as const;
  const result = new WordingIndex(merged, budget);
  const paired = new Set<Wording>();
  return result.wordings.flatMap((one): PerSide<TextRange>[] => {
    const [other, ...more] = result.like(one);
    if (other === undefined || paired.has(one) || paired.has(other)) return [];
    // If a side already has the statement twice, its author intended that or has at least seen it.
    const counts = mapSides((side) => new Set([one, other].flatMap((each) => written[side].like(each))).size);
    if (counts.some((count) => count === 0 || count >= 2 + more.length) || budget.remaining === 0) return [];
    const fit = (a: Wording, b: Wording): number => Number(written[0].has(a)) + Number(written[1].has(b));
    if (written.some((side) => one.text !== other.text && side.has(one) && side.has(other))) return [];
    paired.add(one).add(other);
    return [fit(one, other) >= fit(other, one) ? [one, other] : [other, one]];
  });
}

/** Repeated sentences that follow each other in both copies are one repetition. */
function joinNeighbours(pairs: readonly PerSide<TextRange>[], merged: Text): PerSide<TextRange>[] {
  const follows = (a: TextRange, b: TextRange): boolean =>
    a.to <= b.from && /^[\s>]*$/.test(merged.sliceString(a.to, b.from));
  const joined: PerSide<TextRange>[] = [];
  for (const pair of pairs) {
    const last = joined.at(-1);
    const next =
      last && [pair, [pair[1], pair[0]] as const].find(([a, b]) => follows(last[0], a) && follows(last[1], b));
    if (last === undefined || next === undefined) joined.push(pair);
    else joined[joined.length - 1] = mapSides((side) => ({ from: last[side].from, to: next[side].to }));
  }
  return joined;
}

class WordingIndex {
  readonly wordings: readonly Wording[];
  readonly #texts: ReadonlySet<string>;
  readonly #byWord = new Map<string, Wording[]>();
  readonly #budget: DiffBudget;

  constructor(statements: readonly NoteStatement[], budget: DiffBudget) {
    this.wordings = statements.map(wordingOf);
    this.#texts = new Set(statements.map(({ text }) => text));
    this.#budget = budget;
    for (const wording of this.wordings)
      for (const word of new Set(wording.bag.words))
        if (this.#byWord.get(word)?.push(wording) === undefined) this.#byWord.set(word, [wording]);
  }

  has({ text }: NoteStatement): boolean {
    return this.#texts.has(text);
  }

  /** Returns the other wordings that are nearly equal. */
  like(wording: Wording): Wording[] {
    const candidates = [...new Set(wording.bag.words)]
      .map((word) => this.#byWord.get(word) ?? [])
      .filter((list) => list.some((each) => each !== wording))
      .sort((a, b) => a.length - b.length)
      .slice(0, rareWords)
      .flatMap((list) => list.slice(0, maxCandidates));
    return [...new Set(candidates)].filter(
      (each) => each !== wording && this.#budget.spend(each.text.length) && areNearlyEqual(wording, each),
    );
  }
}
