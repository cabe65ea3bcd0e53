/**
 * Shows `![plan](attachments/…)` as an image, with its label as the caption. A label that is a file name only appears
 * at the cursor.
 */
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { isFileName } from '../../../src/markdown/captions.ts';
import { attachmentOf, AttachmentWidget } from './attachments.ts';
import type { Preview } from './preview.ts';

const caption = Decoration.mark({ class: 'cm-caption' });

/** Returns false, and adds nothing, if the node does not show an attached image. */
export function decorateImage(node: SyntaxNode, preview: Preview): boolean {
  const image = attachmentOf(node, preview.note);
  if (image?.isPicture !== true) return false;
  const { name, label, from, labelFrom, labelTo, to } = image;
  const picture = new AttachmentWidget({ part: 'picture', name, width: preview.note.widthOf(node) });
  preview.hide(from, labelFrom, Decoration.replace({ widget: picture }));
  if (isFileName(label) && !preview.isTouched(from, to)) preview.hide(labelFrom, labelTo);
  else if (labelFrom < labelTo) preview.add(caption, labelFrom, labelTo);
  preview.hide(labelTo, to, Decoration.replace({ widget: new AttachmentWidget({ part: 'state', name }) }));
  return true;
}

export const pictureStyle = EditorView.theme({
  '.cm-attachment-picture': {
    display: 'inline-block',
    width: '100%',
    padding: '8px 0 2px',
    verticalAlign: 'bottom',
    cursor: 'default',
  },
  // Overrides the frame's inline style, which sets the image's own width.
  '.cm-image-sized > *': { width: 'var(--width) !important' },
  '.cm-image-dragged > *': { width: 'var(--dragged-width) !important' },
  '.cm-attachment-picture img': { cursor: 'zoom-in' },
  '.cm-picture-handle': {
    position: 'absolute',
    insetBlock: '0',
    insetInlineEnd: '0',
    width: 'min(24px, 30%)',
    opacity: '0',
    cursor: 'ew-resize',
    touchAction: 'none',
  },
  // A light grip with a dark edge is visible on any picture.
  '.cm-picture-handle::after': {
    content: '""',
    position: 'absolute',
    inset: '0',
    width: '6px',
    height: 'min(48px, 60%)',
    margin: 'auto',
    borderRadius: '4px',
    background: '#fff',
    boxShadow: '0 0 0 1.5px rgb(0 0 0 / 60%)',
  },
  ':is(.cm-attachment-picture > :hover, .cm-image-dragged) .cm-picture-handle': { opacity: '1' },
  '[aria-readonly=true] .cm-picture-handle': { display: 'none' },
  '.cm-caption, .cm-attachment-state': { color: 'var(--ink-3)', fontSize: '12.5px' },
  // Reserves the caption's line, so that the text below never shifts.
  '.cm-attachment-state': { display: 'inline-block', minWidth: '1px' },
  '.cm-caption span': { color: 'inherit' },
  '.cm-caption ~ .cm-attachment-state > ::before': { content: '" · "' },
});
