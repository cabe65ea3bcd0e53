import { diagramSourcesIn, withoutDiagramRemarks } from '../../../../src/markdown/diagrams.ts';
import { escapeHtml } from '../../../../src/markdown/html.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import {
  descriptionOf,
  describeDiagramProblem,
  type DiagramStrings,
} from '../../../editor/diagrams/diagram-strings.ts';
import type { Drawing } from '../../../editor/diagrams/drawing.ts';
import type { DiagramPainter } from '../../../editor/diagrams/painter.ts';

/** The diagrams of an exported note. Each is an image within the page, so it runs no script and loads nothing. */
export class NoteDiagrams {
  readonly #painter: Pick<DiagramPainter, 'draw'>;
  readonly #words: DiagramStrings;
  readonly #drawings = new Map<string, Drawing | null>();

  constructor(painter: Pick<DiagramPainter, 'draw'>, words: DiagramStrings) {
    this.#painter = painter;
    this.#words = words;
  }

  /** Must resolve before `html` is called for the diagrams of this note. */
  async drawAllIn(text: string, signal?: AbortSignal): Promise<void> {
    this.#drawings.clear();
    if (!/mermaid/i.test(text)) return;
    for (const source of diagramSourcesIn(ParsedNote.of(text))) {
      // Mermaid may draw a remark that follows other text, or quote it in an error.
      const drawing = await this.#painter.draw({ source: withoutDiagramRemarks(source), scheme: 'light' }, signal);
      this.#drawings.set(source, drawing);
    }
  }

  /** `code` is the source as HTML, which is shown if the diagram could not be drawn. */
  html(source: string, code: string): string {
    const drawing = this.#drawings.get(source) ?? { type: 'failed' };
    if (drawing.type !== 'picture')
      return `<p class="diagram-problem">${escapeHtml(describeDiagramProblem(drawing, this.#words))}</p>\n${code}`;
    const { encodedSvg, width, height, background } = drawing;
    const description = escapeHtml(descriptionOf(source, this.#words));
    const look = `width="${width}" height="${height}" style="background: ${background}"`;
    return `<p class="diagram"><img src="data:image/svg+xml,${encodedSvg}" alt="${description}" ${look}></p>\n`;
  }
}
