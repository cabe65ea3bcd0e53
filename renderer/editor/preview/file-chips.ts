/**
 * Shows `[Offer.pdf](attachments/…)` as a chip. As with an image, the label stays editable text between two widgets, and the
 * address stays hidden. The window never loads the file.
 */
import { Prec } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap } from '@codemirror/view';
import type { Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { directionControls } from '../../../src/markdown/direction.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { attachmentAtCursor, attachmentHost, attachmentOf, AttachmentWidget, type FileAction } from './attachments.ts';
import type { Preview } from './preview.ts';

/** Inclusive, so that the chip encloses both widgets. */
const chipWith = (className: string): Decoration =>
  Decoration.mark({ class: className, inclusive: true, attributes: { 'data-testid': 'file-chip' } });
const chip = chipWith('cm-file');
const smallChip = chipWith('cm-file cm-file-small');

/** Returns false, and adds nothing, if the node is not a link to an attachment. */
export function decorateFile(node: SyntaxNode, preview: Preview): boolean {
  const file = attachmentOf(node, preview.note);
  if (file === null) return false;
  const { name, label, from, labelFrom, labelTo, to } = file;
  const line = preview.doc.lineAt(from);
  const isInSentence =
    /\p{L}/u.test(line.text.slice(0, from - line.from)) || /\p{L}/u.test(line.text.slice(to - line.from));
  preview.add(isInSentence ? smallChip : chip, from, to);
  preview.hide(from, labelFrom, Decoration.replace({ widget: new AttachmentWidget({ part: 'icon', name }) }));
  for (const { index, 0: controls } of preview.note.slice(labelFrom, labelTo).matchAll(directionControls))
    preview.hide(labelFrom + index, labelFrom + index + controls.length);
  preview.hide(labelTo, to, Decoration.replace({ widget: new AttachmentWidget({ part: 'file', name, label }) }));
  return true;
}

/** Also works on an image, which has no buttons. */
const actOnFile =
  (action: FileAction): Command =>
  ({ state }) => {
    const file = attachmentAtCursor(state, -1) ?? attachmentAtCursor(state, 1);
    if (file === null || file.isInLink) return false;
    state.facet(attachmentHost)?.act(action, file.name, file.label);
    return true;
  };

export const fileChips: Extension = [
  Prec.high(
    keymap.of([
      { key: editorKeys.openLink, run: actOnFile('save') },
      { key: editorKeys.showFile, run: actOnFile('show') },
    ]),
  ),
  EditorView.theme({
    '.cm-file': {
      display: 'inline-block',
      maxWidth: '100%',
      margin: '2px 0',
      padding: '0 2px 0 8px',
      borderRadius: 'var(--radius-small)',
      background: 'var(--hover)',
      boxShadow: 'inset 0 0 0 1px var(--line)',
      fontSize: '14px',
      textIndent: '0',
    },
    '.cm-file-small': { margin: '0', paddingInlineStart: '5px', boxShadow: 'none', lineHeight: '1.4' },
    '.cm-file > span': { color: 'inherit' },
    // An HTML entity could also be a bidi control character.
    '.cm-file [contenteditable=false]': { unicodeBidi: 'isolate' },
    '.cm-file .cm-attachment-icon': { marginInlineEnd: '6px', cursor: 'default' },
    '.cm-attachment-icon, .cm-attachment-file': { display: 'inline-block', verticalAlign: 'middle' },
  }),
];
