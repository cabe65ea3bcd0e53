/**
 * A note and a Word file are compared as plain text. Each paragraph or table row begins with `\n`, tabs separate cells, and all other
 * white space is spaces. Footnotes follow the body.
 */
import type { Run } from '../markdown/writing/content.ts';
import type { TextRange } from '../notes/text/text-range.ts';

/** The placeholder for a picture, formula or footnote reference. */
export const objectPlaceholder = '\ufffc';

export const toPlainText = (run: Run): string =>
  run.type === 'text' || run.type === 'code' ? run.text.replace(/\s/g, ' ') : objectPlaceholder;

export const endsLine = (text: string, position: number): boolean => (text[position] ?? '\n') === '\n';

export const isWholeLines = (text: string, { from, to }: TextRange): boolean =>
  from < to && text[from - 1] === '\n' && endsLine(text, to);

export const withoutSpaces = (text: string): string => text.replace(/\s+/g, '');
