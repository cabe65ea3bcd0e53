/**
 * Links, images and footnotes. Brackets without a destination always become a `Reference`, whether or not the note
 * defines it. A paragraph's tree is therefore independent of its context, and the editor can reuse it. `ParsedNote`
 * resolves the definitions.
 */
import type { BlockContext, DelimiterType, Element, LeafBlock, MarkdownConfig } from '@lezer/markdown';
import { noteLinkAt } from '../../notes/text/tags-and-links.ts';
import type { InlineRule, InlineText } from './inline-rule.ts';

const inParentheses = (inner: string): string => String.raw`(?:[^\s()\\]|\\\S|\(${inner}\))`;
const bareAddress = `${inParentheses(`${inParentheses(`${inParentheses(String.raw`[^\s()]*`)}*`)}*`)}+`;
const address = String.raw`<(?:[^<>\\\n]|\\.)*>|(?!<)${bareAddress}`;
const title = String.raw`"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'|\((?:[^()\\]|\\[^])*\)`;
const destination = new RegExp(String.raw`\(\s*(?:(${address})(?:\s+(${title}))?\s*)?\)`, 'dy');
/** A second pair of brackets that contains Markdown syntax is separate text, not a label. */
const label = /\[(?!\^)(?:[^[\]\\*`$~]|\\.){0,999}\](?!\()/y;
const opening = /[!^]?\[/y;
const footnote = /\[\^[^\s[\]]{1,100}\](?!\()/y;
const imageSize = /\\?\|\s*\d{1,4}(?:x\d{1,4})?$/;

const mailbox = String.raw`[a-z\d][\w.+-]{0,63}@[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63}){1,8}`;
const autolink = new RegExp(String.raw`<(?:[a-z][a-z\d+.-]{1,31}:[^\s<>]*|${mailbox})>`, 'iy');
const bareMailbox = new RegExp(`(?:mailto:)?${mailbox}`, 'iy');
const webAddressStart = /(?:https?:\/\/|www\.)[\p{L}\p{N}]/iuy;
/** Chinese doesn't put a space after a URL, so Chinese punctuation also ends one. */
const webAddressEnd = /\*\*|~~|%%|\[\[|[\s<>"`\\，。、；：！？（）【】《》「」“”]|$/y;

/**
 * Distinguishes a URL from a word: `[Bo]: disagrees` is a line from meeting minutes, and `[[Plan]](draft)` is a link
 * followed by an aside.
 */
const looksLikeAddress = (text: string): boolean => /^[<#/]|^[a-z][\w+.-]*:\S|^[!-~]+\/|\S\.[a-z]{2}/i.test(text);

const bracket: DelimiterType = {};

export const linkRules: readonly InlineRule[] = [
  { nodes: ['NoteLink'], starts: '![', parse: noteLink },
  {
    nodes: ['FootnoteReference'],
    starts: '[',
    parse: (text, start) => text.addMatch('FootnoteReference', footnote, start),
  },
  { nodes: [], starts: '!^[', parse: openBracket },
  { nodes: ['Reference', 'ImageReference', 'InlineFootnote', 'ImageSize'], starts: ']', parse: closeBracket },
  {
    nodes: ['Autolink'],
    starts: '<',
    parse(text, start) {
      const end = start + (text.match(autolink, start)?.[0].length ?? 0);
      if (end === start) return null;
      return text.addEnclosed('Autolink', 'LinkMark', 1, start, end, [text.context.elt('URL', start + 1, end - 1)]);
    },
  },
  {
    nodes: ['URL'],
    starts: '',
    parse: (text, start) => bareUrl(text, start) ?? text.addMatch('URL', bareMailbox, start),
  },
];

/** An embedded note (`![[Title]]`) is a link too. */
function noteLink(text: InlineText, start: number): number | null {
  const { context } = text;
  const isEmbedded = text.match(/(?<![a-z\d])!/iy, start) !== null;
  const link = noteLinkAt(context.text, start - context.offset + (isEmbedded ? 1 : 0));
  if (link === null) return null;
  const end = context.offset + link.to;
  // `[[1]](https://example.org)` is a link with brackets in its text.
  return looksLikeAddress(text.match(destination, end)?.[1] ?? '') ? null : text.add('NoteLink', start, end);
}

function openBracket(text: InlineText, start: number): number | null {
  const { context } = text;
  const end = start + (text.match(opening, start)?.[0].length ?? 0);
  if (end === start) return null;
  const isPunctuation =
    end - start === 2 &&
    (text.match(footnote, start + 1) !== null || noteLinkAt(context.text, start + 1 - context.offset) !== null);
  if (isPunctuation || !text.addDelimiter(bracket, start, end, true, false)) return null;
  text.brackets.push(start);
  return end;
}

function closeBracket(text: InlineText, close: number): number | null {
  const { context } = text;
  const opened = text.brackets.pop();
  const index = opened === undefined ? null : context.findOpeningDelimiter(bracket);
  if (opened === undefined || index === null) return null;
  const sign = context.slice(opened, opened + 1);
  const isImage = sign === '!';
  const mayLink = isImage || text.lastLink < opened;
  const target = mayLink ? text.match(destination, close + 1) : null;
  const from = sign === '^' && target !== null ? opened + 1 : opened;
  const textFrom = opened + (sign === '[' ? 1 : 2);
  const content = context.takeContent(index);
  const size = isImage ? imageSize.exec(context.slice(Math.max(textFrom, close - 16), close))?.[0] : undefined;
  const textTo = close - (size?.length ?? 0);
  const children = [
    context.elt('LinkMark', from, textFrom),
    ...content.filter(({ to }) => to <= textTo),
    ...(size === undefined ? [] : [context.elt('ImageSize', textTo, close)]),
    context.elt('LinkMark', close, close + 1),
  ];
  if (target !== null) {
    if (!isImage) text.lastLink = from;
    const end = close + 1 + target[0].length;
    children.push(context.elt('LinkMark', close + 1, close + 2));
    children.push(...groupsOf(target, ['URL', 'LinkTitle'], context, context.offset));
    return text.add(isImage ? 'Image' : 'Link', from, end, [...children, context.elt('LinkMark', end - 1, end)]);
  }
  if (sign === '^') return text.add('InlineFootnote', from, close + 1, children);
  const end = close + 1 + (mayLink ? (text.match(label, close + 1)?.[0].length ?? 0) : 0);
  if (end > close + 1) children.push(context.elt('LinkLabel', close + 1, end));
  return text.add(isImage ? 'ImageReference' : 'Reference', from, end, children);
}

/** Creates a node for each capture group that matched. The pattern needs the `d` flag. */
function groupsOf(
  match: RegExpExecArray,
  names: readonly string[],
  context: Pick<BlockContext, 'elt'>,
  offset: number,
): Element[] {
  return names.flatMap((name, group) => {
    const range = match.indices?.[group + 1];
    return range === undefined ? [] : context.elt(name, offset + range[0], offset + range[1]);
  });
}

/** A bare URL ends at an unmatched closing bracket, and excludes trailing punctuation. */
function bareUrl(text: InlineText, start: number): number | null {
  if (text.match(webAddressStart, start) === null) return null;
  const { context } = text;
  let end = start;
  // A single regex would scan past that bracket for every URL in `www.a)www.a)…`.
  for (let position = start, depth = 0; depth >= 0 && text.match(webAddressEnd, position) === null; position += 1) {
    const character = context.slice(position, position + 1);
    if ('(['.includes(character)) depth += 1;
    else if (')]'.includes(character)) depth -= 1;
    if (depth >= 0 && !"?!.,:;*_~'".includes(character)) end = position + 1;
  }
  // A trailing `==` either closes a highlight or is Base64 padding.
  const endsHighlight = context.slice(start, end).endsWith('==') && text.match(/(?<===[^=]{0,500})/y, start) !== null;
  return text.add('URL', start, end - (endsHighlight ? 2 : 0));
}

const definition = new RegExp(
  String.raw`^(\[(?!\^|\s*\])(?:[^[\]\\]|\\.){1,999}\]):\s*(${address})(?:\s+(${title}))?\s*$`,
  'd',
);
/**
 * The maximum number of lines in a link definition. Real ones are short, and every extra line retests the whole
 * paragraph.
 */
const maxLines = 5;

/** `[label]: address "title"`. Replaces Lezer's rule, which treats any single word as a URL. */
export const definitionSyntax: MarkdownConfig = {
  parseBlock: [
    {
      name: 'LinkReference',
      leaf(_context, { content }) {
        if (!content.startsWith('[')) return null;
        let lines = 0;
        return {
          nextLine: (context, line, leaf) =>
            (lines += 1) <= maxLines &&
            !definition.test(`${leaf.content}\n${line.text.slice(line.pos)}`) &&
            addDefinition(context, leaf),
          finish: (context, leaf) => lines < maxLines && addDefinition(context, leaf),
        };
      },
    },
  ],
};

function addDefinition(context: BlockContext, leaf: LeafBlock): boolean {
  const match = definition.exec(leaf.content);
  if (match === null || !looksLikeAddress(match[2] ?? '')) return false;
  const children = groupsOf(match, ['LinkLabel', 'URL', 'LinkTitle'], context, leaf.start);
  context.addLeafElement(leaf, context.elt('LinkReference', leaf.start, leaf.start + leaf.content.length, children));
  return true;
}
