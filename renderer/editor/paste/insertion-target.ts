import type { EditorState, TransactionSpec } from '@codemirror/state';

/** An editor, or a stand-in for it whose selection is the place of a slow paste. */
export interface InsertionTarget {
  readonly state: EditorState;
  dispatch(...specs: TransactionSpec[]): void;
}
