/** Lines that are addressed to the user. Their new and done states are local to this laptop. */
import { z } from 'zod';
import type { FoundTextLine } from '../cluster/member-status.ts';
import { none, noteId, withinMs } from '../shared/parameters.ts';
import type { MentionLine, TaskLine } from './agenda.ts';
import { noteIds } from './bin.ts';
import type { ClosedThreadLine } from './threads.ts';

export const inboxMethods = {
  /**
   * Returns the user's open tasks, their mentions, replies and comments on their text, the items marked as done,
   * their notes that others have deleted, and their recovered text.
   *
   * - `limit`: the maximum length of each list, 1,000 by default.
   * - `newSinceMs`: lines seen at or after this time still count as new.
   * - `groupsReviews`: all comments, suggestions and replies in one note count once towards `limit`, except those with
   *   a mention.
   */
  'inbox.list': z
    .object({
      limit: z.number().int().min(0).max(100_000).optional(),
      newSinceMs: z.number().optional(),
      groupsReviews: z.boolean().optional(),
      withinMs,
    })
    .strict(),
  /** Marks all new lines as seen. */
  'inbox.see': none,
  /**
   * Marks a mention or reply as done, or reopens it with `done: false`. Does not change the note. Fails with
   * `unknown-mention`.
   */
  'inbox.setDone': z.object({ note: noteId, mention: z.string().max(60), done: z.boolean().optional() }).strict(),
  /** Removes the `deletions` of these notes from the inbox, or all of them. Does not change the bin. */
  'inbox.dismiss': z.object({ notes: noteIds.optional() }).strict(),
} as const;

export interface InboxResults {
  /** Sorted as defined in `inbox-order.ts`. */
  'inbox.list': {
    tasks: PartialList<InboxTask>;
    mentions: PartialList<InboxMention>;
    done: PartialList<InboxMention>;
    deletions: PartialList<InboxDeletion>;
    /** The result of `found.list`. It cannot be dismissed, only added or discarded. */
    recovered: PartialList<FoundTextLine>;
    isComplete: boolean;
  };
  'inbox.see': Record<string, never>;
  'inbox.setDone': Record<string, never>;
  'inbox.dismiss': Record<string, never>;
}

export interface PartialList<Line> {
  readonly lines: readonly Line[];
  /** The count before `limit` is applied. */
  readonly total: number;
}

export interface LineOrigin {
  /** The name of the author, or of a `visitor`'s host. Null if unknown. */
  readonly by: string | null;
  readonly visitor?: string | undefined;
  /** The time on the author's clock, but never in the future. Null if unknown. */
  readonly atMs: number | null;
}

interface InboxLine {
  /** Whether someone else wrote the line since the user last looked. */
  readonly isNew: boolean;
  /**
   * If this laptop did not see the line arrive, this comes from the comment's signature, or else from the line's last
   * edit.
   */
  readonly origin: LineOrigin;
}

export type InboxTask = TaskLine & InboxLine;

export interface AddressedLine extends MentionLine {
  /**
   * Only in a `comment` without a mention, which is about text that this person has written. The `text` of a suggestion is
   * `"old" → "new"`.
   */
  readonly onMyText?: 'comment' | 'suggestion';
  /** Present if `text` is a suggestion: its old and new Markdown, each shortened to 200 characters. */
  readonly suggestion?: { readonly before: string; readonly after: string };
  /**
   * Set on a `reply` when `by` has closed a thread that the user took part in. `text` holds the replies since the
   * user's last comment, or that comment if there are none. `place` is the start of the note.
   */
  readonly closed?: Pick<ClosedThreadLine, 'thread' | 'outcome'>;
}

export interface InboxMention extends AddressedLine, InboxLine {
  /** Identifies the mention within its note. */
  readonly mention: string;
}

/** What someone else did to notes that the user has written in or erased. `origin` says who and when. */
export type InboxDeletion = InboxLine & {
  /** Set if the user did it on another of their laptops. Such a line is never new. */
  readonly isOwn?: true;
} & (
    | /** The note is in the bin. A `moved` one continues in another group. */
      { readonly type: 'deleted' | 'moved'; readonly note: string; readonly title: string }
    /** All notes that one member has erased. Their titles are gone too. */
    | { readonly type: 'erased'; readonly notes: readonly string[] }
    /** The user erased the one note in `notes`. Someone has added their version of it as `note`, and `origin` is its last change. */
    | { readonly type: 'rescued'; readonly notes: readonly string[]; readonly note: string; readonly title: string }
    /** The user erased the note, but a rejoin has kept it, because the other side had changed or restored it. `origin` is its last change. */
    | { readonly type: 'not-erased'; readonly note: string; readonly title: string; readonly isInBin: boolean }
  );
