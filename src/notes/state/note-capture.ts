import type { Text } from '@codemirror/state';
import type { PackedEdits } from '../recent-edits/edit-window.ts';
import type { Revisions } from '../revisions/revisions.ts';
import type { MergeWarning } from '../text/merge-warnings.ts';
import type { ClosedThread, EditorId, TitleRecord, NoteId, Sparing } from '../types.ts';
import type { NoteStamps } from './note-stamps.ts';

/** The progress of one editor in one note. */
export interface EditorProgress {
  /** The editors of a note are numbered from 0, in the order of their first command. */
  readonly number: number;
  /** The last processed sequence number. */
  readonly sequence: number;
  /** The sequence number of the last accepted edit. */
  readonly accepted: number;
  /** The version of the note after the last processed edit. The next edit must not have an older base. */
  readonly version: number;
  /** The time of the last accepted edit on the editor's clock, or 0. */
  readonly atMs: number;
  /**
   * The editor's last rename, or last edit in a merged draft (from feature level 6). Used for the note's
   * tombstone, and for a rejoin's receipts.
   */
  readonly otherEdit?: { readonly sequence: number; readonly atMs: number };
}

/** The values of a note's last change: see `NoteSummary`. */
export interface LastChangeInfo {
  readonly changedIndex: number;
  /** See `authorId`. */
  readonly changedBy: string;
  readonly changedAtMs: number;
}

export const noSparings: readonly Sparing[] = [];

/** An immutable view of a note at one point in time. It shares its data with the note. */
export interface NoteCapture extends LastChangeInfo {
  readonly id: NoteId;
  readonly title: string;
  readonly pinned: boolean;
  readonly text: Text;
  /** See `NoteSummary.beforeRetag`. */
  readonly beforeRetag: LastChangeInfo | null;
  /** See `NoteSummary.dated`. */
  readonly isDated: boolean;
  /** From feature level 7 on: the log index of the last restore from the bin, or 0. A restore leaves no stamp. */
  readonly restoredIndex: number;
  /** From feature level 7 on: the log index of the last pin or unpin, or 0. These leave no stamp either. */
  readonly pinnedIndex: number;
  /** Oldest first. Empty below feature level 9. */
  readonly sparings: readonly Sparing[];
  /** Sorted by number. */
  readonly editors: ReadonlyMap<EditorId, EditorProgress>;
  readonly history: PackedEdits;
  readonly revisions: Revisions;
  /** Null at feature level 1. */
  readonly stamps: NoteStamps | null;
  /** The note's titles, oldest first and ending with the current one. Empty at feature level 1. */
  readonly titles: readonly TitleRecord[];
  /** The merge warnings, oldest first. Empty below feature level 4. */
  readonly warnings: readonly MergeWarning[];
  /** Oldest first. Empty below feature level 6. */
  readonly closedThreads: readonly ClosedThread[];
}
