/** Adapts typed or pasted text to the line where it is inserted. `keep-marks.ts` explains the examples. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { contentOf, frameAt, editableRangesOf, type Frame } from './frames.ts';
import { endsWithHardBreak } from './hard-breaks.ts';
import {
  asIndentation,
  continuationOf,
  isBlankOrEmptyQuote,
  itemStart,
  lineMarksAt,
  nextMarker,
  type LineMarks,
} from './line-marks.ts';
import { clamp, isLiteralAt } from './nodes.ts';
import { isRemark, isSummary, pairsAround } from './pairs.ts';
import { asItems, hasSeparateLines } from './pasted-items.ts';
import { cellsOf } from './table-cells.ts';

export interface Insertion {
  readonly at: number;
  readonly text: string;
  /** Text to insert after the cursor. */
  readonly after?: string;
  /** Existing line markers that the text replaces with its own. */
  readonly replaces?: TextRange;
}

/** `isPasted` means that the text's lines still need the markers of the enclosing quote or list. */
export function insertionOf(state: EditorState, at: number, text: string, isPasted: boolean): Insertion {
  const frame = frameAt(state, at);
  const marks = lineMarksAt(state, at);
  if (frame?.name === 'Table') return intoTable(state, frame, at, text);
  if (frame !== null) return intoFrame(state, frame, at, isPasted ? indented(text, continuationOf(marks)) : text);
  if (!isPasted) return typedMarker(state, marks, at, text) ?? { at, text };
  if (needsOneLine(state, at)) return { at, text: inOneLine(text) };
  const withMarker = isLiteralAt(state, at) ? null : pastedMarker(marks, at, text);
  return withMarker ?? { at: beforeHardBreak(state, at), text: indented(text, continuationOf(marks)) };
}

/**
 * A line break would break out of a summary, remark, formula or URL. Inline code is the exception, since multi-line
 * code is better off outside it.
 *
 *     'a %%b‸%%' Paste:"c⏎d⏎" → 'a %%bc d‸%%'
 *     '$y = ‸z$' Paste:"x+⏎" → '$y = x+‸z$'
 *     '[a](‸)' Paste:"/b⏎" → '[a](/b‸)'
 */
function needsOneLine(state: EditorState, at: number): boolean {
  const pairs = pairsAround(state, at);
  if (pairs.some((pair) => isSummary(pair) || isRemark(pair))) return true;
  return pairs.length > 0 && pairs.at(-1)?.kind !== 'code' && isLiteralAt(state, at);
}

const inOneLine = (text: string): string => (text.includes('\n') ? text.trim().replace(/\s*\n\s*/g, ' ') : text);

/**
 * The hidden backslash at the end of a line would escape the first pasted mark, and keep two pairs from joining.
 *
 *     '**a**\‸⏎c' Paste:"**b**" → '**ab**‸\⏎c'
 */
const beforeHardBreak = (state: EditorState, at: number): number =>
  at === state.doc.lineAt(at).to && endsWithHardBreak(state, at) ? at - 1 : at;

/**
 * A pipe would start a new cell, and a line break would end the table.
 *
 *     '|a|⏎|-|⏎|b‸|' "|" → '|a|⏎|-|⏎|b\|‸|'
 *     '|a|⏎|-|⏎|b‸|' Paste:"c⏎d" → '|a|⏎|-|⏎|bc d‸|'
 */
function intoTable(state: EditorState, frame: Frame, at: number, text: string): Insertion {
  const line = state.doc.lineAt(at);
  const cells = cellsOf(state, line.number === frame.first.number + 1 ? frame.first : line);
  const cell = cells.find(({ between }) => at <= between.to) ?? cells.at(-1);
  // The user may be typing the row by hand, adding its closing pipe or its next cell.
  const isWritingRow =
    at === line.to && (text === '|' || cell === undefined || cells.length < cellsOf(state, frame.first).length);
  if (cell === undefined || isWritingRow) return { at, text };
  const oneLine = inOneLine(text);
  const isInCell = at >= cell.between.from && at <= cell.between.to;
  const isEscaped = text === '|' && state.sliceDoc(at - 1, at) === '\\';
  return { at: isInCell ? at : clamp(at, cell), text: isEscaped ? text : oneLine.replace(/(?<!\\)\|/g, '\\|') };
}

/**
 * Text typed at a fence gets its own line. Front matter must stay at the start of the note, and an underline directly
 * below its heading.
 *
 *     '‸```⏎a⏎```' "b" → 'b‸⏎```⏎a⏎```'
 *     '```⏎a⏎```‸' "b" → '```⏎a⏎```⏎b‸'
 */
function intoFrame(state: EditorState, frame: Frame, at: number, text: string): Insertion {
  const indentation = continuationOf(lineMarksAt(state, frame.from));
  const lineBreak = `\n${indentation}`;
  const inNewLine = text.startsWith('\n') ? text : lineBreak + text;
  const allowsLineAbove = frame.name !== 'FrontMatter' && frame.name !== 'HeaderMark';
  if (at <= frame.from && allowsLineAbove) {
    return { at: frame.from, text, after: /\n[\s>]*$/.test(text) ? '' : lineBreak };
  }
  const line = state.doc.lineAt(at);
  // An empty line needs no indentation to stay in its item, but a line with text does.
  if (isBlankOrEmptyQuote(line) && indentation.startsWith(line.text))
    return { at: line.to, text: indentation.slice(line.length) + text };
  const [own] = editableRangesOf(state, frame, line);
  // A line break here would push the language name into the code.
  const isAfterName = frame.name === 'FencedCode' && line.from === frame.first.from && text.startsWith('\n');
  if (own !== undefined && at < frame.to) return { at: isAfterName ? own.to : clamp(at, own), text };
  // The line has nothing but a fence. Text after the first fence begins the content, and text within a fence joins the content.
  if (at === frame.first.to && at < frame.to) return { at, text: inNewLine };
  const content = contentOf(state, frame);
  if (content !== null && at > frame.from && at < frame.to) return { at: clamp(at, content), text };
  return { at: frame.last.to, text: inNewLine };
}

/** The length of the longest list marker: nine digits and a full stop. */
const longestMarker = 10;

/**
 * People type a list marker out of habit, even though Enter has added one. A typed bullet replaces any marker, but a
 * number only replaces a number, since after a bullet it may be the start of a date.
 *
 *     '- ‸' "* " → '* ‸'
 *     '- [ ] ‸' "[x] " → '- [x] ‸'
 *     '- ‸' "1. " → '- 1. ‸'
 */
function typedMarker(state: EditorState, marks: LineMarks, at: number, text: string): Insertion | null {
  const { marker, box, heading, textFrom } = marks;
  if (text !== ' ' || marker === '' || heading !== '' || at - textFrom > longestMarker) return null;
  const typed = state.sliceDoc(textFrom, at);
  const boxFrom = textFrom - box.length;
  if (/^\[[ xX]\]$/.test(typed)) return { at, text, replaces: { from: boxFrom, to: textFrom } };
  const isMarker = /^[-+*]$/.test(typed) || (/^\d+[.)]$/.test(typed) && /^\d/.test(marker));
  return isMarker ? { at, text, replaces: { from: boxFrom - marker.length, to: textFrom } } : null;
}

/** Adapts pasted text that starts with a heading or list marker, or that lands in a list. Returns null if it needs no special handling. */
function pastedMarker(marks: LineMarks, at: number, text: string): Insertion | null {
  const { line, marker, heading, textFrom } = marks;
  const headingMark = /^#{1,6} /.exec(text)?.[0];
  const isItem = itemStart.test(text);
  const isAtStart = at === textFrom;
  const isWholeLines = text.endsWith('\n');
  if (headingMark !== undefined && heading !== '' && isAtStart && !isWholeLines) {
    return headingIntoHeading(marks, text.slice(headingMark.length));
  }
  const becomesItems = !isItem && marker !== '' && heading === '' && text.includes('\n') && hasSeparateLines(text);
  if ((isItem || becomesItems || headingMark !== undefined) && isAtStart && at < line.to && isWholeLines) {
    const continuesList = marker !== '' && headingMark === undefined;
    return linesAbove(marks, continuesList ? `${asItems(atMargin(text), marker, marks.box)}\n` : text);
  }
  if (becomesItems) return linesIntoItem(marks, at, text);
  if (!isItem) return null;
  if (at > textFrom || heading !== '') return itemsBelow(marks, at, text);
  return marker === '' ? null : itemsIntoItem(marks, at, text);
}

/**
 * A heading keeps its own level.
 *
 *     '## ‸' Paste:"# a" → '## a‸'
 */
function headingIntoHeading(marks: LineMarks, title: string): Insertion {
  return { at: marks.textFrom, text: indented(title, continuationOf(marks)) };
}

/**
 * Whole lines pasted at the start of a line's text go above that line.
 *
 *     '- ‸b' Paste:"- a⏎" → '- a⏎‸- b'
 */
function linesAbove({ line, outer }: LineMarks, text: string): Insertion {
  const indentation = asIndentation(outer);
  return { at: line.from, text: `${indentation}${indented(text.slice(0, -1), indentation)}\n` };
}

/**
 * Items pasted after existing text start a new line, except that a single item in a paragraph is ordinary text.
 *
 *     '- a‸' Paste:"- b" → '- a⏎- b‸'
 *     'a ‸' Paste:"- b" → 'a - b‸'
 */
function itemsBelow({ outer, marker, box }: LineMarks, at: number, text: string): Insertion | null {
  if (marker === '' && !hasSeveralLines(text)) return null;
  const indentation = asIndentation(outer);
  const items = marker === '' ? atMargin(text) : asItems(atMargin(text), nextMarker(marker), box);
  return { at, text: `\n${indentation}${indented(items, indentation)}` };
}

/**
 * The first line goes into the item, and each further line starts a new one.
 *
 *     '> 1. a‸' Paste:"b⏎c" → '> 1. ab⏎> 2. c‸'
 *     '- ‸c' Paste:"a⏎b⏎" → '- a⏎- b⏎‸- c'
 */
function linesIntoItem({ outer, marker, box }: LineMarks, at: number, text: string): Insertion {
  const items = asItems(text, marker, box);
  const first = text.slice(0, text.indexOf('\n'));
  return { at, text: first + indented(items.replace(/.*/, ''), asIndentation(outer)) };
}

/**
 * At the start of an item, the first pasted item takes its place.
 *
 *     '1. ‸' Paste:"- a" → '1. a‸'
 *     '1. ‸' Paste:"- a⏎- b" → '1. a⏎2. b‸'
 */
function itemsIntoItem({ line, outer, marker, box, textFrom }: LineMarks, at: number, text: string): Insertion {
  const [, , ownBox] = itemStart.exec(text) ?? [];
  const items = asItems(atMargin(text), marker, box);
  const rest = indented(items.replace(itemStart, ''), asIndentation(outer));
  const replaces = { from: line.from + outer.length, to: textFrom };
  return { at, text: marker + (ownBox ?? box) + rest, replaces };
}

const hasSeveralLines = (text: string): boolean => text.trimEnd().includes('\n');

/** Removes the indentation of the first line from all lines, and the whitespace at the end. */
const atMargin = (text: string): string => text.replace(new RegExp(`^ {0,${text.search(/\S/)}}`, 'gm'), '').trimEnd();

/**
 * Indents all lines to keep them in the quote or item, unless the text starts with a blank line and is meant to be
 * separate.
 *
 *     '> ‸' Paste:"a⏎b" → '> a⏎> b‸'
 */
function indented(text: string, indentation: string): string {
  return indentation === '' || text.startsWith('\n\n') ? text : text.replaceAll('\n', `\n${indentation}`);
}
