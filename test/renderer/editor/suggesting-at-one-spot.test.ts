/** A reviewer types one phrase, while the author edits, accepts and rejects in the same words. */
import { ChangeSet, Text } from '@codemirror/state';
import { beforeUnfinishedWord } from '../../../renderer/editor/suggesting/open-run.ts';
import { expect, it } from 'vitest';
import { acceptAll, decideSuggestionByKey } from '../../../renderer/editor/comments/decisions.ts';
import { threadsIn } from '../../../renderer/editor/comments/threads.ts';
import { setSuggesting } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { seeds } from '../../support/seeded-random.ts';
import { LiveReview, useVirtualTime, wordingsIn, type Writer } from './support/live-review.ts';
import { sampleSize } from '../../support/thorough.ts';

useVirtualTime();

const sentence = 'We carry the lamps across that field by night.';
const notes = [sentence, `Route\n\n${sentence}\n\nRest.`, `- Eat\n- ${sentence}\n- Rest`, `${sentence}\n# Monday`];
/** Each person's words have their own initials, so even a fragment shows who typed it. */
const miasWords = ['jade', 'kelp', 'quince', 'umbra', 'velvet', 'yarrow', 'zinc'];
const anasWords = ['dune', 'gorse', 'heath', 'inlet', 'moss', 'oak', 'pine', 'slate', 'dale', 'glen', 'holly', 'ivy'];
const tickMs = 100;

const wordsIn = (text: string): string[] => text.match(/\p{L}+/gu) ?? [];

/** A person's actions. Each yields the time until the next. */
type Script = Generator<number, void>;

class Story {
  readonly log: string[] = [];
  readonly miasPhrase: string[];
  readonly anasPhrases: string[][] = [];
  /** The words that Ana has knowingly removed, from the text or with a suggestion. */
  readonly removed = new Set<string>();
  /** The words that she has accepted. A pause can end a suggestion in the middle of one. */
  readonly accepted = new Set<string>();
  /** The rest of the word at Mia's cursor. Until she types a space, her letters are joined to it. */
  nextLetters = '';
  /** The words that Mia has typed over. */
  readonly replaced = new Set<string>();
  readonly #review: LiveReview;
  readonly #random: Random;
  readonly #unused = [...anasWords];
  /** The index of the word around which both work. */
  readonly #spot: number;

  constructor(review: LiveReview, random: Random) {
    this.#review = review;
    this.#random = random;
    this.#spot = 1 + random.below(wordsIn(sentence).length);
    this.miasPhrase = this.#draw([...miasWords], 4);
  }

  *mia(): Script {
    yield 1_000;
    const keys = this.#place(this.#review.mia, this.miasPhrase.join(' '), [
      'over',
      'over',
      'after',
      'before',
      'end',
      'item',
    ]);
    yield this.#random.pick([0, 0, 300, 1_200]);
    const { state } = this.#review.mia.keys;
    for (const word of wordsIn(state.sliceDoc(state.selection.main.from, state.selection.main.to)))
      this.replaced.add(word);
    this.nextLetters = /^\p{L}*/u.exec(state.sliceDoc(state.selection.main.to))![0];
    const withTypos = keys.replace(/(?<=\p{L})(?=\p{L})/gu, () => (this.#random.chance(0.04) ? 'x⌫' : ''));
    yield* this.#type(this.#review.mia, withTypos, this.#random.pick([100, 200]), 0.1);
  }

  *ana(): Script {
    for (let turns = 1 + this.#random.below(4); turns > 0; turns -= 1) {
      yield tickMs * this.#random.below(30);
      const threads = threadsIn(this.#review.ana.keys.state);
      if (threads.length > 0 && this.#random.chance(0.6)) this.#decide(this.#random.pick(threads).key);
      else yield* this.#edit();
    }
  }

  #decide(key: string): void {
    const { ana } = this.#review;
    const decision = this.#random.pick(['accepted', 'accepted', 'rejected'] as const);
    const shown = this.#suggestedWords().filter((word) => !wordsIn(ana.text).includes(word));
    if (!decideSuggestionByKey(ana.keys.view, key, decision)) return;
    for (const word of shown) (decision === 'accepted' ? this.accepted : this.removed).add(word);
    this.log.push(`Ana has ${decision}: ${JSON.stringify(ana.text)}`);
  }

  *#edit(): Script {
    const { ana } = this.#review;
    const phrase = this.#draw(this.#unused, 3);
    const keys = this.#place(ana, phrase.join(' '), ['over', 'over', 'after', 'before', 'end', 'delete', 'line']);
    const inText = wordsIn(ana.text);
    const onCards = this.#suggestedWords();
    ana.type(keys.slice(0, 1));
    const stillOnCards = onCards.filter((word) => this.#suggestedWords().includes(word) && !inText.includes(word));
    const remaining = [...wordsIn(ana.text), ...stillOnCards];
    for (const word of [...inText, ...onCards]) if (!remaining.includes(word)) this.removed.add(word);
    if (keys !== '⌫') this.anasPhrases.push(phrase);
    yield* this.#type(ana, keys.slice(1), this.#random.pick([0, 100, 300]), 0.04);
  }

  #suggestedWords(): string[] {
    return wordingsIn(this.#review.ana.keys.state.doc.toString()).flatMap(([, after]) => wordsIn(after!));
  }

  /** Moves the cursor near the spot, and returns the keys that enter `phrase` there. */
  #place(writer: Writer, phrase: string, ways: readonly string[]): string {
    const { text } = writer;
    const words = [...text.matchAll(/\p{L}+/gu)].map(({ 0: word, index }) => ({
      from: index,
      to: index + word.length,
    }));
    const wordAt = (index: number) => words[Math.max(0, Math.min(words.length - 1, index))] ?? { from: 0, to: 0 };
    const index = this.#spot - 1 + this.#random.below(3);
    const { from, to } = wordAt(index);
    const last = wordAt(index + this.#random.below(2));
    const end = `${text}\n`.indexOf('\n', to);
    const way = this.#random.pick(ways);
    const [anchor, head, keys] = {
      over: [from, last.to > end ? to : last.to, phrase],
      delete: [from, last.to > end ? to : last.to, from < to ? '⌫' : phrase],
      line: [text.lastIndexOf('\n', from) + 1, Math.min(text.length, end + 1), from < to ? '⌫' : phrase],
      after: [to, to, ` ${phrase}`],
      before: [from, from, `${phrase} `],
      end: [end, end, ` ${phrase}.`],
      item: [end, end, `⏎${phrase}`],
    }[way] as [number, number, string];
    writer.select(anchor, head);
    this.log.push(
      `${JSON.stringify(keys)} at ${JSON.stringify(`${text.slice(0, anchor)}‹${text.slice(anchor, head)}›${text.slice(head)}`)}`,
    );
    return keys;
  }

  *#type(writer: Writer, keys: string, keyMs: number, pauseChance: number): Script {
    for (const key of keys) {
      writer.type(key);
      yield this.#random.chance(pauseChance) ? 2_000 : keyMs;
    }
  }

  #draw(words: string[], most: number): string[] {
    const count = 1 + this.#random.below(most);
    return Array.from({ length: count }, () => words.splice(this.#random.below(words.length), 1)[0]!);
  }
}

/** Runs the scripts side by side. Mia's messages only travel every `lagTicks`. */
async function play(
  review: LiveReview,
  scripts: readonly Script[],
  lagTicks: number,
  onTick: () => void,
): Promise<void> {
  const dueMs = new Map(scripts.map((script) => [script, 0]));
  for (let tick = 0; dueMs.size > 0; tick += 1) {
    for (const script of scripts)
      while ((dueMs.get(script) ?? Infinity) <= tick * tickMs) {
        const step = script.next();
        if (step.done === true) dueMs.delete(script);
        else dueMs.set(script, tick * tickMs + step.value);
      }
    review.mia.isConnected = tick % lagTicks === 0;
    await review.wait(tickMs);
    onTick();
  }
  review.mia.isConnected = true;
  await review.wait(5_000);
}

const runs = seeds(sampleSize(100));

it.each(runs)('no word is invented, cut, repeated or lost (seed %i)', async (seed) => {
  const random = new Random(seed);
  const note = random.pick(notes);
  const review = await LiveReview.of(note);
  const { mia, ana } = review;
  const story = new Story(review, random);
  const { miasPhrase, anasPhrases, removed, accepted, log } = story;
  const suggested = new Set<string>();
  let lastText = note;
  let mostCards = 0;
  await play(review, [story.mia(), story.ana()], random.pick([1, 1, 4, 12]), () => {
    for (const [before, after] of review.wordings)
      for (const word of wordsIn(after!)) if (!wordsIn(before!).includes(word)) suggested.add(word);
    mostCards = Math.max(mostCards, review.wordings.length);
    const text = review.note.text.toString();
    if (text !== lastText)
      log.push(`  ${JSON.stringify(text.replace(/Mia · \S+ · /g, ''))} | ${JSON.stringify(mia.text)}`);
    lastText = text;
  });
  setSuggesting(mia.keys, false);
  await review.wait(0);
  const stored = review.note.text.toString();
  expect([mia.keys.state.doc.toString(), ana.keys.state.doc.toString()]).toEqual([stored, stored]);

  acceptAll(ana.keys.view);
  const result = wordsIn(ana.text);
  const onCards = wordingsIn(ana.keys.state.doc.toString()).flatMap(([, after]) => wordsIn(after!));
  const written = [...wordsIn(note), ...anasPhrases.flat()];
  const known = new Set([...written, ...miasPhrase]);
  const unfinished = new RegExp(`x?(?:${story.nextLetters})?$`);
  const isFragment = (word: string): boolean => miasPhrase.some((own) => own.startsWith(word.replace(unfinished, '')));
  /** Ana may accept letters that Mia has not yet separated from the next word. */
  const isInFragment = (word: string): boolean =>
    [...accepted].some((each) => each !== word && each.endsWith(word) && (result.includes(each) || removed.has(each)));
  const hers = result.filter((word) => miasPhrase.includes(word));
  const faults = {
    suggestedByNobody: [...suggested].filter((word) => !isFragment(word)),
    // An accepted fragment remains if Ana then rejects its completion, or changes the words around it.
    invented: result.filter(
      (word) => !known.has(word) && !(accepted.has(word) && (removed.size > 0 || onCards.length > 0)),
    ),
    divided: mostCards > 1 ? miasPhrase : [],
    repeated: result.filter((word, i) => result.indexOf(word) !== i),
    lost: miasPhrase.filter((word) => !result.includes(word) && !onCards.includes(word) && !removed.has(word)),
    // Unless Ana has accepted a part, Mia's phrase applies whole or not at all.
    cut: accepted.size > 0 || hers.length === 0 || result.join(' ').includes(miasPhrase.join(' ')) ? [] : hers,
    reordered: hers.filter((word, i) => miasPhrase.indexOf(word) < miasPhrase.indexOf(hers[i - 1]!)),
    deleted: written.filter(
      (word) => !result.includes(word) && !removed.has(word) && !story.replaced.has(word) && !isInFragment(word),
    ),
  };
  const found = Object.entries(faults).filter(([, words]) => words.length > 0);
  expect(found, [...log, JSON.stringify(stored), JSON.stringify(ana.text)].join('\n')).toEqual([]);
});

it.each([
  ['has rested', 5_000, 0, ['by the old mill ']],
  ['rests while the word is withheld', 0, 5_000, ['by the old mill ']],
  ['is fresh', 0, 0, ['by the old mill ']],
  ['has rested, and she pauses in a word', 5_000, 0, ['by the o', 'ld mill ']],
])(
  'a suggestion stays out of a half-typed word if Mia’s cursor %s',
  async (_name, beforeMs, afterMs, [first, rest]) => {
    const review = await LiveReview.of('We meet at noon.');
    const { mia, ana } = review;
    mia.clickAfter('meet ');
    ana.clickAfter('meet ');
    await review.wait(beforeMs);
    for (const key of 'tomo') {
      ana.type(key);
      await review.wait(tickMs);
    }
    await review.wait(afterMs);
    mia.type(first!);
    await review.wait(2_000);
    ana.type('rrow ');
    await review.wait(tickMs);
    mia.type(rest ?? '').select(0);
    await review.wait(5_000);
    acceptAll(ana.keys.view);
    expect(ana.text).toMatch(/^We meet (by the old mill tomorrow|tomorrow by the old mill) at noon\.$/);
  },
);

it('a suggester’s cursor stays behind a heading’s mark that arrives with a half-typed word', () => {
  expect(beforeUnfinishedWord(0, ChangeSet.of({ from: 0, insert: '# Big' }, 5), Text.of(['Lunch']))).toBe(2);
});

it.each([
  ['We meet', 'ing', 'We meeting‸ at noon.'],
  ['We meet at noon.', ' Come.', 'We meet at noon. Come.‸'],
  ['We meet ', 'to', 'We meet ‸toat noon.'],
])('a suggester’s resting cursor after %j splits no word when %j is typed there', async (words, keys, wanted) => {
  const review = await LiveReview.of('We meet at noon.');
  const { mia, ana } = review;
  mia.clickAfter(words);
  await review.wait(5_000);
  ana.clickAfter(words).type(keys);
  await review.wait(tickMs);
  const { head } = mia.keys.state.selection.main;
  expect(`${mia.text.slice(0, head)}‸${mia.text.slice(head)}`).toBe(wanted);
});
