/** Commands that add or remove Markdown marks. */
import { syntaxTree } from '@codemirror/language';
import { EditorSelection } from '@codemirror/state';
import type { ChangeSpec, EditorState, Line, SelectionRange, Text } from '@codemirror/state';
import type { Command, KeyBinding } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { inlineTexts } from './inline-text.ts';

type Mark = '*' | '**';

interface Toggled {
  readonly changes?: ChangeSpec;
  readonly range: SelectionRange;
}

/** Texts in which nothing was typed after the last mark. The same key then takes the mark back. */
const justMarked = new WeakSet<Text>();

/** Puts a mark on both sides of the selection or of the word at the cursor. Removes it if it is there already. */
const toggleMark =
  (mark: Mark): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const change = state.changeByRange((range) =>
      range.empty
        ? (endMark(state, range.head, mark) ?? removeMark(state, range, mark) ?? addMark(state, range, mark))
        : toggleInSelection(state, range, mark),
    );
    view.dispatch(state.update(change, { userEvent: 'input.format', scrollIntoView: true }));
    if (!change.changes.empty) justMarked.add(view.state.doc);
    return true;
  };

export const bold = toggleMark('**');
export const italic = toggleMark('*');

/** Marks the text of each selected line and cell. Removes the marks if all of these have them. */
function toggleInSelection(state: EditorState, range: SelectionRange, mark: Mark): Toggled {
  // Markdown ignores a mark with a space on its inner side.
  const texts = inlineTexts(state, range).map((text) => trimmed(state, text, /\S/));
  const plain = texts.filter((text) => removeMark(state, text, mark) === null);
  const toggled =
    plain.length > 0
      ? plain.map((text) => addMark(state, text, mark))
      : texts.map((text) => removeMark(state, text, mark));
  const changes = state.changes(toggled.map((each) => each?.changes ?? []));
  const { from, to } =
    plain.length > 0 ? { from: texts[0]?.from ?? range.from, to: texts.at(-1)?.to ?? range.to } : range;
  const [start, end] = [changes.mapPos(from, 1), changes.mapPos(to, -1)];
  return {
    changes,
    range: range.anchor > range.head ? EditorSelection.range(end, start) : EditorSelection.range(start, end),
  };
}

/** Continues with plain text if the cursor is before a closing mark. */
function endMark(state: EditorState, cursor: number, mark: Mark): Toggled | null {
  const line = state.doc.lineAt(cursor);
  const before = state.sliceDoc(line.from, cursor);
  const stars = /^\**/.exec(state.sliceDoc(cursor, line.to))?.[0] ?? '';
  if (!stars.startsWith(mark)) return null;
  const node = markedAround(state, cursor, cursor, mark);
  if (node !== null) {
    const isAtEnd = cursor < node.to && node.to <= cursor + stars.length && !justMarked.has(state.doc);
    return isAtEnd ? { range: EditorSelection.cursor(cursor + mark.length) } : null;
  }
  // The parser does not know marks without text between them, or a closing mark behind a space.
  const hasMark = (count: number): boolean => count === mark.length || count === 3;
  if (hasMark(Math.min(stars.length, before.length - before.search(/(?<!\*)\**$/)))) {
    const from = cursor - mark.length;
    return { changes: { from, to: cursor + mark.length }, range: EditorSelection.cursor(from) };
  }
  const end = cursor + stars.length;
  const text = before.trimEnd();
  const isClosing = text.includes(stars) && state.sliceDoc(end, end + 1).trim() === '';
  if (text === before || !isClosing || !hasMark(stars.length)) return null;
  const changes = [
    { from: line.from + text.length, insert: stars },
    { from: cursor, to: end },
  ];
  return { changes, range: EditorSelection.cursor(end) };
}

function removeMark(state: EditorState, range: SelectionRange, mark: Mark): Toggled | null {
  const { from, to } = trimmed(state, range, /[^\s*]/);
  const marks = markedAround(state, from, to, mark)?.getChildren('EmphasisMark');
  if (marks === undefined) return null;
  const changes = state.changes(marks.map((each) => ({ from: each.from, to: each.to })));
  return { changes, range: range.map(changes) };
}

function addMark(state: EditorState, range: SelectionRange, mark: Mark): Toggled {
  const { from, to } = range.empty ? (state.wordAt(range.head) ?? range) : range;
  const changes = [
    { from, insert: mark },
    { from: to, insert: mark },
  ];
  return { changes, range: EditorSelection.range(range.anchor + mark.length, range.head + mark.length) };
}

/** Shrinks a selection until both ends are characters that match `kept`. */
function trimmed(state: EditorState, range: SelectionRange, kept: RegExp): SelectionRange {
  let { from, to } = range;
  while (from < to && !kept.test(state.sliceDoc(from, from + 1))) from += 1;
  while (from < to && !kept.test(state.sliceDoc(to - 1, to))) to -= 1;
  return EditorSelection.range(from, to);
}

function markedAround(state: EditorState, from: number, to: number, mark: Mark): SyntaxNode | null {
  const name = mark === '*' ? 'Emphasis' : 'StrongEmphasis';
  for (const side of [1, -1] as const) {
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, side); node !== null; node = node.parent) {
      if (node.name === name && node.to >= to) return node;
    }
  }
  return null;
}

/**
 * Inserts a block between blank lines. Without them, a rule makes a heading of the text above, and a table makes a row of the
 * text below. `cursor`: its offset in the text.
 */
export const insertBlock =
  (text: string, cursor: number): Command =>
  (view) => {
    const { doc, selection } = view.state;
    const { head } = selection.main;
    const { from, to, number } = doc.lineAt(head);
    const gap = (sameLine: string, neighbour: number): string => {
      if (sameLine.trim() !== '') return '\n\n';
      return neighbour >= 1 && neighbour <= doc.lines && doc.line(neighbour).text.trim() !== '' ? '\n' : '';
    };
    const before = gap(doc.sliceString(from, head), number - 1);
    view.dispatch({
      changes: { from: head, insert: before + text + gap(doc.sliceString(head, to), number + 1) },
      selection: { anchor: head + before.length + cursor },
      userEvent: 'input.complete',
      scrollIntoView: true,
    });
    return true;
  };

const blockMark = /^(\s*)(#{1,6}\s+|[-+*]\s+\[[ xX]\]\s+|[-+*]\s+|\d+[.)]\s+|>\s+)?/;

/** Begins all selected lines with a mark. Removes the mark if all of them have it. */
export const toggleBlock =
  (mark: string): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const lines = new Map<number, Line>();
    for (const { from, to } of state.selection.ranges) {
      for (let at = from; at <= to;) {
        const line = state.doc.lineAt(at);
        lines.set(line.from, line);
        at = line.to + 1;
      }
    }
    const texts = [...lines.values()].filter(({ text }) => lines.size === 1 || text.trim() !== '');
    const isMarked = texts.every(({ text }) => blockMark.exec(text)?.[2] === mark);
    const changes = texts.map(({ from, text }): ChangeSpec => {
      const [, indentation = '', present = ''] = blockMark.exec(text) ?? [];
      const start = from + indentation.length;
      return { from: start, to: start + present.length, insert: isMarked ? '' : mark };
    });
    // The cursor stays behind a new mark.
    const set = state.changes(changes);
    const moved = (range: SelectionRange): SelectionRange =>
      EditorSelection.range(set.mapPos(range.anchor, 1), set.mapPos(range.head, 1));
    const selection = EditorSelection.create(state.selection.ranges.map(moved), state.selection.mainIndex);
    view.dispatch(state.update({ changes: set, selection, userEvent: 'input.format', scrollIntoView: true }));
    return true;
  };

export const heading = toggleBlock('## ');
export const bulletList = toggleBlock('- ');
export const numberedList = toggleBlock('1. ');
export const task = toggleBlock('- [ ] ');
export const quote = toggleBlock('> ');

export const formattingKeys: readonly KeyBinding[] = [
  { key: 'Mod-b', run: bold },
  { key: 'Mod-i', run: italic, preventDefault: true },
  { key: 'Mod-Alt-2', run: heading },
  { key: 'Mod-Shift-8', run: bulletList },
  { key: 'Mod-Shift-7', run: numberedList },
  { key: 'Mod-Shift-9', run: task },
];
