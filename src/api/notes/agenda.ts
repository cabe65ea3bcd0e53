/** Tasks and mentions. Both exist only in the texts, including drafts and waiting edits. Templates have neither. */
import { z } from 'zod';
import { noteId, wait, withinMs } from '../shared/parameters.ts';
import type { MatchRange } from './notes.ts';

/** 1,000 by default. */
const limit = z.number().int().min(0).max(100_000).optional();

export const agendaMethods = {
  /**
   * Returns the open tasks: those of this laptop's person first, then by date, then those of the last changed note.
   * `mine`: only the tasks of this person. `others`: only the rest. `note`: only those of one note.
   */
  'tasks.list': z
    .object({ mine: z.boolean().optional(), others: z.boolean().optional(), note: noteId.optional(), limit, withinMs })
    .strict(),
  /**
   * Ticks a task, or with `done: false` opens it again. Resolves like `notes.edit`. Fails with `unknown-task` if the words
   * of the task have changed.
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
  /** Returns the mentions of this laptop's person outside tasks, and the replies to their comments. Last changed notes come first. */
  'mentions.list': z.object({ limit, withinMs }).strict(),
} as const;

export interface AgendaResults {
  /** `total`, here and below: the number without the limit. */
  'tasks.list': { tasks: readonly TaskLine[]; total: number; isComplete: boolean };
  'tasks.tick': { index: number | null };
  'mentions.list': { mentions: readonly MentionLine[]; total: number; isComplete: boolean };
}

interface AgendaLine {
  readonly note: string;
  readonly title: string;
  /** The place in the local text: the box of a task, the `@` of a mention, or the passage of a comment. */
  readonly place: MatchRange;
  /** The line of `place`, from 1. */
  readonly line: number;
  /** One line of about 400 characters at most. Markdown, except in a comment. */
  readonly text: string;
}

export interface TaskLine extends AgendaLine {
  /** Names the task within its note. Stays the same until the words of the task change. */
  readonly task: string;
  /** A date such as `2026-03-14`. */
  readonly due: string | null;
  /** The present names of the people whom the task mentions. */
  readonly people: readonly string[];
  readonly mine: boolean;
}

export interface MentionLine extends AgendaLine {
  /** `text` and `comment`: a mention in either. `reply`: a comment behind one of this person, in the same thread. */
  readonly type: 'text' | 'comment' | 'reply';
  /** The author and the time of a comment. Null: not known, or no comment. */
  readonly by: string | null;
  readonly atMs: number | null;
}
