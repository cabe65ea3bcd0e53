/** Enter, Backspace, Tab and Ctrl+Enter in lists and quotes. */
import { indentLess, indentMore } from '@codemirror/commands';
import { syntaxTree } from '@codemirror/language';
import { EditorSelection } from '@codemirror/state';
import type { ChangeSpec, EditorState, Line } from '@codemirror/state';
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';

/** The mark of a list item or a quote at the beginning of a line. */
interface Mark {
  /** Spaces and the marks of quotes around the item. */
  readonly prefix: string;
  /** `- `, `12. ` or empty, for a quote without a list. */
  readonly marker: string;
  /** `[ ] ` or empty. */
  readonly task: string;
  readonly length: number;
}

/**
 * Continues the list or quote in the next line. In an empty item, ends it.
 *
 * The usual command of CodeMirror also renumbers the items below. If two people did that at the same time, merging
 * would make one number of two.
 */
const continueMarkup: Command = (view) => {
  const at = markAtCursor(view.state);
  if (at === null) return false;
  const { line, mark, cursor } = at;
  if (line.text.slice(mark.length).trim() === '') return endMarkup(view, line, mark);
  const insert = `\n${nextMark(mark)}`;
  change(view, { from: cursor, insert }, cursor + insert.length);
  return true;
};

/** Removes the mark before the cursor. */
const deleteMark: Command = (view) => {
  const at = markAtCursor(view.state);
  if (at === null || at.cursor !== at.line.from + at.mark.length) return false;
  return endMarkup(view, at.line, at.mark);
};

/** The new place of a list item. */
interface Move {
  /** Negative: to the left. */
  readonly columns: number;
  /** Absent: the item keeps its number. */
  readonly number?: number;
}

const indent: Command = (view) =>
  moveItems(view, (item, previous) => {
    if (previous === null) return null; // the first item cannot be below another one
    const { state } = view;
    const width = readMark(state.sliceDoc(markOf(previous).from, state.doc.lineAt(previous.from).to))?.marker.length;
    const columns = Math.max(1, columnOf(state, previous) + (width ?? 2) - columnOf(state, item));
    // In CommonMark, a list directly below text must start at 1.
    return previous.lastChild?.name === 'OrderedList' ? { columns } : { columns, number: 1 };
  });

const outdent: Command = (view) =>
  moveItems(view, (item) => {
    const outer = item.parent?.parent;
    if (outer?.name !== 'ListItem') return null;
    const columns = columnOf(view.state, outer) - columnOf(view.state, item);
    const number = numberOf(view.state, outer);
    return number === '' ? { columns } : { columns, number: Number(number) + 1 };
  });

/** Without a list, Tab inserts spaces or indents the selected lines. It never moves the focus; Escape and then Tab does that. */
const insertSpaces: Command = (view) => {
  if (view.state.readOnly) return false;
  if (!view.state.selection.main.empty) return indentMore(view);
  view.dispatch(view.state.replaceSelection('  '), { userEvent: 'input', scrollIntoView: true });
  return true;
};

/** Ticks or unticks the task at the cursor. Makes a task of another list item. */
const tick: Command = (view) => {
  const { state } = view;
  const { head } = state.selection.main;
  const line = state.doc.lineAt(head);
  const mark = readMark(line.text);
  if (mark === null || mark.marker === '' || state.readOnly || isIn(state, head, codeBlocks)) return false;
  const end = line.from + mark.length;
  const task = mark.task === '' ? '[ ] ' : mark.task.replace(/^\[.\]/, mark.task[1] === ' ' ? '[x]' : '[ ]');
  const changes = state.changes({ from: end - mark.task.length, to: end, insert: task });
  view.dispatch({ changes, selection: { anchor: changes.mapPos(head, 1) }, userEvent: 'input.toggle' });
  return true;
};

export const listKeys: readonly KeyBinding[] = [
  { key: 'Enter', run: continueMarkup },
  { key: 'Mod-Enter', run: tick },
  { key: 'Backspace', run: deleteMark },
  {
    key: 'Tab',
    run: (view) => indent(view) || insertSpaces(view),
    shift: (view) => outdent(view) || indentLess(view) || true,
  },
];

/** Takes a line out of its list or quote. An inner list item becomes an item of the outer list. */
function endMarkup(view: EditorView, line: Line, { prefix, marker, length }: Mark): boolean {
  const { state } = view;
  const outer = itemAt(state, line)?.parent?.parent;
  const outerMark = outer?.name === 'ListItem' ? readMark(state.doc.lineAt(outer.from).text) : null;
  // A list in a quote ends within the quote.
  const quote = marker === '' ? '' : (/^.*>\s?/.exec(prefix)?.[0] ?? '');
  const blankLine = `${quote.trimEnd()}\n`;
  // Markdown continues an item or a quote with the next line, unless a blank line is between them.
  const start = outerMark === null ? (isContinuation(state, line) ? blankLine : '') + quote : nextMark(outerMark);
  const changes = [{ from: line.from, to: line.from + length, insert: start }];
  // Markdown also continues a paragraph with a numbered item.
  if (outerMark === null && line.to < state.doc.length) {
    const next = state.doc.lineAt(line.to + 1);
    if (/^\d/.test(readMark(next.text)?.marker ?? ''))
      changes.push({ from: next.from, to: next.from, insert: blankLine });
  }
  change(view, changes, line.from + start.length);
  return true;
}

/** True if the line before has text of a list or a quote. */
function isContinuation(state: EditorState, { from, number }: Line): boolean {
  return (
    number > 1 && /[^\s>]/.test(state.doc.line(number - 1).text) && isIn(state, from - 1, ['ListItem', 'Blockquote'])
  );
}

function change(view: EditorView, changes: ChangeSpec, cursor: number): void {
  view.dispatch({ changes, selection: EditorSelection.cursor(cursor), scrollIntoView: true, userEvent: 'input' });
}

function markAtCursor(
  state: EditorState,
): { readonly line: Line; readonly mark: Mark; readonly cursor: number } | null {
  const { main, ranges } = state.selection;
  if (ranges.length > 1 || !main.empty || state.readOnly || isIn(state, main.head, codeBlocks)) return null;
  const line = state.doc.lineAt(main.head);
  const mark = readMark(line.text);
  return mark === null || main.head < line.from + mark.length ? null : { line, mark, cursor: main.head };
}

function readMark(text: string): Mark | null {
  const match = /^((?:\s*>)*\s*)(?:((?:[-+*]|\d{1,9}[.)])\s+)(\[[ xX]\]\s+)?)?/.exec(text);
  const [whole = '', prefix = '', marker = '', task = ''] = match ?? [];
  return marker === '' && !prefix.includes('>') ? null : { prefix, marker, task, length: whole.length };
}

/** The mark of the item after this one. */
function nextMark({ prefix, marker, task }: Mark): string {
  return prefix + marker.replace(/^\d+/, (number) => String(Number(number) + 1)) + (task === '' ? '' : '[ ] ');
}

const codeBlocks = ['FencedCode', 'CodeBlock'];

function isIn(state: EditorState, position: number, names: readonly string[]): boolean {
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(position, -1); node !== null; node = node.parent) {
    if (names.includes(node.name)) return true;
  }
  return false;
}

/** Moves the selected list items with their sub-items. Returns false if the selection has no item. */
function moveItems(view: EditorView, moveOf: (item: SyntaxNode, previous: SyntaxNode | null) => Move | null): boolean {
  const { state } = view;
  const items = state.selection.ranges
    .flatMap(({ from, to }) => linesBetween(state, from, to))
    .flatMap((line) => itemAt(state, line) ?? []);
  const changes: ChangeSpec[] = [];
  let last: { readonly to: number; readonly columns: number } | undefined;
  for (const item of items) {
    if (last !== undefined && item.from < last.to) continue;
    let previous = item.prevSibling;
    while (previous?.name === 'QuoteMark') previous = previous.prevSibling;
    // Neighbours stay neighbours.
    const move: Move | null =
      last !== undefined && previous?.to === last.to ? { columns: last.columns } : moveOf(item, previous);
    if (move === null) continue;
    changes.push(changesOf(state, item, move));
    last = { to: item.to, columns: move.columns };
  }
  if (items.length > 0 && !state.readOnly) view.dispatch({ changes, userEvent: 'input.indent' });
  return items.length > 0;
}

function changesOf(state: EditorState, item: SyntaxNode, move: Move): ChangeSpec {
  const column = columnOf(state, item);
  const oldNumber = numberOf(state, item);
  const number = oldNumber === '' ? '' : String(move.number ?? oldNumber);
  const shifts = linesBetween(state, item.from, item.to).map(({ from, text }, index): ChangeSpec => {
    // The text of a paragraph may continue without indentation.
    if (text.search(/[^\s>]/) < column) return [];
    // Sub-items begin below the text of the item, which moves with the length of the number.
    const columns = move.columns + (index === 0 ? 0 : number.length - oldNumber.length);
    const at = from + column;
    return columns < 0 ? { from: Math.max(from, at + columns), to: at } : { from: at, insert: ' '.repeat(columns) };
  });
  const { from } = markOf(item);
  return number === oldNumber ? shifts : [shifts, { from, to: from + oldNumber.length, insert: number }];
}

function linesBetween({ doc }: EditorState, from: number, to: number): Line[] {
  const first = doc.lineAt(from).number;
  return Array.from({ length: doc.lineAt(to).number - first + 1 }, (_, index) => doc.line(first + index));
}

const markOf = (item: SyntaxNode): SyntaxNode => item.getChild('ListMark') ?? item;

const columnOf = ({ doc }: EditorState, item: SyntaxNode): number => markOf(item).from - doc.lineAt(item.from).from;

/** Empty for an item with a bullet. */
const numberOf = (state: EditorState, item: SyntaxNode): string =>
  state.sliceDoc(markOf(item).from, markOf(item).to - 1);

/** The list item that begins in a line. */
function itemAt(state: EditorState, line: Line): SyntaxNode | null {
  const start = line.from + (/^[\s>]*/.exec(line.text)?.[0].length ?? 0);
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(start, 1);
  while (node !== null && node.name !== 'ListItem') node = node.parent;
  return node !== null && node.from >= line.from ? node : null;
}
