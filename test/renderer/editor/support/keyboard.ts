/** An editor without a window. It has the keys, the filters and the grammar of the real one. */
import { history } from '@codemirror/commands';
import { EditorSelection, EditorState, findClusterBreak, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, SelectionRange, TransactionSpec } from '@codemirror/state';
import { Direction, EditorView, runScopeHandlers } from '@codemirror/view';
import { afterAll, beforeAll, vi } from 'vitest';
import { editing } from '../../../../renderer/editor/editing.ts';
import { comments } from '../../../../renderer/editor/comments/comments.ts';
import { noteLanguage } from '../../../../renderer/editor/syntax/markdown-language.ts';
import { isMac } from '../../../../renderer/ui/input/shortcuts.ts';

const extensions: Extension = [history(), editing, comments, noteLanguage()];

/** The parser stops after some milliseconds, and only a window lets it go on. */
export function stopTheClock(): void {
  beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }));
  afterAll(() => void vi.useRealTimers());
}

export class Keyboard {
  state: EditorState;
  clipboard = '';
  /** All changes so far. */
  changes: ChangeSet;

  constructor(doc: string, anchor = 0, head = anchor) {
    this.state = EditorState.create({ doc, selection: { anchor, head }, extensions });
    this.changes = this.state.changes();
  }

  /** In `text`, `‸` is the cursor, or two of them are the ends of a selection. */
  static at(text: string): Keyboard {
    const [before = '', selected = '', after] = text.split('‸');
    return new Keyboard(
      text.replaceAll('‸', ''),
      before.length,
      before.length + (after === undefined ? 0 : selected.length),
    );
  }

  /** The text, with the selection written as for `at`. */
  get text(): string {
    const { from, to, empty } = this.state.selection.main;
    return `${this.state.sliceDoc(0, from)}‸${empty ? '' : `${this.state.sliceDoc(from, to)}‸`}${this.state.sliceDoc(to)}`;
  }

  /** The commands use nothing else of a view than the members of this class. */
  get view(): EditorView {
    return this as unknown as EditorView;
  }

  /** `keys`: names such as `Mod-b`, `Cut`, `Copy` and `Paste`, or text in quotation marks. */
  press(...keys: readonly string[]): this {
    for (const key of keys) {
      if (key.startsWith('"')) for (const letter of key.slice(1, -1)) this.#replace(letter, 'input.type');
      else if (key === 'Paste') this.#replace(this.clipboard, 'input.paste');
      else if (key === 'Copy' || key === 'Cut') this.#copy(key === 'Cut');
      else runScopeHandlers(this.view, eventOf(key), 'editor');
    }
    return this;
  }

  readonly dispatch = (...specs: readonly (Transaction | TransactionSpec)[]): void => {
    const [first] = specs;
    const { state, changes } = first instanceof Transaction ? first : this.state.update(...specs);
    this.state = state;
    this.changes = this.changes.compose(changes);
  };

  moveByChar({ head }: SelectionRange, isForward: boolean): SelectionRange {
    const { from, to, text } = this.state.doc.lineAt(head);
    const isAtEdge = head === (isForward ? to : from);
    const next = isAtEdge ? head + (isForward ? 1 : -1) : from + findClusterBreak(text, head - from, isForward);
    return EditorSelection.cursor(Math.max(0, Math.min(this.state.doc.length, next)));
  }

  moveToLineBoundary({ head }: SelectionRange, isForward: boolean): SelectionRange {
    return EditorSelection.cursor(this.lineBlockAt(head)[isForward ? 'to' : 'from']);
  }

  readonly lineBlockAt = (position: number): { from: number; to: number } => this.state.doc.lineAt(position);
  readonly moveVertically = (range: SelectionRange): SelectionRange => range;
  readonly coordsAtPos = (): null => null;
  readonly textDirectionAt = (): Direction => Direction.LTR;

  #replace(text: string, userEvent: string): void {
    this.dispatch(this.state.replaceSelection(text), { userEvent });
  }

  #copy(isCut: boolean): void {
    const { state } = this;
    const { from, to } = state.selection.main;
    const filters = state.facet(EditorView.clipboardOutputFilter);
    this.clipboard = filters.reduce((text, filter) => filter(text, state), state.sliceDoc(from, to));
    if (isCut) this.dispatch({ changes: { from, to }, userEvent: 'delete.cut' });
  }
}

/** `Word` is the modifier that makes a key act on words. */
function eventOf(name: string): Parameters<typeof runScopeHandlers>[1] {
  const parts = name
    .replace('Word-', isMac ? 'Alt-' : 'Mod-')
    .replace('Mod-', isMac ? 'Meta-' : 'Ctrl-')
    .split('-');
  const [ctrlKey, metaKey, altKey, shiftKey] = ['Ctrl', 'Meta', 'Alt', 'Shift'].map((each) => parts.includes(each));
  const key = parts.at(-1) ?? '';
  const keyCode = key.length === 1 ? key.toUpperCase().charCodeAt(0) : 0;
  const event = {
    key: shiftKey === true && key.length === 1 ? key.toUpperCase() : key,
    keyCode,
    ctrlKey,
    metaKey,
    altKey,
    shiftKey,
  };
  return { ...event, stopPropagation: () => undefined } as Parameters<typeof runScopeHandlers>[1];
}
