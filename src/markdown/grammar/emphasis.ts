/** Paired delimiters for emphasis, strikethrough and highlights. */
import { InlineContext, type DelimiterType } from '@lezer/markdown';
import type { InlineRule, InlineText } from './inline-rule.ts';

const strikethrough: DelimiterType = { resolve: 'Strikethrough', mark: 'StrikethroughMark' };
const highlight: DelimiterType = { resolve: 'Highlight', mark: 'HighlightMark' };

const run = /([*_~=])\1*/y;
/** The longest delimiter run that counts as emphasis. Longer ones are fill-in blanks or decoration. */
const longestRun = 16;

export const emphasisRules: readonly InlineRule[] = [
  {
    nodes: ['Strikethrough', 'StrikethroughMark', 'Highlight', 'HighlightMark'],
    starts: '*_~=',
    parse(text, start) {
      const [marks = ''] = text.match(run, start) ?? [];
      const end = start + marks.length;
      if (marks.length <= longestRun) addRun(text, marks, start, end);
      return end;
    },
  },
];

function addRun(text: InlineText, marks: string, from: number, to: number): void {
  const { context } = text;
  const before = Array.from(context.slice(Math.max(context.offset, from - 2), from)).at(-1) ?? ' ';
  const [after = ' '] = context.slice(to, to + 2);
  const opens = flanks(after, before);
  const closes = flanks(before, after);
  // `2*3*4` is multiplication, not emphasis.
  if (/^\d\*\d$/.test(before + marks + after)) return;
  if (marks.startsWith('*')) text.addDelimiter(InlineContext.emphasisAsterisk, from, to, opens, closes);
  else if (marks === '~~') text.addDelimiter(strikethrough, from, to, opens, closes);
  // `a==b` is a comparison, not a highlight.
  else if (marks === '==' && !/^[a-z\d]{2}$/i.test(before + after))
    text.addDelimiter(highlight, from, to, opens, closes);
  // An underscore within a word is part of the word.
  else if (marks.startsWith('_') && !(isLetter(before) && isLetter(after)))
    text.addDelimiter(InlineContext.emphasisUnderscore, from, to, opens, closes);
}

const punctuation = /[\p{P}!-/:-@[-`{-~]/u;
const eastAsian = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\u3000-\u303f\uff00-\uffef]/u;
const isLetter = (character: string): boolean => !/[\s\p{P}\p{S}]/u.test(character);

/**
 * Whether a delimiter flanks the character `inner`. CommonMark requires a space outside a delimiter that has
 * punctuation inside, but Chinese, Japanese and Korean don't put one there.
 */
function flanks(inner: string, outer: string): boolean {
  if (/\s/.test(inner)) return false;
  return !punctuation.test(inner) || !isLetter(outer) || eastAsian.test(inner + outer);
}
