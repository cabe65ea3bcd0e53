/**
 * Tasks and mentions. Both are derived from the text of the notes, including drafts and pending edits. Templates are
 * excluded.
 */
import { z } from 'zod';
import { day, noteId, wait, withinMs } from '../shared/parameters.ts';
import type { MatchRange } from './notes.ts';

/** 1,000 by default. */
const limit = z.number().int().min(0).max(100_000).optional();

export const agendaMethods = {
  /**
   * Returns the open tasks: the user's own first, then by date, then by most recently changed note. Use `mine` for only
   * the user's tasks, `others` for only the rest, `note` for a single note, and `due` for a single day.
   */
  'tasks.list': z
    .object({
      mine: z.boolean().optional(),
      others: z.boolean().optional(),
      note: noteId.optional(),
      due: day.optional(),
      limit,
      withinMs,
    })
    .strict(),
  /**
   * Ticks a task, or reopens it with `done: false`. Resolves like `notes.edit`. Fails with `unknown-task` if the task's
   * text has changed.
   */
  'tasks.tick': z
    .object({
      note: noteId,
      task: z.string().max(40),
      done: z.boolean().optional(),
      committed: z.boolean().optional(),
      ...wait,
    })
    .strict(),
  /** Returns mentions of the user outside tasks, and replies to their comments, most recently changed note first. */
  'mentions.list': z.object({ limit, withinMs }).strict(),
} as const;

export interface AgendaResults {
  /** Here and below, `total` is the count before `limit` is applied. */
  'tasks.list': { tasks: readonly TaskLine[]; total: number; isComplete: boolean };
  'tasks.tick': { index: number | null };
  'mentions.list': { mentions: readonly MentionLine[]; total: number; isComplete: boolean };
}

interface AgendaLine {
  readonly note: string;
  readonly title: string;
  /** The range in the local text of the task's checkbox, the mention's `@`, or the comment's passage. */
  readonly place: MatchRange;
  /** The 1-based line number of `place`. */
  readonly line: number;
  /** One line of about 400 characters at most. Markdown, except in a comment. */
  readonly text: string;
}

export interface TaskLine extends AgendaLine {
  /** Identifies the task within its note. Stable until the task's text changes. */
  readonly task: string;
  /** A date such as `2026-03-14`. */
  readonly due: string | null;
  /** The current names of the people that the task mentions. */
  readonly people: readonly string[];
  readonly mine: boolean;
}

export interface MentionLine extends AgendaLine {
  /**
   * `text` and `comment` say where the mention is. A `reply` is a comment that follows one of the user's in the same
   * thread.
   */
  readonly type: 'text' | 'comment' | 'reply';
  /** The comment's author and time. Null if unknown, or if this is not a comment. */
  readonly by: string | null;
  readonly atMs: number | null;
}
