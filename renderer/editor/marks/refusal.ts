/**
 * People type on after a command without looking: the question after the keys for a comment, the address after those for a link. If
 * the command was refused, that text must not replace the selection.
 */
import { Facet } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';

/** Returns false, the result of a command that was refused. */
export function dropSelection(view: EditorView): false {
  const { empty, to } = view.state.selection.main;
  if (!empty) view.dispatch({ selection: { anchor: to }, userEvent: 'select' });
  return false;
}

/** Tells the person that a format is not possible at the selection. */
export const onRefusedFormat = Facet.define<() => void>();

/**
 * Returns true, so that the key does nothing else.
 *
 *     '```⏎‸a‸⏎```' Mod-b → '```⏎a‸⏎```'
 */
export function refuseFormat(view: EditorView): true {
  dropSelection(view);
  for (const tell of view.state.facet(onRefusedFormat)) tell();
  return true;
}
