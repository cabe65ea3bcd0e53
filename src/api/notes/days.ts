/** Daily notes. A day's note is an ordinary note with the date as its title. */
import { z } from 'zod';
import { day, insertedText, noteId } from '../shared/parameters.ts';

export const dayMethods = {
  /** Returns a day's note, or what it would begin with. Creates nothing. */
  'notes.day': z.object({ date: day }).strict(),
  /** Returns the days that have a note, in ascending order. */
  'notes.days': z.object({}).strict(),
  /**
   * Creates a day's note from `template`, unless it exists. Laptops that do so while apart get one note. `text` is the
   * template after a first edit. Needs no majority. Fails with `unknown-note` if the note is in the bin.
   *
   * An editor passes the `note` that `notes.day` gave it, and gets that one even if a journal has been imported since.
   */
  'notes.startDay': z
    .object({ date: day, note: noteId.optional(), template: insertedText.optional(), text: insertedText.optional() })
    .strict(),
} as const;

export interface DayResults {
  'notes.day': DayPage;
  'notes.days': { dates: readonly string[] };
  'notes.startDay': { note: string };
}

export type DayPage =
  | { readonly state: 'written' | 'in-bin'; readonly note: string }
  /** `note` is the ID that the note will get, and `template` is the daily template, filled in for that day. */
  | { readonly state: 'unwritten'; readonly note: string; readonly template: string };
