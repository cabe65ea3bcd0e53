/** Handles Enter and Backspace at list, quote and heading marks. See `keep-marks.ts` for inline marks. */
import type { EditorState, TransactionSpec } from '@codemirror/state';
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import { itemsAndQuotes, underlinedHeadings } from '../../../src/markdown/node-kinds.ts';
import { contentOf, frameAt, type Frame } from '../../../src/markdown/typing/frames.ts';
import {
  asIndentation,
  blankLineOf,
  continuationOf,
  isBlankOrEmptyQuote,
  itemAround,
  lineMarksAt,
  nextItemOf,
  type LineMarks,
} from '../../../src/markdown/typing/line-marks.ts';
import { isInCode, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import {
  isRemark,
  isSummary,
  marksOf,
  moveOutsidePairs,
  pairsAround,
  pairsAt,
  innerRangeOf,
} from '../../../src/markdown/typing/pairs.ts';
import { isJustTyped } from '../../../src/markdown/typing/typing-state.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/**
 * Continues a list or quote on the next line, or ends it if the item is empty. With `isSoft`, the new line belongs to
 * the same item.
 *
 * Unlike CodeMirror's command, this doesn't renumber the items below. If two people did that concurrently, the merge
 * would run their numbers together.
 */
const newLine =
  (isSoft: boolean): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const { main } = state.selection;
    const marks = lineMarksAt(state, main.from);
    const from = Math.max(marks.textFrom, main.empty ? placeOfBreak(state, main.from) : main.from);
    const range = { from, to: Math.max(from, main.to) };
    const frameName = frameAt(state, from)?.name;
    // A line break would end the table, so just delete the selection.
    if (!main.empty && frameName === 'Table') return insert(view, from, main.to, '');
    const item = frameName === 'FrontMatter' && main.empty && !isSoft ? enterInListOfProperty(marks, from) : null;
    if (item !== null) return change(view, item);
    if (isInCode(state, from) || frameName === 'Comment') return breakLineOfCode(view, marks, range);
    const ofMarks = main.empty ? enterAtMarks(state, marks, from, isSoft) : null;
    return ofMarks === null ? breakLineOfText(view, marks, range, isSoft) : change(view, ofMarks);
  };

/**
 * In the summary of a collapsible section, Enter starts the section's body.
 *
 *     '<details>⏎<summary>a‸ b</summary>⏎</details>' Enter → '<details>⏎<summary>a b</summary>⏎‸⏎</details>'
 */
const placeOfBreak = (state: EditorState, cursor: number): number =>
  pairsAround(state, cursor).find(isSummary)?.to ?? moveOutsidePairs(state, cursor);

/**
 * In the properties, Enter at the end of an item continues its list, and an empty item ends it. Returns null in other places.
 *
 *     '---⏎tags:⏎  - a‸⏎---' Enter → '---⏎tags:⏎  - a⏎  - ‸⏎---'
 *     '---⏎tags:⏎  - a‸⏎---' Enter Enter → '---⏎tags:⏎  - a⏎‸⏎---'
 *     '---⏎by:⏎  - name: a‸⏎---' Enter → '---⏎by:⏎  - name: a⏎    ‸⏎---'
 */
function enterInListOfProperty({ line }: LineMarks, at: number): TransactionSpec | null {
  const [, dash, value = ''] = /^(\s*- )(.*)/.exec(line.text) ?? [];
  if (dash === undefined || at < line.to) return null;
  if (value.trim() === '') return { changes: { from: line.from, to: line.to } };
  const isMapping = /^[^\s"']+:(?: |$)/.test(value);
  const insert = `\n${isMapping ? ' '.repeat(dash.length) : dash}`;
  return { changes: { from: at, insert }, selection: { anchor: at + insert.length } };
}

/**
 * Code keeps its indentation, and a dash there doesn't start a list.
 *
 *     '```⏎  - a‸⏎```' Enter → '```⏎  - a⏎  ‸⏎```'
 */
function breakLineOfCode(view: EditorView, marks: LineMarks, { from, to }: TextRange): boolean {
  return insert(view, from, to, `\n${continuationOf(marks)}${leadingSpaces(view.state, marks, from)}`);
}

/**
 * In an empty item or quote, Enter removes the mark. Before the text of a heading or a task, Enter moves the whole line down.
 * Returns null in other places.
 *
 *     '- a⏎- ‸' Enter → '- a⏎⏎‸'
 *     '## ‸Plan' Enter → '⏎## ‸Plan'
 */
function enterAtMarks(state: EditorState, marks: LineMarks, at: number, isSoft: boolean): TransactionSpec | null {
  const { line, textFrom, box, heading } = marks;
  const text = state.sliceDoc(textFrom, line.to);
  const hasOnlyMarks = textFrom > line.from && text.trim() === '';
  const isCalloutOrFootnote = heading.startsWith('[');
  if (hasOnlyMarks && !isSoft && !isCalloutOrFootnote) return withoutMark(state, marks);
  const isBeforeText = at === textFrom && text !== '';
  return isBeforeText && heading + box !== '' ? withLineAbove(marks) : null;
}

/**
 * The text after the cursor goes to the next line, without the spaces before it. An underline stays with its heading.
 *
 *     '- a‸ b' Enter → '- a⏎- ‸b'
 *     '- a‸' Shift-Enter → '- a⏎  ‸'
 *     'Plan‸⏎===' Enter → 'Plan⏎===⏎‸'
 */
function breakLineOfText(view: EditorView, marks: LineMarks, { from, to }: TextRange, isSoft: boolean): boolean {
  const { state } = view;
  const { line, textFrom, marker, heading } = marks;
  const start = isSoft && from > textFrom ? continuationOf(marks) : startOfNextLine(state, marks, to);
  const underlined = from === line.to ? nodeAround(state, from, -1, underlinedHeadings) : null;
  if (state.selection.main.empty && underlined !== null)
    return insert(view, underlined.to, underlined.to, `\n${start}`);
  const end = to + state.sliceDoc(to, state.doc.lineAt(to).to).search(/\S|$/);
  // Preserve indentation, unless the line is only spaces.
  if (state.sliceDoc(textFrom, line.to).trim() === '') return insert(view, textFrom, end, `\n${start}`);
  const spaces = leadingSpaces(state, marks, from);
  const keepsSpaces = marker + heading === '' && spaces.length < 4;
  return insert(view, from, end, `\n${start}${keepsSpaces ? spaces : ''}`);
}

/** Returns the leading spaces of a line's text, up to `end`. */
function leadingSpaces(state: EditorState, { line, textFrom }: LineMarks, end: number): string {
  const text = state.sliceDoc(textFrom, Math.min(end, line.to));
  return text.slice(0, text.search(/\S|$/));
}

/** At the end of an item with sub-items, the new item becomes its first child. A sibling would take over the sub-items. */
function startOfNextLine(state: EditorState, marks: LineMarks, end: number): string {
  const item = itemAround(state, marks.line);
  if (item === null) return continuationOf(marks);
  const own = lineMarksAt(state, item.getChild('ListMark')?.from ?? item.from);
  const next = end === marks.line.to && end < item.to ? lineMarksAt(state, end + 1) : null;
  if (next === null || next.marker === '') return nextItemOf(own);
  return asIndentation(next.outer) + next.marker + (next.box && '[ ] ');
}

/** Inserts a line above, so that a heading mark or ticked box stays with its text. */
function withLineAbove(marks: LineMarks): TransactionSpec {
  const { line, outer, marker, box, heading, textFrom } = marks;
  if (heading.startsWith('[')) return { changes: { from: line.from, insert: '\n' } };
  const from = line.from + outer.length;
  const insert = `${marker}${box && '[ ] '}\n${asIndentation(outer)}`;
  return { changes: { from, insert }, selection: { anchor: textFrom + insert.length } };
}

/** Removes a line's innermost mark. A nested item moves to the outer list. */
function withoutMark(state: EditorState, marks: LineMarks): TransactionSpec {
  const { line, outer, marker, heading, textFrom } = marks;
  if (heading !== '') return { changes: { from: textFrom - heading.length, to: textFrom } };
  const parent = marker === '' ? null : itemAround(state, line)?.parent?.parent;
  const parentMark = parent?.name === 'ListItem' ? parent.getChild('ListMark') : null;
  let start = marker === '' ? outer.replace(/> *$|(?<!>) +$/, '') : outer.replace(/(?<=^|> ) +$/, '');
  if (parentMark !== null && parentMark.from < line.from) start = nextItemOf(lineMarksAt(state, parentMark.from));
  else if (line.number > 1 && !/[^\s>]/.test(start) && isInItemOrQuote(state, line.from - 1)) {
    // Without a blank line, Markdown would treat this as a lazy continuation of the item or quote.
    start = `${blankLineOf({ ...marks, outer: start })}\n${start}`;
  }
  return { changes: { from: line.from, to: textFrom, insert: start }, selection: { anchor: line.from + start.length } };
}

function isInItemOrQuote(state: EditorState, end: number): boolean {
  return !isBlankOrEmptyQuote(state.doc.lineAt(end)) && nodeAround(state, end, -1, itemsAndQuotes) !== null;
}

/**
 * At the start of a line's text, removes the mark before the cursor. An item's continuation line joins the line above
 * instead.
 */
export const deleteLineMark: Command = (view) => {
  const { state } = view;
  const { empty, head } = state.selection.main;
  const marks = lineMarksAt(state, head);
  if (!empty || state.readOnly || head !== marks.textFrom || frameAt(state, head) !== null || isInCode(state, head))
    return false;
  return (marks.marker + marks.heading !== '' || /> ?$/.test(marks.outer)) && change(view, withoutMark(state, marks));
};

/**
 * Removes a rule beside the cursor, or an empty code block around it. Next to any other block, moves the cursor inside.
 *
 *     '***⏎‸a' Backspace → '⏎‸a'
 *     '```⏎‸⏎```' Backspace → '‸'
 *     '```⏎a⏎```⏎‸b' Backspace → '```⏎a‸⏎```⏎b'
 */
export const deleteFrame =
  (direction: 1 | -1): Command =>
  (view) => {
    const { state } = view;
    const { empty, head } = state.selection.main;
    if (!empty || state.readOnly) return false;
    const own = frameAt(state, head);
    const frame = own ?? frameBeside(state, direction);
    if (frame === null || frame.name === 'Table') return false;
    const content = contentOf(state, frame);
    if (isTypingFence(state, content) || (own !== null && deletesLanguage(state, own, direction))) return false;
    if (content === null || content.from === content.to) return removeFrame(view, frame);
    return enterFrame(view, content, direction);
  };

/** Returns the frame on the adjacent line in `direction`, if the cursor is at that end of its own line's text. */
function frameBeside(state: EditorState, direction: 1 | -1): Frame | null {
  const { head } = state.selection.main;
  const { line, textFrom } = lineMarksAt(state, head);
  const [edge, beside] = direction === 1 ? [line.to, line.to + 1] : [textFrom, line.from - 1];
  if (head !== edge || isBlankOrEmptyQuote(line) || beside < 0 || beside > state.doc.length) return null;
  return frameAt(state, beside);
}

function isTypingFence(state: EditorState, content: TextRange | null): boolean {
  const { head } = state.selection.main;
  const isInContent = content !== null && head >= content.from && head <= content.to;
  return !isInContent && isJustTyped(state, head);
}

/**
 * The name of the language is ordinary text.
 *
 *     '```js‸⏎⏎```' Backspace → '```j‸⏎⏎```'
 */
function deletesLanguage(state: EditorState, frame: Frame, direction: 1 | -1): boolean {
  const { head } = state.selection.main;
  if (frame.name !== 'FencedCode' || head > frame.first.to) return false;
  const ahead = direction === 1 ? state.sliceDoc(head, frame.first.to) : state.sliceDoc(frame.from, head);
  return /[^\s`~]/.test(ahead);
}

function removeFrame(view: EditorView, frame: Frame): boolean {
  const changes = view.state.changes({ from: frame.from, to: frame.last.to });
  return change(view, { changes, selection: { anchor: changes.mapPos(view.state.selection.main.head) } });
}

/** Returns false if the cursor is in the content already, or the key points away from it. */
function enterFrame(view: EditorView, content: TextRange, direction: 1 | -1): boolean {
  const { head } = view.state.selection.main;
  const isEntering = direction === 1 ? head < content.from : head > content.to;
  if (isEntering) view.dispatch({ selection: { anchor: direction === 1 ? content.from : content.to } });
  return isEntering;
}

/**
 * Moves the cursor past adjacent marks to the character that the user means to delete. Returns false so that the next
 * key handler runs.
 */
export const skipMarksBeforeDelete =
  (direction: 1 | -1): Command =>
  (view) => {
    const { state } = view;
    const { empty, head } = state.selection.main;
    if (!empty || (direction === -1 && isJustTyped(state, head))) return false;
    let anchor = head;
    for (;;) {
      const at = anchor;
      const pair = pairsAt(state, { from: at, to: at }).find(({ from, to }) => at === (direction === 1 ? from : to));
      if (pair === undefined) break;
      const text = innerRangeOf(pair);
      if (text.from === text.to) {
        view.dispatch({ changes: { from: pair.from, to: pair.to }, userEvent: 'delete.selection' });
        return true;
      }
      anchor = direction === 1 ? text.from : text.to;
    }
    if (anchor !== head) view.dispatch({ selection: { anchor } });
    return false;
  };

/**
 * Deleting one mark of a remark would remove both, and show its text to visitors, so the cursor steps over the mark first. Returns
 * false so that the next key handler runs.
 *
 *     'a %%‸b%%' Backspace → 'a‸%%b%%'
 *     'a <!--b‸--> c' Delete → 'a <!--b-->‸c'
 */
export const skipRemarkMark =
  (direction: 1 | -1): Command =>
  (view) => {
    const { state } = view;
    const { empty, head } = state.selection.main;
    if (!empty || (direction === -1 && isJustTyped(state, head))) return false;
    const remarks = pairsAround(state, head).filter(
      (pair) => isRemark(pair) && innerRangeOf(pair).from < innerRangeOf(pair).to,
    );
    const deleted = direction === 1 ? head : head - 1;
    const mark = remarks.flatMap(marksOf).find(({ from, to }) => from <= deleted && deleted < to);
    if (mark !== undefined) view.dispatch({ selection: { anchor: direction === 1 ? mark.to : mark.from } });
    return false;
  };

export const enterKeys: readonly KeyBinding[] = [{ key: 'Enter', run: newLine(false), shift: newLine(true) }];

function insert(view: EditorView, from: number, to: number, text: string): boolean {
  const selection = { anchor: from + text.length };
  view.dispatch({ changes: { from, to, insert: text }, selection, scrollIntoView: true, userEvent: 'input' });
  return true;
}

function change(view: EditorView, spec: TransactionSpec): boolean {
  view.dispatch({ ...spec, scrollIntoView: true, userEvent: 'input.line' });
  return true;
}
