/** Suggested changes. They are comments in the local text, so they need no majority. */
import { z } from 'zod';
import { noteId as note, offset, wait } from '../shared/parameters.ts';
import type { MatchRange } from './notes.ts';

/** `SuggestionLine.suggestion`. */
const suggestion = z.string().max(64);
const text = z.string().max(100_000);
const waiting = { committed: z.boolean().optional(), ...wait };

/**
 * Calls that change a note resolve like `notes.edit`, but never share it with visitors immediately. Those that take a
 * `suggestion` can fail with `unknown-suggestion`.
 */
export const suggestionMethods = {
  /** Returns a note's suggestions in document order. */
  'suggestions.list': z.strictObject({ note }),
  /**
   * Suggests replacing a range with `insert`. The range must not be empty, so an insertion has to include an adjacent
   * word. Fails with `refused` where comments are not allowed, such as in code. See `notes.edit` for `ifTextHash`.
   */
  'suggestions.add': z.strictObject({
    note,
    from: offset,
    to: offset,
    insert: text,
    ifTextHash: z.string().max(64).optional(),
    ...waiting,
  }),
  'suggestions.reply': z.strictObject({ note, suggestion, text: text.trim().min(1), ...waiting }),
  /** Fails with `text-changed` if the passage has changed. */
  'suggestions.accept': z.strictObject({ note, suggestion, ...waiting }),
  /**
   * Skips outdated suggestions, including those invalidated by an earlier one in this call, and their authors' other
   * suggestions in the same sentence.
   */
  'suggestions.acceptAll': z.strictObject({ note, ...waiting }),
  'suggestions.reject': z.strictObject({ note, suggestion, ...waiting }),
} as const;

export interface SuggestionResults {
  'suggestions.list': { suggestions: readonly SuggestionLine[] };
  'suggestions.add': { suggestion: string; index: number | null };
  'suggestions.reply': { index: number | null };
  'suggestions.accept': { index: number | null };
  'suggestions.acceptAll': { accepted: number; remaining: number; index: number | null };
  'suggestions.reject': { index: number | null };
}

interface SignedLine {
  /** The unverified signature, or null if the comment was written by another app. */
  readonly by: string | null;
  readonly atMs: number | null;
}

export interface SuggestionLine extends SignedLine {
  /**
   * Identifies the suggestion within its note. It changes with the text, so nobody can accept wording that they have
   * not seen.
   */
  readonly suggestion: string;
  /** The passage in the local text. */
  readonly place: MatchRange;
  /** Markdown without comments. */
  readonly before: string;
  readonly after: string;
  /** Whether the passage no longer matches `before`. */
  readonly isOutdated: boolean;
  readonly replies: readonly (SignedLine & { readonly text: string })[];
}
