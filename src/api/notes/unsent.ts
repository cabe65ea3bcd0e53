/** Text that the user has typed into a field in the window but not yet submitted. */
import { z } from 'zod';
import { none } from '../shared/parameters.ts';

/** The text around one end of a passage, without comment markup. `line` is 1-based. */
const passageEdge = z.strictObject({
  before: z.string(),
  after: z.string(),
  line: z.int().min(1),
  column: z.int().min(0),
});

/** A passage and the rest of its first and last lines, without comment markup. */
const passageWords = z.strictObject({ before: z.string(), text: z.string(), after: z.string() });

const unsentComment = z.strictObject({
  /** The key of the thread, or the ID of a new one. */
  thread: z.string(),
  /** The new comment or the reply. */
  text: z.string(),
  /** For a new suggestion, the passage that `text` would replace. */
  replaces: z.string().optional(),
  /** `source` is the markup of the comment being edited. */
  edit: z.strictObject({ source: z.string(), text: z.string() }).nullable(),
  /** The markup of the thread's existing comments. */
  earlier: z.array(z.string()),
  passage: z.strictObject({ start: passageEdge, end: passageEdge, length: z.int().min(0) }),
  /** Finds a passage that has moved. Absent for a very long one, and up to release 0.10. */
  words: passageWords.optional(),
});

const unsentInNote = z.strictObject({
  /** Empty if the note does not exist yet. */
  note: z.string().max(32),
  /** Used to refer to the note if it gets deleted. */
  knownTitle: z.string(),
  typedTitle: z.string().nullable(),
  comments: z.array(unsentComment),
});

export const unsentInNotes = z.array(unsentInNote);

export const unsentMethods = {
  /** An unreadable file counts as empty. */
  'unsent.read': none,
  /**
   * Replaces all unsent text, and resolves once it is on disk. Fails with `not-a-member` if `clusterId` is not the
   * current cluster.
   */
  'unsent.write': z.strictObject({ clusterId: z.string().max(64), notes: unsentInNotes }),
} as const;

export interface UnsentResults {
  /** `clusterId` is null if this laptop is not in a cluster. */
  'unsent.read': { clusterId: string | null; notes: UnsentInNote[] };
  'unsent.write': Record<string, never>;
}

export type UnsentInNote = z.infer<typeof unsentInNote>;
export type UnsentComment = z.infer<typeof unsentComment>;
export type PassageWords = z.infer<typeof passageWords>;
export type PassageEdge = z.infer<typeof passageEdge>;
