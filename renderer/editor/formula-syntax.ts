import type { BlockContext, Line, MarkdownConfig } from '@lezer/markdown';
import { tags } from '@lezer/highlight';

const dollar = 36;
/** The rule of Pandoc: no space within the marks, and no digit after them. Text that begins with a number, such as `$3, or 2$`, is a price. */
const inline = /\$(?![\s$]|[-+]?\d[\d.,]*[\s,$])(?:\\.|[^\\$\n])+(?<!\s)\$(?!\d)/y;

/** `$a + b$` within a line, and blocks between lines with `$$`. Prices like “$5 or $6” are no formulas. */
export const formulaSyntax: MarkdownConfig = {
  defineNodes: [
    { name: 'InlineFormula', style: tags.monospace },
    { name: 'BlockFormula', block: true, style: tags.monospace },
  ],
  parseInline: [
    {
      name: 'InlineFormula',
      before: 'Escape',
      parse(context, next, start) {
        if (next !== dollar) return -1;
        const length = inlineFormulaAt(context.text, start - context.offset)?.length;
        return length === undefined ? -1 : context.addElement(context.elt('InlineFormula', start, start + length));
      },
    },
  ],
  parseBlock: [
    {
      name: 'BlockFormula',
      before: 'FencedCode',
      parse(context, line) {
        if (!beginsFormula(line)) return false;
        const from = context.lineStart + line.pos;
        const to = endOfFormula(context, line);
        context.nextLine();
        context.addElement(context.elt('BlockFormula', from, to));
        return true;
      },
      endLeaf: (_context, line) => beginsFormula(line),
    },
  ],
};

/** Returns the formula that starts at `position`, with its marks, or null. */
export function inlineFormulaAt(text: string, position: number): string | null {
  inline.lastIndex = position;
  return inline.exec(text)?.[0] ?? null;
}

/** Options for KaTeX. Without trust, a formula cannot contain links or load images. The limits stop endless macros. */
export const formulaLimits = { throwOnError: false, trust: false, strict: false, maxExpand: 100, maxSize: 20 };

/** KaTeX needs more than 20 s for thousands of nested braces. */
export function isDrawable(source: string): boolean {
  let depth = 0;
  for (const char of source) {
    if (char === '{') depth += 1;
    else if (char === '}') depth -= 1;
    if (depth > 50) return false;
  }
  // Macros that call each other turn 500 characters into megabytes.
  return source.length < 10_000 && !/\\([gex]?def|(future)?let|(new|renew|provide)command)(?![a-zA-Z])/.test(source);
}

/** A line such as `$$x$$ is small` is text. As a block without an end, it would swallow the rest of the note. */
export function beginsBlockFormula(line: string): boolean {
  return line.startsWith('$$') && (!line.includes('$$', 2) || line.trimEnd().endsWith('$$'));
}

const beginsFormula = (line: Line): boolean => beginsBlockFormula(line.text.slice(line.pos));

/** Moves on to the last line of the formula. Without an end, the formula goes to the end of the text. */
function endOfFormula(context: BlockContext, line: Line): number {
  let isEnd = /\$\$.*\$\$\s*$/.test(line.text.slice(line.pos));
  let end = context.lineStart + line.text.length;
  while (!isEnd && context.nextLine()) {
    end = context.lineStart + line.text.length;
    isEnd = line.text.trimEnd().endsWith('$$');
  }
  return end;
}
