/** Tab and Ctrl+Enter in lists. */
import type { ChangeSpec, EditorState } from '@codemirror/state';
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import {
  isBlankOrEmptyQuote,
  itemAround,
  lineMarksAt,
  linesBetween,
  neighbourOf,
} from '../../../src/markdown/typing/line-marks.ts';
import { isInCode, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { editorKeys } from '../marks/editor-keys.ts';

/** How to indent or outdent a list item. */
interface Move {
  /** Negative values outdent. */
  readonly columns: number;
  /** The new marker, such as `-` or `2.`. Omit it to keep the current one. */
  readonly marker?: string;
}

const indent: Command = (view) =>
  moveItems(view, (item, previous) => {
    if (previous === null) return null; // the first item has nothing to nest under
    const { state } = view;
    const width = /^\S+ {1,4}(?! )/.exec(state.sliceDoc(markOf(previous).from, state.doc.lineAt(previous.from).to))?.[0]
      .length;
    const columns = Math.max(1, columnOf(state, previous) + (width ?? 2) - columnOf(state, item));
    // In CommonMark, a list directly below text must start at 1.
    return previous.lastChild?.name === 'OrderedList'
      ? { columns }
      : { columns, marker: markerOf(state, item).replace(/^\d+/, '1') };
  });

const outdent: Command = (view) =>
  moveItems(view, (item) => {
    const outer = item.parent?.parent;
    if (outer?.name !== 'ListItem') return null;
    const columns = columnOf(view.state, outer) - columnOf(view.state, item);
    return { columns, marker: markerOf(view.state, outer).replace(/^\d+/, (number) => String(Number(number) + 1)) };
  });

/**
 * Outside a list, Tab inserts spaces or indents the selected lines. Ordinary text is only indented once, because four
 * spaces would turn it into code. Tab only moves the focus after Escape.
 */
const insertSpaces: Command = (view) => {
  const { state } = view;
  const { from, to, empty } = state.selection.main;
  if (state.readOnly) return false;
  const isCode = isInCode(state, from) && isInCode(state, to);
  const { textFrom } = lineMarksAt(state, from);
  if (empty && (isCode || state.sliceDoc(textFrom, Math.max(textFrom, from)).trim() !== '')) {
    view.dispatch(state.replaceSelection('  '), { userEvent: 'input', scrollIntoView: true });
    return true;
  }
  const starts = startsOfLines(state).filter((start) => isCode || state.sliceDoc(start, start + 1) !== ' ');
  const changes = state.changes(starts.map((start) => ({ from: start, insert: '  ' })));
  view.dispatch({ changes, selection: state.selection.map(changes, 1), userEvent: 'input.indent' });
  return true;
};

const removeSpaces: Command = (view) => {
  const { state } = view;
  if (state.readOnly) return false;
  const changes = startsOfLines(state).map((start) => ({
    from: start,
    to: start + state.sliceDoc(start, start + 2).search(/[^ ]|$/),
  }));
  view.dispatch({ changes, userEvent: 'input.indent' });
  return true;
};

/** Returns where the text starts on each selected line, skipping lines whose indentation is syntax. */
function startsOfLines(state: EditorState): number[] {
  const { from, to } = state.selection.main;
  return linesBetween(state, from, to)
    .map((line) => lineMarksAt(state, line.from))
    .filter(({ line, heading }) => {
      const frame = frameAt(state, line.from);
      if (frame === null) return heading === '' && nodeAround(state, line.to, -1, ['CodeBlock']) === null;
      return frame.name !== 'Table' && line.from > frame.first.from && line.from < frame.last.from;
    })
    .map(({ textFrom }) => textFrom);
}

/** Toggles the task at the cursor, or turns a plain list item into a task. */
const tick: Command = (view) => {
  const { state } = view;
  const { head } = state.selection.main;
  const item = itemAround(state, state.doc.lineAt(head));
  if (item === null || state.readOnly || isInCode(state, head)) return false;
  const { line, outer, marker, box, heading } = lineMarksAt(state, markOf(item).from);
  if (marker === '' || heading !== '') return false;
  const from = line.from + outer.length + marker.length;
  const changes = state.changes(
    box === '' ? { from, insert: '[ ] ' } : { from: from + 1, to: from + 2, insert: box[1] === ' ' ? 'x' : ' ' },
  );
  view.dispatch({ changes, selection: state.selection.map(changes, 1), userEvent: 'input.toggle' });
  return true;
};

export const indentLines: Command = (view) => indent(view) || insertSpaces(view);
export const outdentLines: Command = (view) => outdent(view) || removeSpaces(view);

export const listKeys: readonly KeyBinding[] = [
  { key: editorKeys.tick, run: tick, preventDefault: true },
  { key: editorKeys.indent, run: indentLines, shift: outdentLines },
];

/** Moves the selected list items with their sub-items. Returns false if the selection has no item. */
function moveItems(view: EditorView, moveOf: (item: SyntaxNode, previous: SyntaxNode | null) => Move | null): boolean {
  const { state } = view;
  if (isInCode(state, state.selection.main.head)) return false;
  const items = state.selection.ranges
    .flatMap(({ from, to }) => linesBetween(state, from, to))
    .flatMap((line) => itemAround(state, line) ?? []);
  const changes: ChangeSpec[] = [];
  let last: { readonly to: number; readonly columns: number; readonly marker: string } | undefined;
  for (const item of items) {
    if (last !== undefined && item.from < last.to) continue;
    const previous = neighbourOf(item, -1);
    // Adjacent siblings move together.
    const move: Move | null =
      last !== undefined && previous?.to === last.to
        ? { columns: last.columns, marker: markerBeside(last.marker, markerOf(state, item)) }
        : moveOf(item, previous);
    if (move === null) continue;
    changes.push(changesOf(state, item, move));
    last = { to: item.to, columns: move.columns, marker: move.marker ?? markerOf(state, item) };
  }
  if (items.length > 0 && !state.readOnly) view.dispatch({ changes, userEvent: 'input.indent' });
  return items.length > 0;
}

/** Items in the same list must share a bullet character, but may have any numbers. */
const markerBeside = (neighbour: string, own: string): string =>
  /\d/.test(neighbour) && /\d/.test(own) ? own : neighbour;

function changesOf(state: EditorState, item: SyntaxNode, move: Move): ChangeSpec {
  const column = columnOf(state, item);
  const oldMarker = markerOf(state, item);
  const marker = move.marker ?? oldMarker;
  const shifts = linesBetween(state, item.from, item.to).map(({ from, text }, index): ChangeSpec => {
    // Skip lazy continuation lines, which have no indentation.
    if (text.search(/[^\s>]/) < column) return [];
    // Sub-items align with the item's text, which shifts when the marker's length changes.
    const columns = move.columns + (index === 0 ? 0 : marker.length - oldMarker.length);
    const at = from + column;
    return columns < 0 ? { from: Math.max(from, at + columns), to: at } : { from: at, insert: ' '.repeat(columns) };
  });
  const { from } = markOf(item);
  const numbers = /\d/.test(marker) ? [] : firstNumbersIn(state, item).map((number) => ({ ...number, insert: '1' }));
  return marker === oldMarker ? shifts : [shifts, numbers, { from, to: from + oldMarker.length, insert: marker }];
}

/** Returns the start numbers of sub-lists that directly follow text. Outside a numbered list, these must be 1. */
function firstNumbersIn(state: EditorState, item: SyntaxNode): TextRange[] {
  const numbers: TextRange[] = [];
  item.cursor().iterate(({ name, node }) => {
    const mark = name === 'OrderedList' ? markOf(node.getChild('ListItem') ?? node) : null;
    if (mark === null || state.sliceDoc(mark.from, mark.to - 1) === '1') return;
    const { from } = state.doc.lineAt(mark.from);
    if (from > item.from && !isBlankOrEmptyQuote(state.doc.lineAt(from - 1)))
      numbers.push({ from: mark.from, to: mark.to - 1 });
  });
  return numbers;
}

const markOf = (item: SyntaxNode): SyntaxNode => item.getChild('ListMark') ?? item;

const columnOf = ({ doc }: EditorState, item: SyntaxNode): number => markOf(item).from - doc.lineAt(item.from).from;

const markerOf = (state: EditorState, item: SyntaxNode): string => state.sliceDoc(markOf(item).from, markOf(item).to);
