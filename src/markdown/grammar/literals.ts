/** Self-contained inline constructs. Other delimiters cannot pair up across their boundaries. */
import type { InlineRule } from './inline-rule.ts';
import { isBetweenPrices } from './prices.ts';
import { tagAt } from './tag-spelling.ts';

/**
 * An unmatched backtick run scans the rest of the paragraph. That happens once per run length, so the length is capped.
 * A run directly after an escaped backtick closes nothing and could trigger the scan repeatedly, so its code span must
 * be short.
 */
export const codePattern = /(?<!(?<!\\)`)(`{1,16})(?!`)(?:(?<!`\1)[^]*?|[^]{0,100}?)(?<!`)\1(?!`)/y;

/** Pandoc's rule: no space just inside the dollar signs, and no digit after the closing one. */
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
