/** Comment threads that are no longer in a note's text. */
import { z } from 'zod';
import { noteId as note } from '../shared/parameters.ts';

export const threadMethods = {
  /** Returns the closed threads of a note, most recently closed first. A visitor gets only those they took part in. */
  'threads.closed': z.strictObject({ note }),
} as const;

export interface ThreadResults {
  'threads.closed': { threads: readonly ClosedThreadLine[] };
}

export interface ClosedThreadLine {
  /** Identifies the thread within its note. */
  readonly thread: string;
  /** `removed`: the thread was deleted along with its text. */
  readonly outcome: 'resolved' | 'accepted' | 'rejected' | 'removed';
  /** The person who closed the thread, and the time on their clock. */
  readonly by: string;
  readonly atMs: number;
  /** Up to 2,000 characters of Markdown, as it was when the thread closed. */
  readonly passage: string;
  /** The text just before and after the passage. Empty for a visitor. */
  readonly prefix: string;
  readonly suffix: string;
  /** The passage's 1-based line number at that time. */
  readonly line: number;
  readonly comments: readonly {
    /** Null if the comment was written by another app. */
    readonly by: string | null;
    readonly atMs: number | null;
    readonly text: string;
    /** The comment as CriticMarkup. Inserting all sources into the note reopens the thread. */
    readonly source: string;
  }[];
}
