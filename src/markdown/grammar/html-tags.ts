/** The HTML tags that notes render. Their attributes are ignored, and all other HTML is shown as plain text. */
import type { DelimiterType } from '@lezer/markdown';
import type { InlineRule, InlineText } from './inline-rule.ts';

/** Maps each `TaggedText` tag to the element that renders it. */
const elementsOfTags = new Map([
  ['kbd', 'kbd'],
  ['u', 'u'],
  ['ins', 'u'],
  ['mark', 'mark'],
  ['b', 'strong'],
  ['strong', 'strong'],
  ['i', 'em'],
  ['em', 'em'],
  ['s', 'del'],
  ['del', 'del'],
  ['strike', 'del'],
]);

const pairOf = (node: string): DelimiterType => ({ resolve: node, mark: 'TagMark' });
const summary = pairOf('Summary');
const pairs = new Map([
  ['sub', pairOf('Subscript')],
  ['sup', pairOf('Superscript')],
  ['summary', summary],
  ...Array.from(elementsOfTags.keys(), (name) => [name, pairOf('TaggedText')] as const),
]);

const attributes = String.raw`(?:\s+[a-z:_][\w.:-]*(?:\s*=\s*(?:[^\s"'=<>\x60]+|'[^'<]*'|"[^"<]*"))?)*\s*`;
const openingTag = new RegExp(String.raw`<([a-z][\w-]*)${attributes}/?>`, 'iy');
const closingTag = /<\/([a-z]+)>/iy;
/** Punctuation on a keycap is not Markdown: `<kbd>*</kbd>`, `<kbd>\</kbd>`. */
const keyWithSign = /<kbd>[!-/:-@[-`{-~]<\/kbd>/iy;

/**
 * These tags only count at the start or end of a line, or with a summary, so that "Use <details> here" remains plain
 * text.
 */
const detailsStart = new RegExp(
  String.raw`<details${attributes}>(?=\s*<summary[\s>])|(?<=^[ \t]*)<details${attributes}>(?=[ \t]*$|.{0,2000}</details>)`,
  'imy',
);
const detailsEnd = /(?<=\S|^[ \t]*|<\/summary>[^]{0,500})<\/details>(?=[ \t]*(?:$|<\/?details))/imy;
const summaryStart = /(?<=^\s*|<details[^<>]*>\s*)/iy;

/** Matches each tag that may be hidden. */
export const hiddenTagPattern = String.raw`</?(?:${[...pairs.keys(), 'details'].join('|')})(?:\s[^<]*?)?>`;

/** Returns the name of the element that shows a `TaggedText` with this opening tag. */
export const elementOfTag = (tag: string): string =>
  elementsOfTags.get(/\w+/.exec(tag)?.[0].toLowerCase() ?? '') ?? 'span';

export const tagRules: readonly InlineRule[] = [
  {
    nodes: ['DetailsStart', 'DetailsEnd'],
    starts: '<',
    parse(text, start) {
      if (text.match(/<\/?details/iy, start) === null) return null;
      return text.addMatch('DetailsStart', detailsStart, start) ?? text.addMatch('DetailsEnd', detailsEnd, start);
    },
  },
  {
    nodes: ['Subscript', 'Superscript', 'Summary', 'TaggedText', 'TagMark', 'HTMLTag'],
    starts: '<',
    parse: (text, start) => addKeyWithSign(text, start) ?? addOpeningTag(text, start) ?? addClosingTag(text, start),
  },
];

function addKeyWithSign(text: InlineText, start: number): number | null {
  const [key] = text.match(keyWithSign, start) ?? [];
  if (key === undefined) return null;
  return text.addEnclosed('TaggedText', 'TagMark', ['<kbd>'.length, '</kbd>'.length], start, start + key.length);
}

function addOpeningTag(text: InlineText, start: number): number | null {
  const [tag, name = ''] = text.match(openingTag, start) ?? [];
  if (tag === undefined) return null;
  const end = start + tag.length;
  const pair = pairs.get(name.toLowerCase());
  // The node stops the attributes of unsupported HTML from being parsed as tags or emphasis.
  if (pair === undefined || (pair === summary && text.match(summaryStart, start) === null))
    return text.add('HTMLTag', start, end);
  text.addDelimiter(pair, start, end, true, false);
  return end;
}

function addClosingTag(text: InlineText, start: number): number | null {
  const [tag = '', name = ''] = text.match(closingTag, start) ?? [];
  const pair = pairs.get(name.toLowerCase());
  if (pair === undefined) return null;
  text.addDelimiter(pair, start, start + tag.length, false, true);
  return start + tag.length;
}
