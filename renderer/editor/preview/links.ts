import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { noteAtAddress, openableUrlAt, urlAtAddress } from '../../../src/markdown/addresses.ts';
import { imageNodes, isOneOf } from '../../../src/markdown/node-kinds.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { isMiddleClick } from '../../ui/input/middle-clicks.ts';
import { hasModKey, isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { decorateFile } from './file-chips.ts';
import type { Preview } from './preview.ts';

/**
 * Shows a link's text without its URL. Remote images also appear as links, because loading them would let the server
 * track the reader.
 */
export function decorateLink(node: SyntaxNode, preview: Preview): undefined {
  const destination = preview.note.destinationOf(node);
  if (destination === null || decorateFile(node, preview)) return;
  const address = urlAtAddress(destination.address) ?? destination.address;
  const title = [destination.title, address].join('\n').trim();
  const link = Decoration.mark({
    class: noteAtAddress(address) === null ? 'cm-link' : 'cm-link cm-note-link',
    attributes: { title, 'data-address': address },
  });
  preview.add(link, node.from, node.to);
  preview.hideMarks(node);
}

/** Returns the nodes at a position, innermost first: those on its right, then those on its left. */
export function nodesAt(state: EditorState, position: number): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  for (const side of [1, -1] as const) {
    const { tree } = parsedNoteOf(state);
    for (let node: SyntaxNode | null = tree.resolveInner(position, side); node !== null; node = node.parent)
      nodes.push(node);
  }
  return nodes;
}

/** Returns the URL of the link at a position, or null if there is none that may be opened. */
export function linkAt(state: EditorState, position: number): string | null {
  // A link around an image takes priority over the image's own URL.
  const nodes = nodesAt(state, position).sort(
    (a, b) => Number(isOneOf(a.name, imageNodes)) - Number(isOneOf(b.name, imageNodes)),
  );
  const addresses = nodes.map((node) => parsedNoteOf(state).destinationOf(node)?.address ?? '');
  return addresses.map(openableUrlAt).find((url) => url !== null) ?? null;
}

const clickableText = '.cm-link, .cm-note-link, .cm-tag, .cm-file';

/** Opens links in the browser with Alt+Enter and Ctrl+click, or Cmd+click on macOS. */
export function openLinks(open: (address: string) => void): Extension {
  const openAt = (state: EditorState, position: number | null): boolean => {
    const address = position === null ? null : linkAt(state, position);
    if (address !== null) open(address);
    return address !== null;
  };
  return [
    keymap.of([{ key: editorKeys.openLink, run: ({ state }) => openAt(state, state.selection.main.head) }]),
    EditorView.domEventHandlers({
      mousedown(event, view) {
        // Marking a middle click as handled stops it from pasting.
        if (isMiddleClick(event))
          return event.target instanceof Element && event.target.closest(clickableText) !== null;
        return isPrimaryClick(event) && hasModKey(event) && openAt(view.state, view.posAtCoords(event));
      },
    }),
  ];
}
