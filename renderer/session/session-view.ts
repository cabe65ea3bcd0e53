/** The side of a `DocumentSession` that shows the note. */
import { EditorState } from '@codemirror/state';
import type { Extension, Transaction } from '@codemirror/state';
import type { FailureCode } from '../client/rpc.ts';
import type { Range } from './editor-positions.ts';

export interface SessionView {
  /** Creates an editor with the note's initial text. Its extensions must include `synchronization`. */
  makeEditor(text: string, synchronization: Extension): Editor;
  /** Makes an editor with the state of an earlier one. */
  resumeEditor(state: EditorState): Editor;
  /** Shows the uncommitted ranges, which are given in editor positions. */
  showPending(ranges: readonly Range[]): void;
  onState(state: SessionState): void;
  /** Calls back when the window is ready for more remote edits. If omitted, they are never deferred. */
  whenIdle?(callback: () => void): void;
}

/** The part of an `EditorView` that the session needs. */
export interface Editor {
  readonly state: EditorState;
  /** Briefly true after certain keystrokes on a phone, when an update would drop the input. */
  readonly isReadingInput?: boolean;
  update(transactions: readonly Transaction[]): void;
  focus?(): void;
}

export type SessionState =
  | { readonly type: 'opening' }
  /** The note does not exist yet, and the first edit will create it. */
  | { readonly type: 'unwritten' }
  /** `unsaved` is why the latest changes couldn't be persisted yet. They will be retried. */
  | {
      readonly type: 'open';
      readonly unsaved: FailureCode | null;
      /** Why the latest changes were rejected and rolled back. They are in neither the editor nor the note. */
      readonly refused: FailureCode | null;
    }
  /** The member is disconnected, or the note must be reopened. Edits queue up in the editor. */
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
