import { syntaxTree } from '@codemirror/language';
import type { EditorState, Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { completeAddress, isOpenable } from './addresses.ts';
import type { Preview } from './preview.ts';

/** Shows the text of a link without its address. A remote image appears as a link too: loading it would reveal the reader. */
export function decorateLink(node: SyntaxNode, preview: Preview): boolean | undefined {
  if (node.name === 'URL' && isPartOfLink(node.parent)) return undefined;
  // The parser takes every `[word]` for a reference.
  const isWordInBrackets =
    node.name === 'Link' && node.getChildren('LinkMark').length === 2 && !node.getChild('LinkLabel');
  if (isWordInBrackets) return undefined;
  const address = addressOf(node, preview.doc.sliceString(node.from, node.to));
  preview.add(linkTo(address), node.from, node.to);
  if (node.name === 'URL') return undefined;
  const marks = node.getChildren('LinkMark');
  const [open, close] = marks;
  if (open === undefined || close === undefined || preview.isTouched(node.from, node.to)) return undefined;
  preview.hide(open.from, open.to);
  // An autolink has its address between the marks. Other links have the text there.
  if (node.name === 'Autolink') preview.hide(close.from, close.to);
  else if (close.from > open.to) preview.hide(close.from, node.to);
  return undefined;
}

const linkTo = (address: string): Decoration =>
  Decoration.mark({
    class: 'cm-link',
    attributes: { ...(address === '' ? {} : { title: address }), 'data-address': address },
  });

function isPartOfLink(node: SyntaxNode | null): boolean {
  return node !== null && ['Link', 'Image', 'Autolink', 'LinkReference'].includes(node.name);
}

/** Reads the address from the Markdown text of a link. */
function addressOf(node: SyntaxNode, text: string): string {
  const url = node.name === 'URL' ? node : node.getChild('URL');
  const address = url === null ? '' : text.slice(url.from - node.from, url.to - node.from);
  return completeAddress(address.replace(/^<|>$/g, ''));
}

/** Finds the `[1]: address` of `[text][1]` or `[1][]`. Reads the whole note, which is too slow for the preview. */
function definedAddress(node: SyntaxNode, doc: Text): string {
  const label = node.getChild('LinkLabel');
  if (label === null) return '';
  const keyOf = (text: string): string => text.trim().replace(/\s+/g, ' ').toLowerCase();
  const { from, to } = label.to - label.from > 2 ? label : { from: node.from, to: label.from };
  const key = keyOf(doc.sliceString(from + 1, to - 1));
  for (const line of doc.iterLines()) {
    const [, name, address = ''] = /^ {0,3}\[([^\]]+)\]:\s*<?([^\s>]+)/.exec(line) ?? [];
    if (name !== undefined && keyOf(name) === key) return completeAddress(address);
  }
  return '';
}

/** The address of the link at a position. Null: there is none that may be opened. */
export function linkAt(state: EditorState, position: number): string | null {
  for (const side of [1, -1] as const) {
    let node: SyntaxNode | null = syntaxTree(state).resolveInner(position, side);
    while (node !== null && !isPartOfLink(node) && node.name !== 'URL') node = node.parent;
    if (node?.name === 'URL' && isPartOfLink(node.parent)) node = node.parent;
    if (node === null) continue;
    const address = addressOf(node, state.doc.sliceString(node.from, node.to)) || definedAddress(node, state.doc);
    if (isOpenable(address)) return address;
  }
  return null;
}

/** Opens links in the browser with Alt+Enter and Ctrl+click, or Cmd+click on macOS. */
export function openLinks(open: (address: string) => void): Extension {
  const openAt = (state: EditorState, position: number | null): boolean => {
    const address = position === null ? null : linkAt(state, position);
    if (address !== null) open(address);
    return address !== null;
  };
  return [
    keymap.of([{ key: 'Alt-Enter', run: ({ state }) => openAt(state, state.selection.main.head) }]),
    EditorView.domEventHandlers({
      mousedown: (event, view) =>
        event.button === 0 && (event.ctrlKey || event.metaKey) && openAt(view.state, view.posAtCoords(event)),
      // The preview leaves out the address of a reference: see `definedAddress`. CodeMirror undoes changes of the link's
      // element, so the link inherits its tooltip.
      mouseover({ target }, view) {
        const link = target instanceof Element ? target.closest('[data-address=""]') : null;
        view.scrollDOM.title = link === null ? '' : (linkAt(view.state, view.posAtDOM(link)) ?? '');
      },
    }),
  ];
}
