import type { Text } from '@codemirror/state';
import type { NoteId } from '../notes/types.ts';
import { fold } from '../text/fold.ts';
import type { SearchQuery } from './query.ts';
import type { SearchCache } from './search-cache.ts';
import type { TextMatch } from './searched-text.ts';
import { prefilterTerms } from './word-prefilter.ts';

export interface SearchableNote {
  readonly note: NoteId;
  readonly title: string;
  readonly text: Text;
}

export interface NoteMatch extends SearchableNote {
  /** The match in the body, or null if all the words are in the title. */
  readonly match: TextMatch | null;
}

/** Matches within this many characters of the start rank higher. */
const beginningLength = 200;
/** Titles are batched, because yielding costs more than searching one. */
const titlesPerStep = 64;

/**
 * Full-text search. Returns up to `limit` notes that contain all the words and none of the excluded ones. Title matches
 * rank first, then matches near the start of the note, then those further down, and finally those found only in
 * the Markdown source, such as in a URL. Ties keep the order of `notes`.
 *
 * There is no inverted index. A cheap `WordPrefilter` rules out most notes, and only the rest are parsed into a
 * `SearchedText`; both are cached between searches. The search yields frequently to keep the member responsive, and
 * stops as soon as it has enough results.
 */
export function* searchNotes(
  notes: readonly SearchableNote[],
  { words, excludedWords }: Pick<SearchQuery, 'words' | 'excludedWords'>,
  limit: number,
  cache: SearchCache,
): Generator<void, readonly NoteMatch[]> {
  const { sieves, texts } = cache;
  const titled: { readonly note: SearchableNote; readonly rank: number }[] = [];
  const others: { readonly note: SearchableNote; readonly missing: readonly string[] }[] = [];
  for (const note of notes) {
    const title = fold(note.title);
    const missing = words.filter((word) => !title.includes(word));
    if (missing.length === 0) titled.push({ note, rank: titleRank(title, words) });
    else others.push({ note, missing });
    if ((titled.length + others.length) % titlesPerStep === 0) yield;
  }
  const found: NoteMatch[] = [];
  for (const { note } of titled.sort((a, b) => a.rank - b.rank)) {
    if (found.length >= limit) break;
    if (!(yield* showsAny(note, excludedWords, cache))) found.push({ ...note, match: null });
  }

  const first: typeof others = [];
  const later: typeof others = [];
  for (const each of others) {
    if (found.length + first.length >= limit) {
      later.push(each);
      continue;
    }
    const beginning = fold(each.note.text.sliceString(0, beginningLength));
    (each.missing.every((word) => beginning.includes(word)) ? first : later).push(each);
    yield;
  }
  const allParts = prefilterTerms(words);
  const inSource: NoteMatch[] = [];
  for (const [rank, { note, missing }] of [...first, ...later].entries()) {
    if (found.length >= limit) break;
    // The first notes would pass the sieve anyway.
    const sieve = rank < first.length ? null : yield* sieves.get(note.note, note.text);
    yield;
    if (sieve?.mayContain(missing.length === words.length ? allParts : prefilterTerms(missing)) === false) continue;
    if (yield* showsAny(note, excludedWords, cache)) continue;
    const text = yield* texts.get(note.note, note.text);
    const shown = text.find(missing);
    const match = shown ?? (found.length + inSource.length < limit ? yield* text.findInSource(missing) : null);
    if (match !== null) (shown === null ? inSource : found).push({ ...note, match });
  }
  return [...found, ...inSource].slice(0, limit);
}

/** Warms the cache by folding every note. */
export function* prepareSearch(notes: readonly SearchableNote[], { sieves }: SearchCache): Generator<void, []> {
  for (const { note, text } of notes) yield* sieves.get(note, text);
  return [];
}

function* showsAny(
  { note, title, text }: SearchableNote,
  words: readonly string[],
  { sieves, texts }: SearchCache,
): Generator<void, boolean> {
  for (const word of words) {
    yield;
    if (fold(title).includes(word)) return true;
    const mayShow = (yield* sieves.get(note, text)).mayContain(prefilterTerms([word]));
    if (mayShow && (yield* texts.get(note, text)).find([word]) !== null) return true;
  }
  return false;
}

/** An exact title ranks first, then a prefix match, then any other. */
function titleRank(title: string, words: readonly string[]): number {
  const phrase = words.join(' ');
  if (title === phrase && phrase !== '') return 0;
  return title.startsWith(phrase) ? 1 : 2;
}
