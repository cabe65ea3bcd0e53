import type { TimedNote } from '../../../src/api/notes/note-order.ts';
import type { NoteLine } from '../../../src/api/contract.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { groupKey, remember, remembered } from '../../ui/window-memory.ts';
import type { ListFilter } from '../notes/list-filter.svelte.ts';
import type { NoteListState } from '../notes/note-list-state.svelte.ts';
import { groupNotes, groupSortedNotes, linesByNote, withLine, type NoteGroup } from '../notes/note-list.ts';
import type { SortedNotes } from '../notes/sorted-notes.ts';
import { TitleOrder } from '../notes/title-order.ts';
import { NoteSelection } from './note-selection.svelte.ts';

export type ListOrder = 'changed' | 'title';

/** The list in the sidebar: the notes that pass the filter, their order, and the selection. */
export class SidebarList {
  readonly chosen = new NoteSelection();
  readonly #notes: Pick<NoteListState, 'sorted'>;
  readonly #filter: Pick<ListFilter, 'active'>;
  #order = $state<ListOrder>(remembered(groupKey('order')) === 'title' ? 'title' : 'changed');
  /** A snapshot of the notes, so that rows don't move while the user is pointing at one. */
  #held = $state.raw<SortedNotes | null>(null);
  readonly #source = $derived.by(() => this.#held ?? this.#notes.sorted);
  /** Keeps its identity during typing, so filtering and grouping don't rerun. */
  readonly #unfiltered = $derived(this.#source?.order ?? null);
  readonly #titleOrder = $derived(new TitleOrder(i18n.collator));
  readonly #lines = $derived.by(() => this.#filtered());
  readonly #groups = $derived.by(() => this.#grouped());
  readonly #listed = $derived(this.#groups.flatMap(({ rows }) => rows.map(({ line }) => line.note)));
  readonly #chosenNotes = $derived(this.chosen.among(() => this.listed()));

  constructor(notes: Pick<NoteListState, 'sorted'>, filter: Pick<ListFilter, 'active'>) {
    this.#notes = notes;
    this.#filter = filter;
  }

  get order(): ListOrder {
    return this.#order;
  }

  set order(order: ListOrder) {
    this.#order = order;
    remember(groupKey('order'), order);
  }

  /** The most recently changed note or best match comes first. Null until loaded. See `SortedNotes.order`. */
  get lines(): readonly NoteLine[] | null {
    return this.#lines;
  }

  /** The selected notes, from top to bottom. */
  get chosenNotes(): readonly string[] {
    return this.#chosenNotes;
  }

  /** Returns the current line of a note that passes the filter. */
  find(note: string): NoteLine | undefined {
    const { active } = this.#filter;
    return active === null || active.query.answer?.has(note) === true ? this.#source?.find(note) : undefined;
  }

  /** Freezes or unfreezes the list. */
  hold(isHeld: boolean): void {
    this.#held = isHeld ? this.#source : null;
  }

  /** The notes under their headings. Pass each row through `upToDate` before rendering it. */
  get groups(): readonly NoteGroup[] {
    return this.#groups;
  }

  /** Applies any edits that didn't affect the sort order. */
  upToDate(row: TimedNote): TimedNote {
    const newest = this.#source?.newest;
    return newest === undefined ? row : withLine(row, newest);
  }

  /** Returns the IDs of all notes from top to bottom. */
  listed(): readonly string[] {
    return this.#listed;
  }

  #grouped(): readonly NoteGroup[] {
    const lines = this.#lines ?? [];
    if (this.#filter.active?.scope.type === 'search') return groupSortedNotes(lines, 'hits');
    if (this.#order === 'title') return groupSortedNotes(this.#titleOrder.sorted(lines), 'titles');
    // The headings change at midnight.
    void i18n.today;
    return groupNotes(lines, Date.now());
  }

  #filtered(): readonly NoteLine[] | null {
    const notes = this.#unfiltered;
    const { active } = this.#filter;
    if (active === null || notes === null) return notes;
    const scoped = active.query.answer;
    if (scoped === null) return null;
    if (active.scope.type !== 'search') return notes.filter(({ note }) => scoped.has(note));
    const lines = linesByNote(notes);
    return [...scoped.keys()].flatMap((note) => lines.get(note) ?? []);
  }
}
