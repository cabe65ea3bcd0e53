/** Reviews from Word. `notes.import` reads a Word file as a new note. */
import { z } from 'zod';
import { noteId as note, path, wait } from '../shared/parameters.ts';
import type { ImportRemark } from './folders.ts';

export const reviewMethods = {
  /** Adds the tracked changes and comments of the Word file `path` to a note, as one edit. Resolves like `suggestions.add`. */
  'reviews.import': z.strictObject({ note, path, committed: z.boolean().optional(), ...wait }),
  /**
   * Returns the edit that `reviews.import` would make to `text`, for an editor with its own undo history. Stores suggested images.
   * Pass the `note` that the text belongs to, so that its decided changes are skipped.
   */
  'reviews.plan': z.strictObject({ text: z.string().max(1_000_000), path, note: note.optional() }),
} as const;

export interface ReviewResults {
  'reviews.import': ReviewReport & { index: number | null };
  'reviews.plan': ReviewReport & { splices: readonly { from: number; to: number; insert: string }[] };
}

export interface ReviewSummary {
  /** The tracked changes that became suggestions. */
  readonly suggestions: number;
  /** The tracked changes that could not be placed, and became comments that quote them. */
  readonly unplaced: number;
  /** The new comments and replies. */
  readonly comments: number;
  /** The changes and comments that are already in the note, were closed there, or came from its export. */
  readonly skipped: number;
  /** How many of the skipped ones were accepted, rejected or resolved after an earlier import. */
  readonly decided: number;
  /** Whether the text of the file differs from the note, apart from its tracked changes. */
  readonly textDiffers: boolean;
  /** The first 200 places where it differs. Either side may have been edited since the export. */
  readonly differences: readonly UntrackedDifference[];
  readonly omittedDifferences: number;
}

/** In plain text: what the note and the file say between `prefix` and `suffix`, up to 2,000 characters each. */
export type UntrackedDifference = Readonly<Record<'prefix' | 'note' | 'file' | 'suffix', string>>;

export interface ReviewReport extends ReviewSummary {
  readonly remarks: readonly ImportRemark[];
}

/** The `detail` of a `simplified` remark. docs/api.md explains each. */
export type WordSimplification =
  | 'formulas'
  | 'tables'
  | 'numbering'
  | 'text-boxes'
  | 'objects'
  | 'linked-images'
  | 'links'
  | 'symbols'
  | 'underlining'
  | 'hidden-text'
  | 'faint-text'
  | 'cropped-images'
  | 'covered-images'
  | 'image-effects'
  | 'fields'
  | 'unknown-content'
  | 'renumbering'
  | 'headers-and-footers'
  | 'tracked-formatting'
  | 'unplaced-changes'
  | 'resolved-comments';
