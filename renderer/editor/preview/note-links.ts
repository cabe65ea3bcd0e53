/** Renders and opens `#tags` and links to notes, headings and footnotes. */
import type { EditorState, Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { noteAtAddress, type NotePlace } from '../../../src/markdown/addresses.ts';
import type { GroupNames } from '../../../src/markdown/agenda/mentions.ts';
import { isTag } from '../../../src/markdown/parsed-note.ts';
import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { opensToSide, hasModKey, isPrimaryClick } from '../../ui/input/shortcuts.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { toSharedPosition } from '../suggesting/mode-state.ts';
import { nodesAt } from './links.ts';
import type { Preview } from './preview.ts';

/** `at` is a position inside the link, in the note's shared text. */
export interface ClickedLink extends NotePlace {
  readonly at: number;
}

/** The notes, tags and people of the group. */
export interface LinkTargets {
  /** Most recently changed first. */
  titles(): readonly string[];
  /** Returns the text of the note that this title links to, or null if there is none. */
  textOf(title: string): Promise<string | null>;
  tags(): Promise<readonly string[]>;
  people(): readonly string[];
  names(): GroupNames;
  openLink(link: ClickedLink, isBeside: boolean): void;
  openTag(tag: string): void;
}

const tagMark = Decoration.mark({ class: 'cm-tag' });
const linkMark = Decoration.mark({ class: 'cm-link cm-note-link' });

export function decorateTag(node: SyntaxNode, preview: Preview): undefined {
  if (isTag(node)) preview.add(tagMark, node.from, node.to);
}

export function decorateNoteLink(node: SyntaxNode, preview: Preview): undefined {
  preview.add(linkMark, node.from, node.to);
  preview.hideMarks(node);
}

/**
 * A click opens a link or tag, unless the cursor is already inside it for editing. Ctrl+click and Alt+Enter always open
 * it.
 */
export function openNoteLinks(targets: LinkTargets): Extension {
  const open = (state: EditorState, node: SyntaxNode | undefined, isBeside = false): boolean => {
    if (node === undefined) return false;
    const link = linkOf(state, node);
    if (link === null) targets.openTag(tagKey(state.sliceDoc(node.from + 1, node.to)));
    else targets.openLink({ ...link, at: toSharedPosition(state, node.from + 1) }, isBeside);
    return true;
  };
  return [
    keymap.of([
      { key: editorKeys.openLink, run: ({ state }) => open(state, nodeAt(state, state.selection.main.head)) },
      { key: editorKeys.openBeside, run: ({ state }) => open(state, nodeAt(state, state.selection.main.head), true) },
    ]),
    EditorView.domEventHandlers({
      mousedown(event, view) {
        const { target, shiftKey } = event;
        const element = target instanceof Element ? target.closest('.cm-tag, .cm-note-link') : null;
        const isBeside = opensToSide(event);
        if (element === null || !isPrimaryClick(event) || (shiftKey && !isBeside)) return false;
        const node = nodeAt(view.state, view.posAtDOM(element));
        const isEdited = view.hasFocus && nodeAt(view.state, view.state.selection.main.head)?.from === node?.from;
        return (hasModKey(event) || isBeside || !isEdited) && open(view.state, node, isBeside);
      },
    }),
  ];
}

function nodeAt(state: EditorState, position: number): SyntaxNode | undefined {
  return nodesAt(state, position).find((node) =>
    node.name === 'NoteTag' ? isTag(node) : linkOf(state, node) !== null,
  );
}

function linkOf(state: EditorState, node: SyntaxNode): NotePlace | null {
  const note = parsedNoteOf(state);
  if (node.name === 'NoteLink') return note.noteLinkOf(node);
  const isFootnote = node.name === 'FootnoteReference' && note.definitionOf(node) !== null;
  return isFootnote
    ? { title: '', heading: note.textOf(node) }
    : noteAtAddress(note.destinationOf(node)?.address ?? '');
}
