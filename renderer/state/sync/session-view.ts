/** The side of a `DocumentSession` that shows the note. */
import { EditorState } from '@codemirror/state';
import type { Extension, Transaction } from '@codemirror/state';
import type { FailureCode } from '../../client/rpc.ts';
import type { Range } from './editor-positions.ts';

export interface SessionView {
  /** Makes the editor with the text as it was opened; `synchronization` belongs to its extensions. */
  makeEditor(text: string, synchronization: Extension): Editor;
  /** Makes an editor with the state of an earlier one. */
  resumeEditor(state: EditorState): Editor;
  /** The ranges that are not on a majority yet, in the editor's own positions. */
  showPending(ranges: readonly Range[]): void;
  onState(state: SessionState): void;
  /** Calls back when the window has time for more text of other people. Absent: it always has. */
  whenIdle?(callback: () => void): void;
}

/** The part of an `EditorView` that the session needs. */
export interface Editor {
  readonly state: EditorState;
  /** True for a moment after some keys of a phone. An update would then drop the key. */
  readonly isReadingInput?: boolean;
  update(transactions: readonly Transaction[]): void;
  focus?(): void;
}

export type SessionState =
  | { readonly type: 'opening' }
  /** `unkept`: why the last changes could not be kept on this disk yet; they are tried again. */
  | {
      readonly type: 'open';
      readonly unkept: FailureCode | null;
      /** Why the last changes were undone: they are neither here nor in the note. */
      readonly refused: FailureCode | null;
    }
  /** The member is away, or the note must be opened again. Typed text waits in the editor. */
  | { readonly type: 'reopening' }
  | { readonly type: 'failed'; readonly code: FailureCode }
  | { readonly type: 'deleted' };

/** The view of a note that is not on the screen. */
export const noView: SessionView = {
  makeEditor: (text, synchronization) =>
    new EditorWithoutView(EditorState.create({ doc: text, extensions: [synchronization] })),
  resumeEditor: (state) => new EditorWithoutView(state),
  showPending: () => undefined,
  onState: () => undefined,
};

/** Holds the state of an editor that is not shown. */
class EditorWithoutView implements Editor {
  state: EditorState;

  constructor(state: EditorState) {
    this.state = state;
  }

  update(transactions: readonly Transaction[]): void {
    this.state = transactions.at(-1)?.state ?? this.state;
  }
}
