import { decodeTrie, mapDictionaryInformationToWeightMap, type ITrie } from 'cspell-trie-lib';

/** Words of notes that the lists lack. */
const furtherWords = new Set(['raftpad', 'ok', 'todo', 'todos', 'wifi']);

const maxSuggestions = 5;
/** The search runs in the thread of the window, when a menu opens. It usually takes less than 100 ms. */
const maxSearchMs = 1_000;

/** Common slips cost less than the 100 of any other edit, so their corrections come first. */
const weightMap = mapDictionaryInformationToWeightMap({
  locale: 'en-US',
  alphabet: 'a-zA-Z',
  suggestionEditCosts: [
    { map: 'aeiou', replace: 90, swap: 75, insDel: 90 },
    { map: Array.from('bcdefglmnoprst', (letter) => `${letter}(${letter}${letter})`).join('|'), replace: 50 },
    { map: "'", insDel: 40 },
  ],
});

/** Knows a word if one of its lists has it. */
export class Dictionary {
  readonly #lists: readonly ITrie[];

  /** `lists`: tries in the binary format of CSpell. */
  constructor(lists: readonly Uint8Array<ArrayBuffer>[]) {
    this.#lists = lists.map((list) => decodeTrie(list));
  }

  /** Any word may begin with a capital, but a name must: `The` is right, and `london` is wrong. */
  knows(word: string): boolean {
    const forms = [word, word.toLowerCase()].map(withPlainApostrophes);
    return forms.some((form) => furtherWords.has(form) || this.#lists.some((list) => list.hasWord(form, true)));
  }

  /** Returns the best corrections first, with the capital and the apostrophe of `word`. */
  suggestionsFor(word: string): string[] {
    const options = { numSuggestions: maxSuggestions, changeLimit: 3, ignoreCase: false, weightMap };
    const found = this.#lists.flatMap((list) =>
      list.suggestWithCost(withPlainApostrophes(word), { ...options, timeout: maxSearchMs / this.#lists.length }),
    );
    const hasCapital = /^\p{Lu}/u.test(word);
    const corrections = found
      .filter((each) => !/\d/.test(each.word))
      .sort((a, b) => a.cost - b.cost)
      .map((each) => (hasCapital ? each.word.replace(/^./, (letter) => letter.toUpperCase()) : each.word))
      .map((each) => (word.includes('’') ? each.replaceAll("'", '’') : each));
    return [...new Set(corrections)].slice(0, maxSuggestions);
  }
}

const withPlainApostrophes = (word: string): string => word.normalize().replaceAll('’', "'");
