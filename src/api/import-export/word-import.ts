/** Reviews from Word. `notes.import` reads a Word file as a new note. */
import { z } from 'zod';
import { noteId as note, path, wait } from '../shared/parameters.ts';
import type { ImportRemark } from './folders.ts';

export const reviewMethods = {
  /** Adds the tracked changes and comments of the Word file `path` to a note, as one edit. Resolves like `suggestions.add`. */
  'reviews.import': z.strictObject({ note, path, committed: z.boolean().optional(), ...wait }),
  /** Returns the edit that `reviews.import` would make to `text`, for an editor with its own undo history. Stores suggested images. */
  'reviews.plan': z.strictObject({ text: z.string().max(1_000_000), path }),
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
  /** The changes and comments that the note already has, or that came from its export. */
  readonly skipped: number;
  /** True if the words of the file, with all tracked changes rejected, differ from those of the note. */
  readonly textDiffers: boolean;
}

export interface ReviewReport extends ReviewSummary {
  readonly remarks: readonly ImportRemark[];
}

/** The `detail` of a `simplified` remark. docs/reference/word-import.md explains each. */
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
  | 'headers-and-footers'
  | 'tracked-formatting'
  | 'unplaced-changes'
  | 'resolved-comments';
