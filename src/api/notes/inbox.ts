/** The lines that address this laptop's person. Only this laptop knows which of them are new or done. */
import { z } from 'zod';
import { none, noteId, withinMs } from '../shared/parameters.ts';
import type { MentionLine, TaskLine } from './agenda.ts';
import type { ClosedThreadLine } from './threads.ts';

export const inboxMethods = {
  /**
   * Returns the open tasks of this person, their mentions, replies and comments on their text, and those that are done.
   * `limit`: the length of each list, 1,000 by default. `newSinceMs`: a line that was seen at this time or later still counts as new.
   * `groupsReviews`: `limit` counts all comments, suggestions and replies in one note as one line, except those with a mention.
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
  /** Marks a mention or a reply as done, or with `done: false` opens it again. Changes no note. Fails with `unknown-mention`. */
  'inbox.setDone': z.object({ note: noteId, mention: z.string().max(60), done: z.boolean().optional() }).strict(),
} as const;

export interface InboxResults {
  /** The order is that of `inbox-order.ts`. */
  'inbox.list': {
    tasks: PartialList<InboxTask>;
    mentions: PartialList<InboxMention>;
    done: PartialList<InboxMention>;
    isComplete: boolean;
  };
  'inbox.see': Record<string, never>;
  'inbox.setDone': Record<string, never>;
}

export interface PartialList<Line> {
  readonly lines: readonly Line[];
  /** The number without the limit. */
  readonly total: number;
}

export interface LineOrigin {
  /** The name of the writer, or of the host of a `visitor`. Null: not known. */
  readonly by: string | null;
  readonly visitor?: string | undefined;
  /** The time on the clock of the writer, but never in the future. Null: not known. */
  readonly atMs: number | null;
}

interface InboxLine {
  /** True if someone else has written the line since this person last looked. */
  readonly isNew: boolean;
  /** For a line that this laptop did not see arrive: the signature of a comment, or else the last edit of the line. */
  readonly origin: LineOrigin;
}

export type InboxTask = TaskLine & InboxLine;

export interface AddressedLine extends MentionLine {
  /**
   * Only in a `comment` without a mention, which is about text that this person has written. The `text` of a suggestion is
   * `"old" → "new"`.
   */
  readonly onMyText?: 'comment' | 'suggestion';
  /**
   * Only in a `reply`: `by` has closed a thread that this person took part in. `text` has the replies since their last comment, or else
   * that comment. `place` is the start of the note.
   */
  readonly closed?: Pick<ClosedThreadLine, 'thread' | 'outcome'>;
}

export interface InboxMention extends AddressedLine, InboxLine {
  /** Names the mention within its note. */
  readonly mention: string;
}
