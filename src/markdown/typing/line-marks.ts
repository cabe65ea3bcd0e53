/** The marks at the start of a line: quotes, indentation, list marker, checkbox and heading level. */
import type { EditorState, Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { footnoteIndentation } from '../grammar/blocks.ts';
import { isOneOf, itemsAndQuotes, type NodeNames } from '../node-kinds.ts';
import { nodeAround } from './nodes.ts';
import { syntaxTree } from './syntax.ts';

/** In `> - [x] done`, `outer` is `> `, `marker` is `- ` and `box` is `[x] `. */
export interface LineMarks {
  readonly line: Line;
  /**
   * The prefix from the quotes and items that enclose the innermost item. If the line starts no item, everything before
   * any heading mark.
   */
  readonly outer: string;
  /** `- ` or `12. `. Empty unless the line begins an item. */
  readonly marker: string;
  /** `[ ] `, `[x] ` or empty. */
  readonly box: string;
  /** `## `, the `[!note] ` of a callout, the `[^1]: ` of a footnote, or empty. */
  readonly heading: string;
  /** The position after all these marks. */
  readonly textFrom: number;
}

/** Matches a list marker and checkbox at the start of text that is not yet in the note. */
export const itemStart = /^ *((?:[-+*]|\d{1,9}[.)]) )(\[[ xX]\] )?/;

/**
 * Parses the marks of the line at a position. A marker only counts if a space follows it, because `*` and `#` also
 * start bold text and tags.
 */
export function lineMarksAt(state: EditorState, position: number): LineMarks {
  const line = state.doc.lineAt(position);
  let end = 0;
  const take = (pattern: RegExp, nodes?: NodeNames): string => {
    const [mark = ''] = pattern.exec(line.text.slice(end)) ?? [];
    if (mark === '') return '';
    const start = line.from + end + mark.search(/\S|$/);
    if (nodes !== undefined && !isOneOf(syntaxTree(state).resolveInner(start, 1).name, nodes)) return '';
    end += mark.length;
    return mark;
  };
  let marker = '';
  for (;;) {
    const item = take(/^\s*(?:[-+*]|\d+[.)])\s/, ['ListMark']);
    if (item === '' && take(/^\s*> ?/, ['QuoteMark']) === '') break;
    marker = item.trimStart();
  }
  if (marker === '') end += indentationOf(state, line, end);
  if (marker === '') take(/^ +(?=\[[!^])/, ['CalloutMark', 'FootnoteLabel']);
  const outer = line.text.slice(0, end - marker.length);
  const box = marker === '' ? '' : take(/^\[[ xX]\]\s/, ['TaskMarker']);
  const heading =
    take(/^ *#{1,6}\s/, ['HeaderMark']) || take(/^\[[!^][^\]]+\][-+:]? /, ['CalloutMark', 'FootnoteLabel']);
  return { line, outer, marker, box, heading, textFrom: line.from + end };
}

/**
 * Returns how many spaces after `column` merely keep a line in its item or footnote.
 *
 *     '[^1]: a⏎⏎    b‸' " " → '[^1]: a⏎⏎    b ‸'
 *     '[^1]: a⏎⏎    ‸b' Enter → '[^1]: a⏎⏎    ⏎    ‸b'
 *     '‸[^1]: a⏎⏎    b  c' Find:"  " ReplaceAll:" " → '‸[^1]: a⏎⏎    b c'
 */
function indentationOf(state: EditorState, line: Line, column: number): number {
  const spaces = line.text.slice(column).search(/\S|$/);
  return spaces === 0 ? 0 : Math.max(0, Math.min(spaces, textColumnOf(state, line) - column));
}

/** The column at which the innermost item or footnote continues on this line, or 0. */
function textColumnOf(state: EditorState, line: Line): number {
  const columnOf = (position: number): number => position - state.doc.lineAt(position).from;
  const container = nodeAround(state, endOfText(line), -1, [...itemsAndQuotes, 'FootnoteDefinition']);
  if (container?.name === 'FootnoteDefinition' && container.from < line.from)
    return columnOf(container.from) + footnoteIndentation;
  const mark = itemAround(state, line)?.getChild('ListMark') ?? null;
  return mark === null ? 0 : columnOf(mark.to) + 1;
}

const endOfText = ({ from, text }: Line): number => from + text.trimEnd().length;

/** The innermost list item of a line. Null if there is none, or if a quote lies within the item. */
export function itemAround(state: EditorState, line: Line): SyntaxNode | null {
  const container = nodeAround(state, endOfText(line), -1, itemsAndQuotes);
  return container?.name === 'ListItem' && line.text !== '' ? container : null;
}

/** Replaces list markers with spaces, giving the prefix that keeps a new line in the same quotes and items. */
export const asIndentation = (marks: string): string => marks.replace(/[^\s>]/g, ' ');

/** The prefix for a continuation line of the same item or quote. */
export const continuationOf = ({ outer, marker }: LineMarks): string => asIndentation(outer + marker);

/** The prefix for the next list item. */
export function nextItemOf({ outer, marker, box }: LineMarks): string {
  return asIndentation(outer) + nextMarker(marker) + (box && '[ ] ');
}

export const nextMarker = (marker: string): string => marker.replace(/^\d+/, (number) => String(Number(number) + 1));

/** A blank line within the same quotes. */
export const blankLineOf = ({ outer }: LineMarks): string => asIndentation(outer).trimEnd();

export const isBlankOrEmptyQuote = ({ text }: Line): boolean => !/[^\s>]/.test(text);

export function linesBetween({ doc }: EditorState, from: number, to: number): Line[] {
  const first = doc.lineAt(from).number;
  return Array.from({ length: doc.lineAt(to).number - first + 1 }, (_, index) => doc.line(first + index));
}

/** The item before or after an item in its list. */
export function neighbourOf(item: SyntaxNode, direction: 1 | -1): SyntaxNode | null {
  let node: SyntaxNode | null = item;
  do node = direction === 1 ? node.nextSibling : node.prevSibling;
  while (node !== null && node.name !== 'ListItem');
  return node;
}
