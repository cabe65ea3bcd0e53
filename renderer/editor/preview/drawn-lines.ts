import { Decoration, type WidgetType } from '@codemirror/view';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import type { Preview } from './preview.ts';

const collapsed = Decoration.line({ class: 'cm-collapsed', attributes: { 'aria-hidden': 'true' } });

/**
 * Replaces a source range with a widget on its first line, and collapses the others. A block widget would require
 * decorating the whole document.
 */
export function replaceWithWidget({ from, to }: TextRange, widget: WidgetType, preview: Preview): void {
  preview.hide(from, to, Decoration.replace({ widget }));
  preview.eachLine(from, to, (line) => {
    const hasOtherText = line.from <= from || preview.note.slice(to, Math.max(to, line.to)).trim() !== '';
    if (!hasOtherText) preview.add(collapsed, line.from);
  });
  preview.skip(from, to);
}
