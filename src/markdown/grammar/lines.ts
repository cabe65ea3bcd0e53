/** Helpers for inspecting the current line in a block parser. */
import type { BlockContext, Line } from '@lezer/markdown';

/** Returns the text after any indentation and quote or list markers. */
export const lineContentOf = (line: Line): string => line.text.slice(line.pos);

/** Returns false for a line that lacks the marks of an enclosing quote or list. Lezer has no public way to ask this. */
export const isInSameContainer = (context: BlockContext, line: Line): boolean =>
  (line as Line & { readonly depth: number }).depth >= context.depth;
