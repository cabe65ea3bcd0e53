/** Fits typed or pasted text into the line where it arrives. */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { cellsOf } from './table-cells.ts';
import { contentOf, frameAt, textsOfLine, type Frame } from './frames.ts';
import { asIndentation, continuationOf, isBlank, itemStart, lineMarksAt, type LineMarks } from './line-marks.ts';
import { clamp, nodeAround } from './nodes.ts';

export interface Insertion {
  readonly at: number;
  readonly text: string;
  /** Goes behind the cursor. */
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
  const isCode = nodeAround(state, at, -1, /Code/) !== null;
  return (isCode ? null : pastedMarker(marks, at, text)) ?? { at, text: indented(text, continuationOf(marks)) };
}

/** A bar would begin a new cell, and a line break would end the table. */
function intoTable(state: EditorState, frame: Frame, at: number, text: string): Insertion {
  const line = state.doc.lineAt(at);
  const cells = cellsOf(state, line.number === frame.first.number + 1 ? frame.first : line);
  const cell = cells.find(({ between }) => at <= between.to) ?? cells.at(-1);
  // A person who types a row has not written its last bar yet, or writes the next cell behind a bar.
  const isWritingRow =
    at === line.to && (text === '|' || cell === undefined || cells.length < cellsOf(state, frame.first).length);
  if (cell === undefined || isWritingRow) return { at, text };
  const oneLine = text.includes('\n') ? text.trim().replace(/\s*\n\s*/g, ' ') : text;
  const isInCell = at >= cell.between.from && at <= cell.between.to;
  const isEscaped = text === '|' && state.sliceDoc(at - 1, at) === '\\';
  return { at: isInCell ? at : clamp(at, cell), text: isEscaped ? text : oneLine.replace(/(?<!\\)\|/g, '\\|') };
}

/** Text at a fence gets a line of its own. Front matter must stay at the start of the note, and an underline at its heading. */
function intoFrame(state: EditorState, frame: Frame, at: number, text: string): Insertion {
  const indentation = continuationOf(lineMarksAt(state, frame.from));
  const lineBreak = `\n${indentation}`;
  if (at <= frame.from && frame.name !== 'FrontMatter' && frame.name !== 'HeaderMark') {
    return { at: frame.from, text, after: /\n[\s>]*$/.test(text) ? '' : lineBreak };
  }
  const line = state.doc.lineAt(at);
  // An empty line needs no indentation to stay in its item, but a line with text does.
  if (isBlank(line) && indentation.startsWith(line.text))
    return { at: line.to, text: indentation.slice(line.length) + text };
  const [own] = textsOfLine(state, frame, line);
  // A line break would make code of the name of the language.
  const isBehindName = frame.name === 'FencedCode' && line.from === frame.first.from && text.startsWith('\n');
  if (own !== undefined && at < frame.to) return { at: isBehindName ? own.to : clamp(at, own), text };
  if (at === frame.first.to && at < frame.to) return { at, text: text.startsWith('\n') ? text : lineBreak + text };
  const content = contentOf(state, frame);
  if (content !== null && at > frame.from && at < frame.to) return { at: clamp(at, content), text };
  return { at: frame.last.to, text: text.startsWith('\n') ? text : lineBreak + text };
}

/** People type a marker out of habit, although Enter has written one. The typed marker replaces that one. */
function typedMarker(state: EditorState, marks: LineMarks, at: number, text: string): Insertion | null {
  const { marker, box, heading, textFrom } = marks;
  if (text !== ' ' || marker === '' || heading !== '' || at - textFrom > 10) return null;
  const typed = state.sliceDoc(textFrom, at);
  const boxFrom = textFrom - box.length;
  if (/^\[[ xX]\]$/.test(typed)) return { at, text, replaces: { from: boxFrom, to: textFrom } };
  const isMarker = /^[-+*]$/.test(typed) || (/^\d+[.)]$/.test(typed) && /^\d/.test(marker));
  return isMarker ? { at, text, replaces: { from: boxFrom - marker.length, to: textFrom } } : null;
}

/** Pasted items become neighbours of the item at the cursor. */
function pastedMarker(marks: LineMarks, at: number, text: string): Insertion | null {
  const { line, outer, marker, box, heading, textFrom } = marks;
  const pastedHeading = /^#{1,6} /.exec(text)?.[0];
  if (pastedHeading !== undefined && heading !== '' && at === textFrom && !text.endsWith('\n')) {
    return { at, text: indented(text.slice(pastedHeading.length), continuationOf(marks)) };
  }
  const [start, pastedMarker = '', pastedBox] = itemStart.exec(text) ?? [];
  const indentation = asIndentation(outer);
  const isBlock = start !== undefined || pastedHeading !== undefined;
  if (isBlock && at === textFrom && at < line.to && text.endsWith('\n')) {
    return { at: line.from, text: indentation + indented(text.slice(0, -1), indentation) + '\n' };
  }
  if (start === undefined) return null;
  const hasLines = text.trimEnd().includes('\n');
  const items = text.replace(new RegExp(`^ {0,${start.search(/\S/)}}`, 'gm'), '');
  if (at > textFrom || heading !== '') {
    return hasLines || marker !== '' ? { at, text: `\n${indentation}${indented(items.trimEnd(), indentation)}` } : null;
  }
  if (marker === '') return null;
  const rest = indented(items.trimEnd().slice(start.trimStart().length), indentation);
  const replaces = { from: line.from + outer.length, to: textFrom };
  return { at, text: (hasLines ? pastedMarker : marker) + (pastedBox ?? box) + rest, replaces };
}

/** A text that begins with a blank line is meant to stand apart. */
function indented(text: string, indentation: string): string {
  return indentation === '' || text.startsWith('\n\n') ? text : text.replaceAll('\n', `\n${indentation}`);
}
