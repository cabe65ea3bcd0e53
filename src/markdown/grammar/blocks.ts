/** Block-level extensions to CommonMark, other than tables. */
import type { BlockContext, BlockParser, Element, Line, MarkdownConfig } from '@lezer/markdown';
import { knownNodes } from './inline-rule.ts';
import { isInSameContainer, lineContentOf } from './lines.ts';

/**
 * More deeply nested lines are parsed as plain text, so that walking the tree can't overflow the stack. A list counts
 * as two levels.
 */
const maxDepth = 64;

const footnoteStart = /^\[\^[^\s[\]]{1,100}\]:/;
export const footnoteIndentation = 4;

const tooDeep: BlockParser = {
  name: 'TooDeep',
  before: 'IndentedCode',
  parse: (context, line) => context.depth > maxDepth && addLine(context, line, 'Paragraph', []),
};

const task: BlockParser = {
  name: 'Task',
  after: 'SetextHeading',
  leaf(context, { content }) {
    if (!/^\[[ xX]\](?:\s|$)/.test(content) || context.parentType().name !== 'ListItem') return null;
    return {
      nextLine: () => false,
      finish(_context, leaf) {
        const { start, content: text } = leaf;
        const marker = context.elt('TaskMarker', start, start + 3);
        const children = [marker, ...context.parser.parseInline(text.slice(3), marker.to)];
        context.addLeafElement(leaf, context.elt('Task', start, start + text.length, children));
        return true;
      },
    };
  },
};

/** `> [!warning] Title` */
const calloutTitle: BlockParser = {
  name: 'CalloutTitle',
  parse(context, line) {
    if (context.parentType().name !== 'Blockquote') return false;
    const [mark] = /^\[![^\s[\]]{1,60}\](?![([])[+-]?/.exec(lineContentOf(line)) ?? [];
    const from = context.lineStart + line.pos;
    if (mark === undefined) return false;
    return addLine(context, line, 'CalloutTitle', [context.elt('CalloutMark', from, from + mark.length)]);
  },
};

/** `[^label]: text`, with further paragraphs indented below it. */
const footnote: BlockParser = {
  name: 'FootnoteDefinition',
  parse(context, line) {
    const [label] = footnoteStart.exec(lineContentOf(line)) ?? [];
    if (label === undefined) return false;
    const from = context.lineStart + line.pos;
    context.startComposite('FootnoteDefinition', line.pos);
    context.addElement(context.elt('FootnoteLabel', from, from + label.length));
    line.moveBase(line.skipSpace(line.pos + label.length));
    return null;
  },
  endLeaf: (_context, line) => footnoteStart.test(lineContentOf(line)),
};

function continuesFootnote(context: BlockContext, line: Line): boolean {
  if (line.next >= 0 && line.indent < line.baseIndent + footnoteIndentation) return false;
  line.moveBaseColumn(line.baseIndent + footnoteIndentation);
  // The `>` of a blank line may be the last part of the footnote, and Lezer expects a reused block to end with its line.
  const quoteMark = line.next < 0 ? line.markers.pop() : undefined;
  if (quoteMark !== undefined)
    line.addMarker(context.elt('QuoteMark', quoteMark.from, context.lineStart + line.text.length));
  return true;
}

/** A line such as `$$x$$ is small` is text with a formula in it. */
const beginsFormula = (line: Line): boolean => /^\$\$(?:(?!.*\$\$)|(?:(?!\$\$).)+\$\$\s*$)/.test(lineContentOf(line));
const beginsComment = (line: Line): boolean => /^%%(?!.*%%)/.test(lineContentOf(line));
/** A line such as `<!-- a --> b` is text with a comment in it. */
const beginsHtmlComment = (line: Line): boolean => /^<!--(?!.*?-->\s*\S)/.test(lineContentOf(line));

const formula: BlockParser = {
  name: 'BlockFormula',
  parse: (context, line) => beginsFormula(line) && addEnclosed(context, line, 'BlockFormula', '$$'),
  endLeaf: (_context, line) => beginsFormula(line),
};

const comment: BlockParser = {
  name: 'CommentBlock',
  parse: (context, line) => beginsComment(line) && addEnclosed(context, line, 'Comment', '%%'),
  // The `%%` may instead close a comment that was opened earlier in the paragraph.
  endLeaf: (_context, line, leaf) => beginsComment(line) && leaf.content.split('%%').length % 2 === 1,
};

const htmlComment: BlockParser = {
  name: 'HtmlComment',
  parse: (context, line) => beginsHtmlComment(line) && addEnclosed(context, line, 'Comment', '<!--', '-->'),
};

/** Makes the tag a block of its own, so that a horizontal rule below doesn't turn it into a heading. */
const detailsEnd: BlockParser = {
  name: 'DetailsEnd',
  parse: (context, line) => /^<\/details>\s*$/i.test(lineContentOf(line)) && addLine(context, line, 'Paragraph', []),
};

/** Keeps a summary in one paragraph even if its `</summary>` starts a later line. */
const longSummary: BlockParser = {
  name: 'LongSummary',
  parse(context, line) {
    let text = lineContentOf(line);
    if (!/^(?:<details[^<>]*>\s*)?<summary[\s>](?!.*<\/summary>)/i.test(text)) return false;
    const from = context.lineStart + line.pos;
    let isClosed = false;
    while (
      context.nextLine() &&
      !isClosed &&
      line.next >= 0 &&
      line.markers.length === 0 &&
      isInSameContainer(context, line)
    ) {
      text += `\n${line.text}`;
      isClosed = /<\/summary>/i.test(line.text);
    }
    context.addElement(context.elt('Paragraph', from, from + text.length, context.parser.parseInline(text, from)));
    return true;
  },
};

/**
 * Lets an empty list item interrupt a paragraph, since every item starts out empty. Otherwise a lone dash would
 * underline the paragraph and turn it into a heading.
 */
const emptyItem: BlockParser = {
  name: 'EmptyItem',
  endLeaf: (_context, line) => /^(?:-\s*|(?:[+*]|1[.)])\s+)$/.test(lineContentOf(line)),
};

/** Lezer's own rule drops the `>` before a setext underline. */
const quotedUnderline: BlockParser = {
  name: 'QuotedUnderline',
  before: 'SetextHeading',
  leaf: () => ({
    nextLine(context, line, leaf) {
      const isQuoted = line.markers.length > 0 && isInSameContainer(context, line) && line.indent < line.baseIndent + 4;
      const underline = isQuoted ? /^(?:=+|-+)(?=\s*$)/.exec(lineContentOf(line))?.[0] : undefined;
      if (underline === undefined) return false;
      const from = context.lineStart + line.pos;
      const mark = context.elt('HeaderMark', from, from + underline.length);
      const children = [...context.parser.parseInline(leaf.content, leaf.start), ...line.markers, mark];
      const name = underline.startsWith('=') ? 'SetextHeading1' : 'SetextHeading2';
      context.addLeafElement(leaf, context.elt(name, leaf.start, context.lineStart + line.text.length, children));
      context.nextLine();
      return true;
    },
    finish: () => false,
  }),
};

export const blockSyntax: MarkdownConfig = {
  defineNodes: knownNodes(
    { name: 'Task', block: true },
    { name: 'CalloutTitle', block: true },
    { name: 'FootnoteDefinition', block: true, composite: continuesFootnote },
    'BlockFormula',
    'TaskMarker',
    'CalloutMark',
    'FootnoteLabel',
  ),
  // Markdown inside HTML is still formatted. A line starting with a block-level tag still ends a paragraph.
  remove: ['HTMLBlock'],
  parseBlock: [
    tooDeep,
    task,
    calloutTitle,
    footnote,
    formula,
    comment,
    htmlComment,
    detailsEnd,
    longSummary,
    emptyItem,
    quotedUnderline,
  ],
};

/** Adds the rest of the line as a block. */
function addLine(context: BlockContext, line: Line, name: string, marks: readonly Element[]): true {
  const from = context.lineStart + line.pos;
  const textFrom = marks.at(-1)?.to ?? from;
  const content = context.parser.parseInline(line.text.slice(textFrom - context.lineStart), textFrom);
  context.addElement(context.elt(name, from, context.lineStart + line.text.length, [...marks, ...content]));
  context.nextLine();
  return true;
}

/**
 * Parses from the opening delimiter to the closing one, even across blank lines. An unclosed block becomes a paragraph,
 * so that no text is hidden.
 */
function addEnclosed(
  context: BlockContext,
  line: Line,
  name: 'BlockFormula' | 'Comment',
  opening: string,
  closing = opening,
): true {
  const from = context.lineStart + line.pos;
  const markName = name === 'Comment' ? 'CommentMark' : 'FormulaMark';
  const inline = (start: number, end?: number): Element[] =>
    context.parser.parseInline(line.text.slice(start, end), context.lineStart + start);
  const content: Element[] = [];
  for (let start = line.pos + opening.length; ; start = line.pos) {
    const close = line.text.indexOf(closing, start);
    const lineEnd = context.lineStart + line.text.length;
    if (name === 'Comment') for (const each of inline(start, close < 0 ? undefined : close)) content.push(each);
    if (close >= 0) {
      const to = context.lineStart + close + closing.length;
      const children = [
        context.elt(markName, from, from + opening.length),
        ...content,
        context.elt(markName, to - closing.length, to),
      ];
      const element = context.elt(name, from, to, children);
      context.addElement(context.elt('Paragraph', from, lineEnd, [element, ...inline(close + closing.length)]));
      context.nextLine();
      return true;
    }
    if (!context.nextLine() || !isInSameContainer(context, line)) {
      context.addElement(context.elt('Paragraph', from, lineEnd, content));
      return true;
    }
    content.push(...line.markers);
  }
}
