import { syntaxTree } from '@codemirror/language';
import type { EditorState, TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { attachmentAt } from '../../../src/api/attachments/attachments.ts';
import { escapeUrl, isUrl } from '../../../src/markdown/addresses.ts';
import { inlineTexts, nestedParts, expandToAtomicSpans } from '../../../src/markdown/typing/inline-text.ts';
import { isInCode } from '../../../src/markdown/typing/nodes.ts';
import { pairsAt } from '../../../src/markdown/typing/pairs.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** Returns the selected link's URL, or the selection itself if it is a URL. */
export function selectedUrl(state: EditorState): string {
  const { from, to } = selectedAddress(state) ?? state.selection.main;
  const text = state.sliceDoc(from, to);
  return isUrl(text) || selectedAddress(state) !== null ? text : '';
}

/** Returns false in code, for a selection without text, and on an attachment, whose URL the user could never retype. */
export function canLink(state: EditorState): boolean {
  const { main } = state.selection;
  const address = selectedAddress(state);
  if (address !== null) return attachmentAt(state.sliceDoc(address.from, address.to)) === null;
  return main.empty ? !isInCode(state, main.head) : linkable(state, main) !== undefined;
}

/**
 * Turns the selection or the word at the cursor into a link, or changes an existing link's URL. With `selects`, the
 * link text is selected afterwards. Otherwise the cursor goes after the link.
 */
export function linkTo(view: EditorView, address: string, selects = !view.state.selection.main.empty): void {
  const change = changeFor(view.state, escapeUrl(address), selects);
  view.dispatch({ ...change, userEvent: 'input.format', scrollIntoView: true });
}

function changeFor(state: EditorState, address: string, selects: boolean): TransactionSpec {
  const present = selectedAddress(state);
  if (present !== null) return { changes: { from: present.from, to: present.to, insert: address } };
  const { main } = state.selection;
  const text = main.empty ? state.wordAt(main.head) : linkable(state, main);
  const { from, to: end } = text ?? { from: main.head, to: main.head };
  if (from === end) return { changes: { from, insert: address }, selection: { anchor: from + address.length } };
  const changes = [
    { from, insert: '[' },
    { from: end, insert: `](${address})` },
  ];
  return { changes, selection: selects ? { anchor: from + 1, head: end + 1 } : { anchor: end + address.length + 4 } };
}

/** A link cannot span paragraphs, list items or cells, or contain just one mark of a pair. */
function linkable(state: EditorState, selection: TextRange): TextRange | undefined {
  const [text] = inlineTexts(state, selection);
  if (text === undefined) return undefined;
  const pairs = pairsAt(state, text);
  return nestedParts(expandToAtomicSpans(text, pairs), pairs)[0];
}

/** Returns the URL node of the link that contains the selection. */
function selectedAddress(state: EditorState): SyntaxNode | null {
  const { from, to } = state.selection.main;
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, 1);
  while (node !== null && node.name !== 'Link') node = node.parent;
  return node !== null && node.to >= to ? node.getChild('URL') : null;
}
