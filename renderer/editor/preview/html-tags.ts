/** Decorations for the HTML tags that the grammar supports. */
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNodeRef } from '@lezer/common';
import { elementOfTag } from '../../../src/markdown/grammar/html-tags.ts';
import type { Preview } from './preview.ts';

const detailsStart = Decoration.line({ class: 'cm-details-edge' });
const detailsEnd = Decoration.line({ class: 'cm-details-edge cm-rule' });

export function decorateTaggedText(tagged: SyntaxNodeRef, preview: Preview): undefined {
  const { from, to, node } = tagged;
  const tagName = elementOfTag(preview.note.textOf(node.firstChild ?? node));
  preview.add(Decoration.mark({ tagName, class: tagName === 'mark' ? 'cm-highlight' : 'cm-tagged' }), from, to);
  preview.hideMarks(tagged);
}

/** Shrinks a line that has only the tag, unless the cursor is on it. A rule marks the end of the section. */
export function decorateDetailsTag(tag: SyntaxNodeRef, preview: Preview): undefined {
  const line = preview.doc.lineAt(tag.from);
  const isAlone = line.text.replace(/^[\s>]*/, '').trimEnd().length === tag.to - tag.from;
  if (isAlone && !preview.isLineTouched(line.from))
    preview.add(tag.name === 'DetailsStart' ? detailsStart : detailsEnd, line.from);
  preview.hideMarks(tag, isAlone ? line : tag);
}

export const tagStyle = EditorView.theme({
  'strong.cm-tagged': { fontWeight: '650' },
  'mark.cm-highlight': { color: 'inherit' },
  'kbd.cm-tagged': {
    padding: '1px 5px',
    border: '1px solid var(--line-strong)',
    borderBottomWidth: '2px',
    borderRadius: '5px',
    background: 'var(--paper-2)',
    color: 'inherit',
    font: '.85em var(--sans)',
  },
  '.cm-details-edge': { fontSize: '8px', lineHeight: '8px' },
  '.cm-summary': { fontWeight: '650' },
  // The triangle is a shape rather than a character, so that screen readers skip it.
  '.cm-summary::before': {
    content: '""',
    display: 'inline-block',
    width: '9px',
    height: '8px',
    marginInlineEnd: '7px',
    background: 'var(--ink-3)',
    clipPath: 'polygon(0 0, 100% 0, 50% 100%)',
    verticalAlign: '1px',
  },
  '.cm-line:has(.cm-folded) .cm-summary::before': { rotate: '-90deg' },
});
