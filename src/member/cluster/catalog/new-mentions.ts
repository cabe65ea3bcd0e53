import { isReplaced } from '../../../notes/merging/words/likeness.ts';

/** Each changed line is compared with each lost one, so a replacement in a whole note is judged by its first lines. */
const mostComparedLines = 20;

/**
 * Returns the mentions that an edit has brought. A line whose words were only changed is not new.
 *
 *     @Ana buys milk → @Ana buys milk and tea    the same mention
 *     @Ana buys milk → @Ana books the room       a new one
 *
 * @param known the words of the lines before the edit, and of earlier ones
 */
export function newMentions<Mention extends { readonly words: string }>(
  before: readonly Mention[],
  after: readonly Mention[],
  known: ReadonlySet<string>,
): Mention[] {
  const unknown = after.filter(({ words }) => !known.has(words));
  if (after.length > before.length) return unknown;
  const kept = new Set(after.map(({ words }) => words));
  const lost = before.filter(({ words }) => !kept.has(words)).slice(0, mostComparedLines);
  if (lost.length === 0) return [];
  return unknown.slice(0, mostComparedLines).filter(({ words }) => lost.every((old) => isReplaced(old.words, words)));
}
