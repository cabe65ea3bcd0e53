/** A headless editor with the real keymap, filters and grammar. */
import { history } from '@codemirror/commands';
import { SearchQuery } from '@codemirror/search';
import { EditorSelection, EditorState, findClusterBreak, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, SelectionRange, TransactionSpec } from '@codemirror/state';
import { Direction, EditorView, runScopeHandlers } from '@codemirror/view';
import { afterAll, beforeAll, vi } from 'vitest';
import { editing } from '../../../../renderer/editor/editing.ts';
import { comments } from '../../../../renderer/editor/comments/comments.ts';
import {
  findField,
  findNearest,
  queryOf,
  replaceAll,
  replaceNext,
  setQuery,
} from '../../../../renderer/editor/find/find-commands.ts';
import { beginComposition, endComposition } from '../../../../renderer/editor/marks/composition.ts';
import { expandToFolds } from '../../../../renderer/editor/marks/folds.ts';
import { folding, toggleFold } from '../../../../renderer/editor/outline/folding.ts';
import { noteLanguage } from '../../../../renderer/editor/syntax/markdown-language.ts';
import { isMac } from '../../../../renderer/ui/input/shortcuts.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';

const extensions: Extension = [history(), findField, folding, editing, comments, noteLanguage()];

/** Freezes time, because the parser stops after a few milliseconds and only a real view would resume it. */
export function freezeTime(): void {
  beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }));
  afterAll(() => void vi.useRealTimers());
}

export class Keyboard {
  state: EditorState;
  clipboard = '';
  /** All changes so far. */
  changes: ChangeSet;

  constructor(doc: string, anchor = 0, head = anchor, more: Extension = []) {
    this.state = EditorState.create({ doc, selection: { anchor, head }, extensions: [more, extensions] });
    this.changes = this.state.changes();
  }

  /** Creates an editor from text in which one `‸` marks the cursor, or two mark a selection. */
  static at(text: string, more: Extension = []): Keyboard {
    const [before = '', selected = '', after] = text.split('‸');
    return new Keyboard(
      text.replaceAll('‸', ''),
      before.length,
      before.length + (after === undefined ? 0 : selected.length),
      more,
    );
  }

  /** The text, with the selection written as for `at`. */
  get text(): string {
    const { from, to, empty } = this.state.selection.main;
    return `${this.state.sliceDoc(0, from)}‸${empty ? '' : `${this.state.sliceDoc(from, to)}‸`}${this.state.sliceDoc(to)}`;
  }

  /** This object posing as a view. It implements only the parts that the commands use. */
  get view(): EditorView {
    return this as unknown as EditorView;
  }

  /**
   * Each key is a name (such as `Mod-b`, `Cut`, `Copy`, `Paste` or `Fold`), quoted text, or an action with an argument,
   * such as `Find:"a"`.
   */
  press(...keys: readonly string[]): this {
    for (const key of keys) {
      const [, action, text = ''] = /^(\w+):"(.*)"$/s.exec(key) ?? [];
      if (action !== undefined) this.#act(action, text);
      else if (key === 'Fold') toggleFold(this);
      else if (key.startsWith('"')) for (const letter of key.slice(1, -1)) this.#replace(letter, 'input.type');
      else if (key === 'Paste') this.#replace(this.clipboard, 'input.paste');
      else if (key === 'Copy' || key === 'Cut') this.#copy(key === 'Cut');
      else runScopeHandlers(this.view, eventOf(key), 'editor');
    }
    return this;
  }

  /** Drags the selection to a position. */
  drag(to: number): this {
    const { main } = this.state.selection;
    if (main.empty) return this;
    this.#copy(false);
    this.dispatch({ changes: [main, { from: to, insert: this.clipboard }], userEvent: 'move.drop' });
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

  /** A heading and its folded text are one block, as in a window. */
  readonly lineBlockAt = (position: number): TextRange => expandToFolds(this.state, this.state.doc.lineAt(position));

  readonly moveVertically = (range: SelectionRange): SelectionRange => range;
  readonly coordsAtPos = (): null => null;
  readonly textDirectionAt = (): Direction => Direction.LTR;

  #act(action: string, text: string): void {
    const { search, regexp, literal } = queryOf(this.state);
    if (action === 'Compose') this.#compose(text);
    else if (action === 'Paste') this.#replace((this.clipboard = text), 'input.paste');
    else if (action === 'Find' || action === 'Pattern') {
      const isLiteral = action === 'Find';
      this.dispatch({
        effects: setQuery.of(new SearchQuery({ search: text, literal: isLiteral, regexp: !isLiteral })),
      });
    } else if (action === 'Replace' || action === 'ReplaceAll') {
      this.dispatch({ effects: setQuery.of(new SearchQuery({ search, regexp, literal, replace: text })) });
      if (action === 'ReplaceAll') replaceAll(this.view);
      else if (findNearest(this.view)) replaceNext(this.view);
    } else throw new Error(`There is no action ${action}.`);
  }

  /** Simulates an IME, which shows Latin letters first and then replaces them with the chosen word. */
  #compose(word: string): void {
    beginComposition(this.view);
    let { from, to } = this.state.selection.main;
    for (const [index, insert] of ['h', 'ha o', word].entries()) {
      const userEvent = index === 0 ? 'input.type.compose.start' : 'input.type.compose';
      this.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, userEvent });
      to = this.state.selection.main.head;
      from = to - insert.length;
    }
    endComposition(this.view, word);
  }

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
