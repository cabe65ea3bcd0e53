/** The decorations for each kind of Markdown node. */
import { Decoration } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { nameOf, nodeMatcher, type NodeName } from '../../../src/markdown/node-kinds.ts';
import { isFirstBlock } from '../../../src/markdown/parsed-note.ts';
import { highlightCode } from './code-highlighting.ts';
import { decorateDiagram } from './diagrams.ts';
import { foldProperties } from './folded-properties.ts';
import { decorateAside, decorateFootnote } from './footnotes.ts';
import { decorateFormula } from './formulas.ts';
import { decorateDetailsTag, decorateTaggedText } from './html-tags.ts';
import { decorateImage } from './images.ts';
import { decorateListItem } from './list-items.ts';
import { decorateLink } from './links.ts';
import type { Nesting } from './nesting.ts';
import { decorateNoteLink, decorateTag } from './note-links.ts';
import type { Preview } from './preview.ts';
import { decorateTable } from './tables.ts';

const line = (name: string): Decoration => Decoration.line({ class: name });
const mark = (name: string): Decoration => Decoration.mark({ class: name });

const headings = [1, 2, 3, 4, 5, 6].map((level) =>
  Decoration.line({ class: `cm-heading cm-h${level}`, attributes: { role: 'heading', 'aria-level': String(level) } }),
);

/** Styles applied to every line of a node. */
const lineStyles: Readonly<Partial<Record<NodeName, Decoration>>> = {
  ...Object.fromEntries(headings.map((heading, index) => [`ATXHeading${index + 1}`, heading])),
  HorizontalRule: line('cm-rule'),
  FencedCode: line('cm-code'),
  CodeBlock: line('cm-code'),
  FrontMatter: line('cm-front-matter'),
  FrontMatterMark: line('cm-front-matter-edge'),
  FootnoteDefinition: line('cm-footnote-text'),
};

/** Styles applied to a node's text. Those that need no element of their own are in `markdown-language.ts`. */
const textStyles: Readonly<Partial<Record<NodeName, Decoration>>> = {
  Highlight: mark('cm-highlight'),
  Subscript: mark('cm-subscript'),
  Superscript: mark('cm-superscript'),
  Summary: mark('cm-summary'),
  Comment: mark('cm-comment'),
  BlockId: mark('cm-aside'),
  LinkReference: mark('cm-aside'),
  CodeInfo: mark('cm-code-label'),
};

/** These nodes only need the styles above, and to have their marks hidden. */
// prettier-ignore
const isPlain = nodeMatcher([
  'BulletList', 'OrderedList', 'FootnoteDefinition', 'TableHeader', 'TableRow', 'Paragraph', 'TableCell', 'ATXHeading1',
  'ATXHeading2', 'ATXHeading3', 'ATXHeading4', 'ATXHeading5', 'ATXHeading6', 'LinkReference', 'Emphasis',
  'StrongEmphasis', 'Strikethrough', 'Highlight', 'Subscript', 'Superscript', 'Summary', 'Comment', 'InlineCode',
  'Entity', 'LineBreak', 'BlockId', 'HTMLTag', 'HardBreak', 'CalloutMark', 'CodeMark',
  'FormulaMark', 'CommentMark', 'LinkMark', 'EmphasisMark', 'StrikethroughMark', 'HighlightMark', 'TagMark',
  'TaskMarker', 'CodeInfo', 'PropertyName', 'LinkLabel', 'ImageSize', 'LinkTitle', 'HTMLBlock',
  'CommentBlock', 'ProcessingInstructionBlock', 'ProcessingInstruction',
]);

const underline = line('cm-underline');
const firstOfBox = line('cm-code-first');
const lastOfBox = line('cm-code-last');
const calloutType = mark('cm-callout-type');

/** Decorates a node. Returns false if its children are already handled and should be skipped. */
export function decorate(node: SyntaxNodeRef, preview: Preview, nesting: Nesting): boolean | undefined {
  const { from, to } = node;
  const name = nameOf(node);
  if (name === 'Document' || name === 'Section' || !preview.isFirstVisit(name, from, to)) return undefined;
  if (name === 'FencedCode' && decorateDiagram(node, preview)) return false;
  if (name === 'FrontMatter' && foldProperties(node, preview)) return false;
  const lineStyle = lineStyles[name];
  const textStyle = textStyles[name];
  if (lineStyle !== undefined) preview.eachLine(from, to, (each) => preview.add(lineStyle, each.from));
  if (textStyle !== undefined) preview.add(textStyle, from, to);
  if (isPlain(name)) return void preview.hideMarks(node);
  switch (name) {
    case 'SetextHeading1':
    case 'SetextHeading2':
      return decorateUnderlined(node, preview);
    case 'HeaderMark':
    case 'QuoteMark':
    case 'HorizontalRule':
      return void preview.hideMarks(node, preview.doc.lineAt(from));
    case 'FrontMatterMark':
      // Ctrl+Home puts the cursor at 0, where it cannot change the marks.
      return void preview.hideMarks(node, { from: Math.max(from, 1), to });
    case 'Image':
    case 'ImageReference':
      return void (decorateImage(node.node, preview) || decorateLink(node.node, preview));
    case 'Link':
    case 'Reference':
    case 'Autolink':
    case 'URL':
      return decorateLink(node.node, preview);
    case 'NoteLink':
      return decorateNoteLink(node.node, preview);
    case 'NoteTag':
      return decorateTag(node.node, preview);
    case 'FootnoteReference':
    case 'FootnoteLabel':
      return decorateFootnote(node, preview);
    case 'InlineFootnote':
      return decorateAside(node, preview);
    // Unlike other marks, these stay hidden at the cursor.
    case 'PassageMark':
    case 'CriticComment':
      return void preview.hide(from, to);
    case 'Escape':
      return decorateEscape(node, preview);
    case 'TaggedText':
      return decorateTaggedText(node, preview);
    case 'DetailsStart':
    case 'DetailsEnd':
      return decorateDetailsTag(node, preview);
    case 'Blockquote':
      return void nesting.addQuote(node.node);
    case 'CalloutTitle':
      return decorateCalloutTitle(node, preview);
    case 'ListItem':
      return decorateListItem(node.node, preview, nesting);
    case 'FencedCode':
    case 'CodeBlock':
    case 'FrontMatter':
      return decorateBox(node, preview);
    case 'CodeText':
      return void nesting.addCode(node.node);
    case 'CodeIndent':
      return void (preview.isTouched(from, to - 1) || preview.hide(from, to));
    case 'InlineFormula':
    case 'BlockFormula':
      return decorateFormula(node, preview);
    case 'Table':
      return decorateTable(node.node, preview);
    // The item or the table has replaced these marks.
    case 'ListMark':
    case 'Task':
    case 'TableDelimiter':
      return undefined;
    default:
      return name satisfies never;
  }
}

/** A Setext heading's underline becomes a thin line, which is blank unless the cursor is on it. */
function decorateUnderlined({ name, from, to }: SyntaxNodeRef, preview: Preview): undefined {
  const heading = headings[name === 'SetextHeading1' ? 0 : 1];
  preview.eachLine(from, to, (each) => {
    if (heading !== undefined) preview.add(each.to < to ? heading : underline, each.from);
  });
}

/** The typing rules add backslashes that people must not see, so an escaped symbol is a single character even at the cursor. */
function decorateEscape({ from, to }: SyntaxNodeRef, preview: Preview): undefined {
  preview.hide(from, from + 1);
  preview.skip(from, to);
}

function decorateCalloutTitle({ node }: SyntaxNodeRef, preview: Preview): undefined {
  const type = node.firstChild;
  if (type === null || !isFirstBlock(node) || preview.isLineTouched(node.from)) return;
  preview.add(calloutType, type.from, type.to);
  preview.hideMarks(node);
}

function decorateBox(node: SyntaxNodeRef, preview: Preview): undefined {
  preview.add(firstOfBox, preview.doc.lineAt(node.from).from);
  preview.add(lastOfBox, preview.doc.lineAt(node.to).from);
  preview.hideMarks(node);
  highlightCode(node.node, preview);
}
