/** The places where a merge has guessed, also those of drafts. A cluster has them from feature level 4 on. */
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
   * Returns the doubts that nobody has settled: those of the last changed note first, each note from the top. `note`: only those of one
   * note. `mine`: only those in which this laptop wrote a side. `limit`: 1,000 by default.
   */
  'doubts.list': listed,
  /** Like `doubts.list`, for a note's conflicts. These are in its text, at every feature level. */
  'doubts.versions': listed,
  /**
   * Ends a doubt for everyone. `take` puts the text of that side into the place, and the replaced text stays in the history. Without
   * `take`, the text stays as it is. Resolves like `notes.pin`. Fails with `unknown-doubt`, or with `too-large` for a side that is cut.
   */
  'doubts.settle': z
    .object({ note: noteId, doubt: z.number().int().min(0), take: z.literal([0, 1]).optional(), ...wait })
    .strict(),
} as const;

export interface DoubtResults {
  /** `total`: the number without the limit. */
  'doubts.list': { doubts: readonly DoubtLine[]; total: number };
  'doubts.versions': { versions: readonly TwoVersionsLine[]; total: number };
  'doubts.settle': { index: number | null };
}

export interface DoubtLine {
  readonly note: string;
  readonly title: string;
  /** Names the doubt within its note. */
  readonly doubt: number;
  /**
   * - `deleted`: one side deleted or replaced the text, and the other changed it.
   * - `displaced`: one side wrote the text, and the other changed its surroundings.
   * - `repeated`: both sides wrote nearly the same. If a side has no text, its copy stands above the place.
   * - `code`: both changed neighbouring code. `comment`: a comment is now in code. `label`: a label is defined twice.
   * - `property`: a property is now outside the properties. `tag`: the line has lost a tag that one side took from the note.
   * - `merged`: any other doubt, and each doubt that release 0.5 has made.
   */
  readonly reason: 'merged' | 'deleted' | 'displaced' | 'repeated' | 'code' | 'comment' | 'label' | 'property' | 'tag';
  /** The place in the local text. */
  readonly place: MatchRange;
  /** The local text that `place` refers to, see `DocumentState`. The epoch is '' if nobody has the note open. */
  readonly epoch: string;
  readonly version: number;
  /** The line of `place`, from 1. */
  readonly line: number;
  /** The present text of the place, as Markdown. */
  readonly text: string;
  readonly sides: readonly [DoubtSideLine, DoubtSideLine];
  /** True if a text had over 2,000 characters, and has lost its end. The history has the whole texts. */
  readonly isCut: boolean;
  readonly mine: boolean;
}

export interface TwoVersionsLine extends Pick<DoubtLine, 'note' | 'title' | 'line' | 'mine'> {
  /** The quote with the second version in the local text. */
  readonly place: MatchRange;
  /** `name` null: not known. `text`: Markdown without comments, up to 2,000 characters. */
  readonly sides: readonly [TwoVersionsSide, TwoVersionsSide];
}

export interface TwoVersionsSide {
  readonly name: string | null;
  readonly text: string;
}

/** The place as one side had it before the merge. */
export interface DoubtSideLine {
  /** Null: the author is not known. */
  readonly by: { readonly member: string; readonly name: string } | null;
  /** The time on the clock of the author, but never in the future. 0: not known. */
  readonly atMs: number;
  /** Markdown without comments. Null: this side had no such line. */
  readonly text: string | null;
}
