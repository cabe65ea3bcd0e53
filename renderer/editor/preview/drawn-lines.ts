import { Decoration, type WidgetType } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import type { Preview } from './preview.ts';

const collapsed = Decoration.line({ class: 'cm-collapsed', attributes: { 'aria-hidden': 'true' } });

/** Shows a widget instead of a source. The first line shows it and the others have no height. A block widget would need the whole text. */
export function drawInsteadOf({ from, to }: SourceRange, widget: WidgetType, preview: Preview): void {
  preview.hide(from, to, Decoration.replace({ widget }));
  preview.eachLine(from, to, (line) => {
    const hasOtherText = line.from <= from || preview.note.slice(to, Math.max(to, line.to)).trim() !== '';
    if (!hasOtherText) preview.add(collapsed, line.from);
  });
  preview.skip(from, to);
}
