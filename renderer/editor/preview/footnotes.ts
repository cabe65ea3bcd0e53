/** Numbers footnotes in reading order. The source label is revealed at the cursor. */
import { Decoration } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { footnoteNumberOf } from '../../../src/markdown/footnote-numbers.ts';
import { hiddenMarksOf } from '../../../src/markdown/hidden-marks.ts';
import type { Preview } from './preview.ts';
import { replacementText } from './replacement-text.ts';

const reference = Decoration.mark({ class: 'cm-footnote cm-note-link' });
const label = Decoration.mark({ class: 'cm-footnote' });

/** Decorates a `FootnoteReference` or a `FootnoteLabel`. */
export function decorateFootnote(node: SyntaxNodeRef, preview: Preview): undefined {
  const [open, close] = hiddenMarksOf(node, preview.note);
  if (open === undefined || close === undefined) return;
  preview.add(node.name === 'FootnoteLabel' ? label : reference, node.from, node.to);
  if (preview.isTouched(node.from, node.to)) return;
  preview.hideMarks(node);
  preview.hide(open.to, close.from, replacementText(String(footnoteNumberOf(node, preview.note) ?? '')));
}

export function decorateAside(node: SyntaxNodeRef, preview: Preview): undefined {
  const number = footnoteNumberOf(node, preview.note);
  const attributes = number === null ? {} : { 'data-number': String(number) };
  preview.add(Decoration.mark({ class: 'cm-aside', attributes }), node.from, node.to);
  preview.hideMarks(node);
}
