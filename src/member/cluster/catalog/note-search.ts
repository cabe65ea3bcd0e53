import type { SearchHit } from '../../../api/contract.ts';
import { SearchCache } from '../../../notes/search/search-cache.ts';
import { searchNotes, type FoundNote } from '../../../notes/search/search-notes.ts';
import { searchWords, wordRanges } from '../../../notes/search/words.ts';
import type { LaptopClock, Timer } from '../../../system/clock.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import type { NoteList } from './note-list.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';

export interface NoteSearchOptions extends TextSources {
  readonly clock: LaptopClock;
  readonly noteList: Pick<NoteList, 'line'>;
}

/** Enough for 5,000 notes of 10,000 characters. Uses up to 64 MB, or twice as much if no text is in Latin letters. */
const keptCharacters = 64_000_000;
/** The folded texts leave the memory after this time without a search. */
const idleMs = 5 * 60_000;

/** Searches all notes, including the waiting changes of this laptop. */
export class NoteSearch {
  readonly #options: NoteSearchOptions;
  readonly #texts = new SearchCache(keptCharacters);
  /** The running search of each client. */
  readonly #current = new WeakMap<object, object>();
  #idle: Timer | undefined;

  constructor(options: NoteSearchOptions) {
    this.#options = options;
  }

  stop(): void {
    this.#idle?.cancel();
    this.#texts.clear();
  }

  /** Returns null if `client` began another search in the meantime. */
  async find(client: object, query: string, limit: number): Promise<readonly SearchHit[] | null> {
    this.#idle?.cancel();
    this.#idle = this.#options.clock.after(idleMs, () => this.#texts.clear()).unref();
    const notes = localTexts(this.#options);
    this.#texts.retain(notes);
    const words = searchWords(query);
    const steps = searchNotes(notes, words, limit, this.#texts);
    this.#current.set(client, steps);
    const found = await runInSlices(this.#options.clock, steps, sliceMs, {
      until: () => this.#current.get(client) !== steps,
    });
    return found === null ? null : this.#hits(found, words);
  }

  #hits(found: readonly FoundNote[], words: readonly string[]): SearchHit[] {
    return found.flatMap(({ note, match: inText }) => {
      const line = this.#options.noteList.line(note);
      if (line === null) return []; // deleted in the meantime
      const match = inText === null ? null : { ...inText, contextMatches: wordRanges(inText.context, words) };
      return { line, titleMatches: wordRanges(line.title, words), match };
    });
  }
}
