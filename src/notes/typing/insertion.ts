/** Fits typed or pasted text into the line where it arrives. `keep-marks.ts` explains the examples. */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../markdown/parsed-note.ts';
import { contentOf, frameAt, textsOfLine, type Frame } from './frames.ts';
import { endsWithHardBreak } from './hard-breaks.ts';
import { asIndentation, continuationOf, isBlank, itemStart, lineMarksAt, type LineMarks } from './line-marks.ts';
import { clamp, isLiteralAt } from './nodes.ts';
import { isRemark, isSummary, pairsAround } from './pairs.ts';
import { cellsOf } from './table-cells.ts';

export interface Insertion {
  readonly at: number;
  readonly text: string;
  /** Goes after the cursor. */
  readonly after?: string;
  /** Marks of the line that the text brings itself. */
  readonly replaces?: SourceRange;
}

/** `isPasted`: the lines of the text do not begin with the marks of the quote or list around them yet. */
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
 * Pasted lines would leave a summary, a remark, a formula or an address. Several lines of code are better off outside of inline code.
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
 * A bar would begin a new cell, and a line break would end the table.
 *
 *     '|a|⏎|-|⏎|b‸|' "|" → '|a|⏎|-|⏎|b\|‸|'
 *     '|a|⏎|-|⏎|b‸|' Paste:"c⏎d" → '|a|⏎|-|⏎|bc d‸|'
 */
function intoTable(state: EditorState, frame: Frame, at: number, text: string): Insertion {
  const line = state.doc.lineAt(at);
  const cells = cellsOf(state, line.number === frame.first.number + 1 ? frame.first : line);
  const cell = cells.find(({ between }) => at <= between.to) ?? cells.at(-1);
  // A person who types a row has not written its last bar yet, or writes the next cell after a bar.
  const isWritingRow =
    at === line.to && (text === '|' || cell === undefined || cells.length < cellsOf(state, frame.first).length);
  if (cell === undefined || isWritingRow) return { at, text };
  const oneLine = inOneLine(text);
  const isInCell = at >= cell.between.from && at <= cell.between.to;
  const isEscaped = text === '|' && state.sliceDoc(at - 1, at) === '\\';
  return { at: isInCell ? at : clamp(at, cell), text: isEscaped ? text : oneLine.replace(/(?<!\\)\|/g, '\\|') };
}

/**
 * Text at a fence gets a line of its own. Front matter must stay at the start of the note, and an underline at its heading.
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
  if (isBlank(line) && indentation.startsWith(line.text))
    return { at: line.to, text: indentation.slice(line.length) + text };
  const [own] = textsOfLine(state, frame, line);
  // A line break would make code of the name of the language.
  const isAfterName = frame.name === 'FencedCode' && line.from === frame.first.from && text.startsWith('\n');
  if (own !== undefined && at < frame.to) return { at: isAfterName ? own.to : clamp(at, own), text };
  // The line has nothing but a fence. Text after the first fence begins the content, and text within a fence joins the content.
  if (at === frame.first.to && at < frame.to) return { at, text: inNewLine };
  const content = contentOf(state, frame);
  if (content !== null && at > frame.from && at < frame.to) return { at: clamp(at, content), text };
  return { at: frame.last.to, text: inNewLine };
}

/** Nine digits and a full stop. */
const longestMarker = 10;

/**
 * People type a marker out of habit, although Enter has written one. A typed bullet replaces any marker, and a typed number only a
 * number: after a bullet, it may begin a date.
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

/** Fits a text that begins with the mark of a heading or an item. Returns null if the text needs no such care. */
function pastedMarker(marks: LineMarks, at: number, text: string): Insertion | null {
  const { line, marker, heading, textFrom } = marks;
  const headingMark = /^#{1,6} /.exec(text)?.[0];
  const isItem = itemStart.test(text);
  const isAtStart = at === textFrom;
  const isWholeLines = text.endsWith('\n');
  if (headingMark !== undefined && heading !== '' && isAtStart && !isWholeLines) {
    return headingIntoHeading(marks, text.slice(headingMark.length));
  }
  if ((isItem || headingMark !== undefined) && isAtStart && at < line.to && isWholeLines)
    return linesAbove(marks, text);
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
 * Whole lines that are pasted before a text go above its line.
 *
 *     '- ‸b' Paste:"- a⏎" → '- a⏎‸- b'
 */
function linesAbove({ line, outer }: LineMarks, text: string): Insertion {
  const indentation = asIndentation(outer);
  return { at: line.from, text: `${indentation}${indented(text.slice(0, -1), indentation)}\n` };
}

/**
 * Items that are pasted after a text begin a new line. A single item within a paragraph is ordinary text.
 *
 *     '- a‸' Paste:"- b" → '- a⏎- b‸'
 *     'a ‸' Paste:"- b" → 'a - b‸'
 */
function itemsBelow({ outer, marker }: LineMarks, at: number, text: string): Insertion | null {
  if (marker === '' && !hasSeveralLines(text)) return null;
  const indentation = asIndentation(outer);
  return { at, text: `\n${indentation}${indented(atMargin(text), indentation)}` };
}

/**
 * At the start of an item, a single pasted item takes the marker of that item. Several items bring their own.
 *
 *     '1. ‸' Paste:"- a" → '1. a‸'
 *     '1. ‸' Paste:"- a⏎- b" → '- a⏎- b‸'
 */
function itemsIntoItem({ line, outer, marker, box, textFrom }: LineMarks, at: number, text: string): Insertion {
  const [start = '', ownMarker = '', ownBox] = itemStart.exec(text) ?? [];
  const rest = indented(atMargin(text).slice(start.trimStart().length), asIndentation(outer));
  const replaces = { from: line.from + outer.length, to: textFrom };
  return { at, text: (hasSeveralLines(text) ? ownMarker : marker) + (ownBox ?? box) + rest, replaces };
}

const hasSeveralLines = (text: string): boolean => text.trimEnd().includes('\n');

/** Removes the indentation of the first line from all lines, and the white space at the end. */
const atMargin = (text: string): string => text.replace(new RegExp(`^ {0,${text.search(/\S/)}}`, 'gm'), '').trimEnd();

/**
 * Keeps all lines of a text in the quote or item. A text that begins with a blank line is meant to stand apart.
 *
 *     '> ‸' Paste:"a⏎b" → '> a⏎> b‸'
 */
function indented(text: string, indentation: string): string {
  return indentation === '' || text.startsWith('\n\n') ? text : text.replaceAll('\n', `\n${indentation}`);
}
