import { syntaxTree } from '@codemirror/language';
import type { EditorState, TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { escapeAddress, isAddress } from './addresses.ts';
import { inlineTexts } from './inline-text.ts';

/** The address of the selected link, or a selected address. */
export function addressToEdit(state: EditorState): string {
  const { from, to } = selectedAddress(state) ?? state.selection.main;
  const text = state.sliceDoc(from, to);
  return isAddress(text) || selectedAddress(state) !== null ? text : '';
}

/**
 * Makes a link of the selection or of the word at the cursor, or changes the address of the link that is there.
 * `selects`: the text of the link is selected afterwards. Otherwise, the cursor is behind the link.
 */
export function linkTo(view: EditorView, address: string, selects = !view.state.selection.main.empty): void {
  const change = changeFor(view.state, escapeAddress(address), selects);
  view.dispatch({ ...change, userEvent: 'input.format', scrollIntoView: true });
}

function changeFor(state: EditorState, address: string, selects: boolean): TransactionSpec {
  const present = selectedAddress(state);
  if (present !== null) return { changes: { from: present.from, to: present.to, insert: address } };
  const { main } = state.selection;
  // A link cannot contain the end of a paragraph, a list item or a cell.
  const text = main.empty ? state.wordAt(main.head) : inlineTexts(state, main)[0];
  const { from, to: end } = text ?? { from: main.head, to: main.head };
  if (from === end) return { changes: { from, insert: address }, selection: { anchor: from + address.length } };
  const changes = [
    { from, insert: '[' },
    { from: end, insert: `](${address})` },
  ];
  return { changes, selection: selects ? { anchor: from + 1, head: end + 1 } : { anchor: end + address.length + 4 } };
}

/** The address of the link around the selection. */
function selectedAddress(state: EditorState): SyntaxNode | null {
  const { from, to } = state.selection.main;
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, 1);
  while (node !== null && node.name !== 'Link') node = node.parent;
  return node !== null && node.to >= to ? node.getChild('URL') : null;
}
