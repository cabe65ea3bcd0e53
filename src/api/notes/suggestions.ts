/** Suggested changes. They are comments in the local text, so they need neither a majority nor a feature level. */
import { z } from 'zod';
import { noteId as note, offset, wait } from '../shared/parameters.ts';
import type { MatchRange } from './notes.ts';

/** `SuggestionLine.suggestion`. */
const suggestion = z.string().max(64);
const text = z.string().max(100_000);
const waiting = { committed: z.boolean().optional(), ...wait };

/** The calls that change a note resolve like `notes.edit`, but never share it at once. A `suggestion` may be an `unknown-suggestion`. */
export const suggestionMethods = {
  /** Returns the suggestions of a note, from the top. */
  'suggestions.list': z.strictObject({ note }),
  /**
   * Suggests `insert` in place of a range, which must not be empty: an insertion repeats a neighbouring word. Fails with `refused` where
   * no comment can stand, for example in code. `ifTextHash`: see `notes.edit`.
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
  /** Leaves the suggestions whose passage has changed, also by an earlier one. */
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
  /** The signature, which nothing proves. Null: another app has written the comment. */
  readonly by: string | null;
  readonly atMs: number | null;
}

export interface SuggestionLine extends SignedLine {
  /** Names the suggestion within its note. Changes with its words, so nobody accepts words that they have not seen. */
  readonly suggestion: string;
  /** The passage in the local text. */
  readonly place: MatchRange;
  /** Markdown without comments. */
  readonly before: string;
  readonly after: string;
  /** True if the passage is not `before` any more. */
  readonly isOutdated: boolean;
  readonly replies: readonly (SignedLine & { readonly text: string })[];
}
