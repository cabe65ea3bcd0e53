import type { Text } from '@codemirror/state';
import { hasLegacyTag } from '../../../markdown/tags/legacy-reading.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import { sliceMs } from '../catalog/local-texts.ts';
import type { TagLink } from './group-links.ts';

export interface AgreedNote {
  readonly visit: string;
  readonly note: NoteId;
}

interface NoteWithText {
  readonly note: NoteId;
  readonly text: Text;
}

/**
 * The links that this laptop created with 0.4. Later releases find tags in more places, such as malformed properties.
 * Nobody chose to share those notes, so each is held back until it is shared on this laptop.
 */
export class LegacyLinks {
  readonly #clock: LaptopClock;
  readonly #visits = new Set<string>();
  /** Caches the results of `hasLegacyTag` by tag. */
  readonly #readings = new Map<string, WeakMap<Text, boolean>>();
  readonly #agreed = new Map<string, Set<NoteId>>();

  constructor(clock: LaptopClock, agreed: readonly AgreedNote[]) {
    this.#clock = clock;
    for (const { visit, note } of agreed) this.#agreedFor(visit).add(note);
  }

  add(visits: readonly string[]): void {
    for (const visit of visits) this.#visits.add(visit);
  }

  /** Filters the tagged `notes` down to those that the link may share. Newer links may share them all. */
  async allowed<Note extends NoteWithText>(
    link: Pick<TagLink, 'visit' | 'tag'>,
    notes: readonly Note[],
  ): Promise<readonly Note[]> {
    if (!this.#visits.has(link.visit)) return notes;
    const found = await this.foundBefore(link.tag, notes);
    return notes.filter((each) => found.has(each) || this.#agreedFor(link.visit).has(each.note));
  }

  /** Returns the tagged `notes` in which 0.4 would also have found the tag. */
  async foundBefore<Note extends NoteWithText>(tag: string, notes: readonly Note[]): Promise<Set<Note>> {
    const readings = this.#readings.get(tag) ?? new WeakMap<Text, boolean>();
    this.#readings.set(tag, readings);
    await runInSlices(this.#clock, readInto(readings, notes, tag), sliceMs, {});
    return new Set(notes.filter(({ text }) => readings.get(text) === true));
  }

  agree({ visit }: Pick<TagLink, 'visit'>, notes: readonly NoteId[]): void {
    if (this.#visits.has(visit)) for (const note of notes) this.#agreedFor(visit).add(note);
  }

  agreed(): AgreedNote[] {
    return [...this.#agreed].flatMap(([visit, notes]) => Array.from(notes, (note) => ({ visit, note })));
  }

  #agreedFor(visit: string): Set<NoteId> {
    const notes = this.#agreed.get(visit) ?? new Set();
    this.#agreed.set(visit, notes);
    return notes;
  }
}

function* readInto(
  readings: WeakMap<Text, boolean>,
  notes: readonly NoteWithText[],
  tag: string,
): Generator<void, void> {
  for (const { text } of notes) {
    if (readings.has(text)) continue;
    readings.set(text, yield* hasLegacyTag(text.toString(), tag));
    yield;
  }
}
