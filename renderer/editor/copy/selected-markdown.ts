import type { ChangeSpec, EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { lastPassage, setLastPassage } from '../paste/references/copied-passage.ts';
import { SelectedPart } from './selected-part.ts';

/**
 * Returns the selection as Markdown that reads the same on its own: with the numbers that the note shows, without the
 * indentation of the lists around it, and with the definitions of its footnotes and links.
 */
export function copySelectedMarkdown(original: EditorState): string {
  const part = SelectedPart.of(original);
  const items = part.nodes.filter(({ name }) => name === 'ListItem');
  const { state } = original.update({ changes: items.map((item) => renumbering(item, part)), filter: false });
  const { from, to } = state.selection.main;
  const filters = state.facet(EditorView.clipboardOutputFilter);
  const copied = filters.reduce((text, filter) => filter(text, state), state.sliceDoc(from, to));
  const passage = lastPassage();
  const body = items.length > 0 ? outdented(copied) : copied;
  const text = passage?.definitions ? `${body.trimEnd()}\n\n${passage.definitions}` : body;
  setLastPassage(passage && { ...passage, text, definitions: '' });
  return text;
}

/** A longer number moves the item's text to the right, so its later lines must follow. */
function renumbering(item: SyntaxNode, part: SelectedPart): ChangeSpec {
  const mark = item.getChild('ListMark');
  const number = part.numberOf(item);
  if (mark === null || number === null || mark.from < part.range.from) return [];
  const written = { from: mark.from, to: mark.to - 1 };
  const indent = ' '.repeat(Math.max(0, String(number).length - (written.to - written.from)));
  const column = mark.from - part.state.doc.lineAt(mark.from).from;
  const laterLines = part.linesOf(item).filter((line) => line.from > mark.from && line.length > column);
  return [
    { ...written, insert: String(number) },
    laterLines.map((line) => ({ from: line.from + column, insert: indent })),
  ];
}

/** Indented by four spaces, a list would be read as code. */
function outdented(text: string): string {
  const [indent = ''] = /^[ \t]*/.exec(text) ?? [];
  return text.replace(new RegExp(`^[ \\t]{0,${indent.length}}`, 'gm'), '');
}
