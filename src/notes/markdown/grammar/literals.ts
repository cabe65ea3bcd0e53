/** The constructs that need no partner elsewhere in the paragraph. Other marks have no effect across their borders. */
import type { InlineRule } from './inline-rule.ts';
import { isBetweenPrices } from './prices.ts';
import { tagAt } from './tag-spelling.ts';

/**
 * Backticks without a partner read the rest of the paragraph. That happens once for each length, so the length has a limit. Backticks
 * directly after an escaped one close no code, and could do that again and again. So their code is short.
 */
export const codePattern = /(?<!(?<!\\)`)(`{1,16})(?!`)(?:(?<!`\1)[^]*?|[^]{0,100}?)(?<!`)\1(?!`)/y;

/** The rule of Pandoc: no space within the marks, and no digit after them. */
export const formulaPattern = /\$\$(?!\s*\$)(?:\\.|[^\\$\n])+\$\$|\$(?![\s$])(?:\\.|[^\\$\n])+(?<!\s)\$(?!\d)/y;

const escape = /\\[!-/:-@[-`{-~]/y;
const hardBreak = /\\(?=\n)/y;
const entity = /&(?:#\d{1,7}|#x[a-f\d]{1,6}|[a-z][a-z\d]{1,31});/iy;
const lineBreak = /<br\s*\/?>/iy;
const comment = /%%([^]*?)%%/y;
const htmlComment = /<!--([^]*?)-->/y;
const blockId = /(?<=^|\s|\]\])\^[a-z\d-]{1,64}(?=\s*$)/iy;

export const literalRules: readonly InlineRule[] = [
  {
    nodes: ['Escape', 'HardBreak'],
    starts: '\\',
    parse: (text, start) => text.addMatch('Escape', escape, start) ?? text.addMatch('HardBreak', hardBreak, start),
  },
  { nodes: ['Entity'], starts: '&', parse: (text, start) => text.addMatch('Entity', entity, start) },
  { nodes: ['LineBreak'], starts: '<', parse: (text, start) => text.addMatch('LineBreak', lineBreak, start) },
  { nodes: ['BlockId'], starts: '^', parse: (text, start) => text.addMatch('BlockId', blockId, start) },
  {
    nodes: ['InlineCode', 'CodeMark'],
    starts: '`',
    parse(text, start) {
      const [code, ticks = ''] = text.match(codePattern, start) ?? [];
      if (code === undefined) return null;
      return text.addEnclosed('InlineCode', 'CodeMark', ticks.length, start, start + code.length);
    },
  },
  {
    nodes: ['InlineFormula', 'FormulaMark'],
    starts: '$',
    parse(text, start) {
      const [formula] = text.match(formulaPattern, start) ?? [];
      if (formula === undefined || isBetweenPrices(formula.slice(1, -1))) return null;
      const size = formula.startsWith('$$') ? 2 : 1;
      return text.addEnclosed('InlineFormula', 'FormulaMark', size, start, start + formula.length);
    },
  },
  {
    nodes: ['Comment', 'CommentMark'],
    starts: '%',
    parse(text, start) {
      const [, words] = text.match(comment, start) ?? [];
      if (words === undefined) return null;
      const content = text.context.parser.parseInline(words, start + 2);
      return text.addEnclosed('Comment', 'CommentMark', 2, start, start + words.length + 4, content);
    },
  },
  {
    nodes: [],
    starts: '<',
    parse(text, start) {
      if (text.lacksCommentEnd || text.match(/<!--/y, start) === null) return null;
      const [whole, words = ''] = text.match(htmlComment, start) ?? [];
      text.lacksCommentEnd = whole === undefined;
      if (whole === undefined) return null;
      const sizes = ['<!--'.length, '-->'.length] as const;
      const content = text.context.parser.parseInline(words, start + sizes[0]);
      return text.addEnclosed('Comment', 'CommentMark', sizes, start, start + whole.length, content);
    },
  },
  {
    nodes: ['NoteTag'],
    starts: '#',
    parse(text, start) {
      const tag = tagAt(text.context.text, start - text.context.offset);
      return tag === null ? null : text.add('NoteTag', start, start + tag.length);
    },
  },
];
