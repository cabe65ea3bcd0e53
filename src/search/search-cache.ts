import type { Text } from '@codemirror/state';
import type { NoteId } from '../notes/types.ts';
import { FoldedText } from './folded-text.ts';
import { SearchedText } from './searched-text.ts';
import { WordPrefilter } from './word-prefilter.ts';

/** The fraction of the cache size allowed for parsed texts. The next keystroke usually matches the same notes. */
const parsedShare = 1 / 16;

/**
 * Caches per-note search data, up to a total length in characters. A character takes one byte, or two if its text
 * contains non-Latin characters.
 */
export class SearchCache {
  readonly sieves: KeptResults<WordPrefilter>;
  readonly texts: KeptResults<SearchedText>;

  constructor(maxLength: number) {
    // Every search scans the sieves in the same order, so evicting the oldest would evict exactly those needed next.
    this.sieves = new KeptResults(maxLength, 'keep old', function* (text) {
      return new WordPrefilter((yield* FoldedText.of(text)).folded);
    });
    this.texts = new KeptResults(maxLength * parsedShare, 'keep new', (text) => SearchedText.of(text));
  }

  /** Evicts every note that is not in `notes`. */
  retain(notes: readonly { readonly note: NoteId }[]): void {
    if (this.sieves.isEmpty && this.texts.isEmpty) return;
    const kept = new Set(notes.map(({ note }) => note));
    this.sieves.retain(kept);
    this.texts.retain(kept);
  }

  clear(): void {
    this.retain([]);
  }
}

class KeptResults<Result extends { readonly length: number }> {
  readonly #maxLength: number;
  readonly #whenFull: 'keep old' | 'keep new';
  readonly #make: (text: Text) => Generator<void, Result>;
  readonly #results = new Map<NoteId, { readonly text: Text; readonly result: Result }>();
  #length = 0;

  constructor(maxLength: number, whenFull: 'keep old' | 'keep new', make: (text: Text) => Generator<void, Result>) {
    this.#maxLength = maxLength;
    this.#whenFull = whenFull;
    this.#make = make;
  }

  /** The total length of the kept results. */
  get length(): number {
    return this.#length;
  }

  get isEmpty(): boolean {
    return this.#results.size === 0;
  }

  *get(note: NoteId, text: Text): Generator<void, Result> {
    const known = this.#results.get(note);
    if (known?.text === text) return known.result;
    const result = yield* this.#make(text);
    // Another search may have cached the note while we were yielding.
    this.#delete(note);
    const isFull = (): boolean => this.#length + result.length > this.#maxLength;
    for (const oldest of this.#whenFull === 'keep new' ? this.#results.keys() : []) {
      if (!isFull()) break;
      this.#delete(oldest);
    }
    if (isFull()) return result;
    this.#results.set(note, { text, result });
    this.#length += result.length;
    return result;
  }

  retain(notes: ReadonlySet<NoteId>): void {
    for (const note of this.#results.keys()) if (!notes.has(note)) this.#delete(note);
  }

  #delete(note: NoteId): void {
    this.#length -= this.#results.get(note)?.result.length ?? 0;
    this.#results.delete(note);
  }
}
