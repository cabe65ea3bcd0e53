/** Merge warnings ("doubts"): places where a merge had to guess, including in drafts. */
import { z } from 'zod';
import { noteId, wait } from '../shared/parameters.ts';
import type { MatchRange } from './notes.ts';

const listed = z
  .object({
    note: noteId.optional(),
    mine: z.boolean().optional(),
    limit: z.number().int().min(0).max(100_000).optional(),
  })
  .strict();

export const doubtMethods = {
  /**
   * Returns the unreviewed merge warnings, most recently changed note first and then in document order. Use `note` for
   * a single note, and `mine` for only those where this laptop wrote one side. `limit` defaults to 1,000.
   */
  'doubts.list': listed,
  /** Like `doubts.list`, for a note's conflicts. These are in its text. */
  'doubts.versions': listed,
  /**
   * Clears a merge warning for everyone. `take` replaces the merged text with that side's, keeping what was typed there
   * since. The replaced text stays in the history. Without it, the text is unchanged. Resolves like `notes.pin`. Fails with `unknown-doubt`, or with
   * `too-large` if the side was truncated.
   */
  'doubts.settle': z
    .object({ note: noteId, doubt: z.number().int().min(0), take: z.literal([0, 1]).optional(), ...wait })
    .strict(),
} as const;

export interface DoubtResults {
  /** `total` is the count before `limit` is applied. */
  'doubts.list': { doubts: readonly DoubtLine[]; total: number };
  'doubts.versions': { versions: readonly TwoVersionsLine[]; total: number };
  'doubts.settle': { index: number | null };
}

export interface DoubtLine {
  readonly note: string;
  readonly title: string;
  /** Identifies the warning within its note. */
  readonly doubt: number;
  /**
   * - `deleted`: one side deleted or replaced the text, and the other changed it.
   * - `displaced`: one side wrote the text, and the other changed its surroundings.
   * - `repeated`: both sides wrote nearly the same thing. If a side has no text, its copy is above `place`.
   * - `code`: both sides changed adjacent code.
   * - `comment`: a comment ended up inside code.
   * - `label`: a label is defined twice.
   * - `property`: a property ended up outside the front matter.
   * - `tag`: the line lost a tag that one side removed from the note.
   * - `merged`: anything else, including all warnings created by 0.5.
   */
  readonly reason: 'merged' | 'deleted' | 'displaced' | 'repeated' | 'code' | 'comment' | 'label' | 'property' | 'tag';
  /** The range in the local text. */
  readonly place: MatchRange;
  /**
   * Identifies the local text that `place` refers to (see `DocumentState`). The epoch is '' if nobody has the note
   * open.
   */
  readonly epoch: string;
  readonly version: number;
  /** The 1-based line number of `place`. */
  readonly line: number;
  /** The current text at `place`, as Markdown. */
  readonly text: string;
  /** True if `text` is certainly what the merge wrote, so that choosing a side gives exactly that side's text. */
  readonly isAsMerged: boolean;
  readonly sides: readonly [DoubtSideLine, DoubtSideLine];
  /**
   * True if no side can be taken, because a text was truncated to 2,000 characters, or because a phrase that both sides kept
   * would be lost. The history has the texts in full.
   */
  readonly isCut: boolean;
  readonly mine: boolean;
}

export interface TwoVersionsLine extends Pick<DoubtLine, 'note' | 'title' | 'line' | 'mine'> {
  /** The range in the local text of the block quote that holds the second version. */
  readonly place: MatchRange;
  /** `name` is null if unknown. `text` is up to 2,000 characters of Markdown, without comments. */
  readonly sides: readonly [TwoVersionsSide, TwoVersionsSide];
}

export interface TwoVersionsSide {
  readonly name: string | null;
  /** The laptop on which this version was written. Omitted if that is unknown, or a visitor wrote it. */
  readonly member?: string;
  /** The time on that laptop's clock, but never in the future. Omitted if unknown. */
  readonly atMs?: number;
  readonly text: string;
}

/** One side's version of the passage before the merge. */
export interface DoubtSideLine {
  /** Null if the author is unknown. */
  readonly by: { readonly member: string; readonly name: string } | null;
  /** The time on the author's clock, but never in the future. 0 if unknown. */
  readonly atMs: number;
  /** Markdown without comments, or null if this side had no such line. */
  readonly text: string | null;
}
