/** Questions about the line that a rule for blocks is reading. */
import type { BlockContext, Line } from '@lezer/markdown';

/** Returns the text after the indentation and the marks of quotes and lists. */
export const restOf = (line: Line): string => line.text.slice(line.pos);

/** Returns false for a line that lacks the marks of an enclosing quote or list. Lezer has no public way to ask this. */
export const isInSameContainer = (context: BlockContext, line: Line): boolean =>
  (line as Line & { readonly depth: number }).depth >= context.depth;
