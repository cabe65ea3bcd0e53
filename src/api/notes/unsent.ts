/** The part of the contract (`contract.ts`) about words that a person has typed into a field of the window, and has not sent. */
import { z } from 'zod';
import { none } from '../shared/parameters.ts';

/** The text around one end of a passage, without the marks of comments. `line` counts from 1. */
const passageEdge = z.strictObject({
  before: z.string(),
  after: z.string(),
  line: z.int().min(1),
  column: z.int().min(0),
});

const unsentComment = z.strictObject({
  /** The key of the thread, or the ID of a new one. */
  thread: z.string(),
  /** The new comment or the reply. */
  text: z.string(),
  /** Only for a new suggestion: the passage in whose place `text` is suggested. */
  replaces: z.string().optional(),
  /** `source`: the mark of the comment that the person changes. */
  edit: z.strictObject({ source: z.string(), text: z.string() }).nullable(),
  /** The marks of the thread's comments. */
  earlier: z.array(z.string()),
  passage: z.strictObject({ start: passageEdge, end: passageEdge, length: z.int().min(0) }),
});

const unsentInNote = z.strictObject({
  /** Empty: the note does not exist yet. */
  note: z.string().max(32),
  /** Names the note after its deletion. */
  knownTitle: z.string(),
  typedTitle: z.string().nullable(),
  comments: z.array(unsentComment),
});

export const unsentInNotes = z.array(unsentInNote);

export const unsentMethods = {
  /** An unreadable file counts as empty. */
  'unsent.read': none,
  /** Replaces all unsent words, and answers when they are on disk. Fails with `not-a-member` in any other cluster. */
  'unsent.write': z.strictObject({ clusterId: z.string().max(64), notes: unsentInNotes }),
} as const;

export interface UnsentResults {
  /** `clusterId`: null without a cluster. */
  'unsent.read': { clusterId: string | null; notes: UnsentInNote[] };
  'unsent.write': Record<string, never>;
}

export type UnsentInNote = z.infer<typeof unsentInNote>;
export type UnsentComment = z.infer<typeof unsentComment>;
export type PassageEdge = z.infer<typeof passageEdge>;
