import { z } from 'zod';
import type { NewlyShared } from '../shared/newly-shared.ts';
import { noteId as note, offset, wait } from '../shared/parameters.ts';
import type { ClosedThreadLine } from './threads.ts';

/** `VersionLine.index`. */
const index = z.number().int().min(0);
/** Whether to include versions from the draft and pending edits. Their `index` changes when they are committed. */
const local = z.boolean().optional();

/** Methods fail with `unknown-version` if the version is no longer in the history. */
export const historyMethods = {
  /** Lists the committed versions of a note, newest first. The note may be in the bin. */
  'history.list': z.object({ note, local }).strict(),
  'history.read': z.object({ note, index, local }).strict(),
  /**
   * Restores a version through an ordinary edit, which merges with other people's. The replaced text is kept in the
   * history. Open threads stay open unless their passage disappears, and a restored passage regains the threads that
   * were deleted with it.
   *
   * Fails with `no-majority`, and changes nothing, if the replaced text has changes that cannot be committed. With
   * `local`, those changes are replaced too, and are kept in the history.
   */
  'history.restore': z.object({ note, index, local, ...wait }).strict(),
  /** Returns who last changed the lines of the local text, including drafts. `from` and `to` select the lines that touch this range. */
  'history.authors': z.object({ note, from: offset.optional(), to: offset.optional() }).strict(),
} as const;

export interface HistoryResults {
  'history.list': { versions: VersionLine[] };
  'history.read': { text: string };
  /** `index` is the edit's log entry, or null if the edit is waiting for a majority or the text was already the same. */
  'history.restore': { index: number | null } & NewlyShared;
  'history.authors': LineAuthors;
}

/** A laptop's user, or one of its visitors. */
export interface AuthorLine {
  readonly member: string;
  /** The member's name. */
  readonly name: string;
  /** The visitor's self-chosen, unverified name. */
  readonly visitor?: string;
}

export interface LineAuthors {
  /**
   * Identifies the local text that the ranges refer to (see `DocumentState`). The epoch is '' if nobody has the note
   * open.
   */
  readonly epoch: string;
  readonly version: number;
  /** False until notes stored at feature level 1 have been migrated. */
  readonly isRecorded: boolean;
  /** Whole lines in ascending order, without the last line break. */
  readonly ranges: readonly {
    readonly from: number;
    readonly to: number;
    /**
     * Null if nobody has changed the lines since feature level 2. `color` is as in `MemberLine`, or null for a former
     * member.
     */
    readonly by: (AuthorLine & { readonly color: number | null }) | null;
  }[];
}

/**
 * The text of a note after a revision. A revision ends after a five-minute pause, after an hour, or when someone
 * deletes a lot of text or another person's words. Changes to comments are added to the latest
 * revision.
 */
export interface VersionLine {
  /** Identifies the version, and is higher for each later one. Usually the log entry that began the revision. */
  readonly index: number;
  /** In the order of their first edit. */
  readonly authors: readonly AuthorLine[];
  /** The time of the last edit on its author's clock, but never in the future. 0 if unknown. */
  readonly atMs: number;
  /** `oldest` means that earlier versions were dropped. It is the text that they led to, without authors or a time. */
  readonly what: { readonly type: 'began' | 'restored' | 'oldest' } | ChangeSummary;
  /** Set if the version is uncommitted, in which case `index` is not a log index. Only occurs with `local`. */
  readonly waiting?: true;
}

/** The largest change of a revision, ignoring comments. */
export interface ChangeSummary {
  readonly type: 'changed';
  /** The heading above the change, or ''. */
  readonly heading: string;
  readonly added: ChangedText;
  readonly removed: ChangedText;
  readonly otherPlaces: number;
  /** Set if nothing changed apart from comments. */
  readonly sameText?: true;
  /** The threads that the authors decided during the revision, by outcome and by who started them. Absent if there are none. */
  readonly closed?: readonly {
    readonly outcome: Exclude<ClosedThreadLine['outcome'], 'removed'>;
    readonly author: string | null;
    readonly count: number;
  }[];
}

export interface ChangedText {
  /** The first characters, as Markdown. */
  readonly start: string;
  /** The number of lines that are not empty. */
  readonly lines: number;
}
