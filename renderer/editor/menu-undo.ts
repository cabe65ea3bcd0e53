import { EditorView } from '@codemirror/view';
import { focusedField } from '../ui/input/field-undo.ts';
import { redoOnce, undoOnce } from './undo-once.ts';

/** Runs the menu's Undo or Redo in the focused editor. In a field, the main process has Chromium run it. */
export function undoAtFocus(command: 'undo' | 'redo'): void {
  const editor = document.activeElement?.closest<HTMLElement>('.cm-editor');
  const view = editor && focusedField() === null ? EditorView.findFromDOM(editor) : null;
  if (view !== null) ({ undo: undoOnce, redo: redoOnce })[command](view);
}
