import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { Tree } from '@lezer/common';

/**
 * Parses the whole note, which takes about two seconds at the maximum size. CodeMirror normally stops just past the
 * viewport.
 */
export function fullSyntaxTree(state: EditorState): Tree {
  return ensureSyntaxTree(state, state.doc.length, 10_000) ?? syntaxTree(state);
}
