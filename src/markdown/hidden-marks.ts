/** Defines which characters are hidden from readers. Shared by the editor, exports, previews and search. */
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';
import { decodeHTMLStrict } from 'entities/decode';
import type { TextRange } from '../notes/text/text-range.ts';
import { showsCalloutType } from './callouts.ts';
import { imageNodes, isOneOf, nameOf, nodeMatcher } from './node-kinds.ts';
import { urlNodeOf, isFirstBlock, linkTextOf, type ParsedNote } from './parsed-note.ts';

export interface HiddenMark extends TextRange {
  /** The text that readers see instead. Empty for most marks. */
  readonly shown: string;
}

const mark = (from: number, to: number, shown = ''): HiddenMark => ({ from, to, shown });
const none: readonly HiddenMark[] = [];

/** These nodes are either shown verbatim or hidden by their parent. */
// prettier-ignore
const hasNoOwnMarks = nodeMatcher([
  'Document', 'Section', 'Blockquote', 'BulletList', 'OrderedList', 'ListItem', 'FootnoteDefinition', 'Table',
  'TableHeader', 'TableRow', 'Paragraph', 'TableCell', 'ATXHeading1', 'ATXHeading2', 'ATXHeading3', 'ATXHeading4',
  'ATXHeading5', 'ATXHeading6', 'SetextHeading1', 'SetextHeading2', 'LinkReference', 'CodeBlock', 'FrontMatter',
  'Comment', 'NoteTag', 'URL', 'BlockId', 'HTMLTag', 'CalloutMark', 'CodeMark', 'FormulaMark', 'CommentMark',
  'LinkMark', 'EmphasisMark', 'StrikethroughMark', 'HighlightMark', 'TagMark', 'TaskMarker', 'CodeInfo', 'CodeIndent',
  'CodeText', 'PropertyName', 'LinkLabel', 'ImageSize', 'LinkTitle', 'HTMLBlock', 'CommentBlock',
  'ProcessingInstructionBlock', 'ProcessingInstruction',
]);

/** Returns a node's own marks in document order, excluding those of its descendants. */
export function hiddenMarksOf(ref: SyntaxNodeRef, note: ParsedNote): readonly HiddenMark[] {
  const name = nameOf(ref);
  if (hasNoOwnMarks(name)) return none;
  const { from, to } = ref;
  switch (name) {
    case 'Emphasis':
    case 'StrongEmphasis':
    case 'Strikethrough':
    case 'Highlight':
    case 'Subscript':
    case 'Superscript':
    case 'TaggedText':
    case 'Autolink':
    case 'InlineFormula':
    case 'BlockFormula':
      return [mark(from, ref.node.firstChild?.to ?? from), mark(ref.node.lastChild?.from ?? to, to)];
    case 'Summary':
      return summaryMarks(ref.node, note);
    case 'InlineCode':
      return codeMarks(ref.node, note);
    case 'FencedCode':
      return ref.node.getChildren('CodeMark').map((fence) => mark(fence.from, fence.to));
    case 'Escape':
    case 'HardBreak':
    case 'InlineFootnote':
      return [mark(from, from + 1)];
    case 'Entity': {
      const character = decodeHTMLStrict(note.textOf(ref));
      return character === note.textOf(ref) ? none : [mark(from, to, character)];
    }
    case 'LineBreak':
      return [mark(from, to, '\n')];
    case 'Link':
    case 'Image':
      return linkMarks(ref.node, note);
    case 'Reference':
    case 'ImageReference':
      return note.definitionOf(ref.node) === null ? none : linkMarks(ref.node, note);
    case 'NoteLink':
      return noteLinkMarks(ref, note);
    case 'FootnoteReference':
      return note.definitionOf(ref.node) === null ? none : [mark(from, from + 2), mark(to - 1, to)];
    case 'FootnoteLabel':
      return [mark(from, from + 2), mark(to - 2, to)];
    case 'HeaderMark': {
      const isOpening = ref.node.parent?.from === from;
      const isSpaced = !isOpening && note.slice(from - 1, from + 1) === ' #';
      return [isOpening ? withSpace(ref, note) : mark(isSpaced ? from - 1 : from, to)];
    }
    case 'QuoteMark':
      return [withSpace(ref, note)];
    case 'ListMark': {
      const number = ref.node.parent === null ? null : note.numberOf(ref.node.parent);
      return [withSpace(ref, note, number === null ? '' : `${number}${note.slice(to - 1, to)} `)];
    }
    case 'Task':
      return isFirstBlock(ref.node) ? [withSpace({ from, to: from + 3 }, note)] : none;
    case 'CalloutTitle':
      return isFirstBlock(ref.node) ? calloutMarks(ref.node, note) : none;
    case 'TableDelimiter':
      return [mark(from, to, ' ')];
    case 'HorizontalRule':
    case 'FrontMatterMark':
    case 'DetailsStart':
    case 'DetailsEnd':
    case 'PassageMark':
    case 'CriticComment':
      return [mark(from, to)];
  }
}

function withSpace({ from, to }: TextRange, note: ParsedNote, shown = ''): HiddenMark {
  return mark(from, /[ \t]/.test(note.slice(to, to + 1)) ? to + 1 : to, shown);
}

/** Returns a `<summary>` element's hidden tags. Any text after the closing tag is shown on a new line. */
function summaryMarks({ from, to, firstChild, lastChild }: SyntaxNode, note: ParsedNote): HiddenMark[] {
  const endsLine = /^[ \t]*(?:$|\n)/.test(note.slice(to, to + 80));
  return [mark(from, firstChild?.to ?? from), mark(lastChild?.from ?? to, to, endsLine ? '' : '\n')];
}

/**
 * Returns inline code's hidden marks. These include a padding space at each end, which separates backticks in the code
 * from the delimiters. In a table, `\|` means a pipe even in code.
 */
function codeMarks(code: SyntaxNode, note: ParsedNote): HiddenMark[] {
  const from = code.firstChild?.to ?? code.from;
  const to = code.lastChild?.from ?? code.to;
  const text = note.slice(from, to);
  const padding = text.startsWith(' ') && text.endsWith(' ') && text.trim() !== '' ? 1 : 0;
  const escapes = text.includes('\\|') && isInTable(code) ? [...text.matchAll(/\\\|/g)] : [];
  const backslashes = escapes.map(({ index }) => mark(from + index, from + index + 1));
  return [mark(code.from, from + padding), ...backslashes, mark(to - padding, code.to)];
}

export function isInTable(node: SyntaxNode): boolean {
  let block = node.parent;
  while (block !== null && !block.type.is('Block')) block = block.parent;
  return block?.name === 'Table';
}

/**
 * Returns a link's hidden marks. A link without text shows its URL, except for an attached image, whose file name means
 * nothing to readers.
 */
function linkMarks(link: SyntaxNode, note: ParsedNote): readonly HiddenMark[] {
  const text = linkTextOf(link);
  const isPicture = isOneOf(link.name, imageNodes) && note.destinationOf(link)?.address.startsWith('attachments/');
  const shown = text.from < text.to || isPicture === true ? text : urlNodeOf(link);
  return shown === null ? none : [mark(link.from, shown.from), mark(shown.to, link.to)];
}

/**
 * Returns a `[[link]]`'s hidden marks. It shows its label, or else its target. For an embedded image, the label is
 * really a size.
 */
function noteLinkMarks(link: TextRange, note: ParsedNote): readonly HiddenMark[] {
  const { from = link.from, label = null } = note.noteLinkOf(link) ?? {};
  const end = link.to - 2;
  const isSize = from > link.from && /^\s*\d+(?:x\d+)?$/.test(label ?? '');
  const showsTarget = label === null || label.trim() === '' || isSize;
  return [mark(link.from, showsTarget ? from + 2 : end - label.length), mark(end, link.to)];
}

function calloutMarks(title: SyntaxNode, note: ParsedNote): readonly HiddenMark[] {
  const type = title.firstChild ?? title;
  if (!showsCalloutType(title, note)) return [withSpace(type, note)];
  return [mark(type.from, type.from + 2), mark(type.from + note.textOf(type).indexOf(']'), type.to)];
}
