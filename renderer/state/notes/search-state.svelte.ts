import fuzzysort from 'fuzzysort';
import type { MatchRange, NoteLine, SearchHit } from '../../../src/api/contract.ts';
import { failureCode } from '../../client/failure.ts';
import type { NoteListState } from './note-list-state.svelte.ts';
import type { FailureCode, Member } from '../../client/rpc.ts';

/** A query's results. They aren't updated as notes change, so the list doesn't jump. */
interface SearchAnswer {
  readonly query: string;
  readonly hits: readonly SearchHit[];
  /** Why full-text search failed, in which case only titles were searched. */
  readonly failure: FailureCode | null;
}

const recentNotes = 6;
/** Options for fuzzy title matching. */
const similarTitles = { limit: 3, threshold: 0.3 };
/** A two-character query would fuzzy-match almost every title. */
const shortestSimilar = 3;
/** Operators disable fuzzy matching, which could return a note that the query excludes. */
const mayHaveOperator = /(?:^|\s)(?:-|(?:tag|is|by|after|before)[:：])/i;

/** The state of the search palette, which lists notes and commands. */
export class SearchState {
  readonly #member: Member;
  readonly #notes: Pick<NoteListState, 'notes' | 'selected'>;
  readonly #projector: { readonly isOn: boolean };
  #isOpen = $state(false);
  #isBeside = $state(false);
  #answer = $state.raw<SearchAnswer>({ query: '', hits: [], failure: null });
  #latest: Promise<void> = Promise.resolve();
  #query = '';

  constructor(member: Member, notes: Pick<NoteListState, 'notes' | 'selected'>, projector = { isOn: false }) {
    this.#projector = projector;
    this.#member = member;
    this.#notes = notes;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get answer(): SearchAnswer {
    return this.#answer;
  }

  /** Whether the chosen note will open beside the focused one, which is then left out of the results. */
  get isBeside(): boolean {
    return this.#isBeside;
  }

  open({ isBeside = false } = {}): void {
    if (this.#isOpen) return;
    this.#isBeside = isBeside;
    this.find('');
    this.#isOpen = true;
  }

  close(): void {
    this.#isOpen = false;
  }

  find(query: string): void {
    this.#query = query;
    this.#latest = this.#find(query);
  }

  /** Removes a note from the results. */
  forget(note: string): void {
    this.#answer = { ...this.#answer, hits: this.#answer.hits.filter(({ line }) => line.note !== note) };
  }

  /** Resolves once `answer` reflects the latest query. */
  async settled(): Promise<void> {
    let latest;
    do await (latest = this.#latest);
    while (latest !== this.#latest);
  }

  async #find(query: string): Promise<void> {
    if (this.#projector.isOn) {
      this.#answer = { query, hits: [], failure: null };
      return;
    }
    // Send even an empty query, which the member uses to warm up.
    const searching = this.#member.call('search', { text: query, operators: true });
    if (query.trim() === '') {
      const recent = (this.#notes.notes ?? []).filter((line) => this.#isChoice(line)).slice(0, recentNotes);
      this.#answer = { query, hits: recent.map((line) => titleHit(line, [])), failure: null };
      await searching.catch(() => undefined);
      return;
    }
    try {
      const { hits } = await searching;
      if (query === this.#query && hits !== null) this.#take({ query, hits, failure: null });
    } catch (error) {
      if (query === this.#query) this.#take({ query, hits: [], failure: failureCode(error) });
    }
  }

  #take(answer: SearchAnswer): void {
    const others = (this.#notes.notes ?? []).filter(({ note }) => !answer.hits.some(({ line }) => line.note === note));
    const isExact = answer.query.trim().length < shortestSimilar || mayHaveOperator.test(answer.query);
    const similar = isExact ? [] : fuzzysort.go(answer.query, others, { key: ({ title }) => title, ...similarTitles });
    const hits = similar.map(({ obj, indexes }) =>
      titleHit(
        obj,
        indexes.map((index) => [index, index + 1] as const),
      ),
    );
    this.#answer = { ...answer, hits: [...answer.hits, ...hits].filter(({ line }) => this.#isChoice(line)) };
  }

  #isChoice({ note }: NoteLine): boolean {
    return !this.#isBeside || note !== this.#notes.selected;
  }
}

function titleHit(line: NoteLine, titleMatches: readonly MatchRange[]): SearchHit {
  return { line, titleMatches, match: null };
}
