import type { XmlComponent } from 'docx';
import type { ParagraphPiece, PieceContent } from './pieces.ts';
import type { HyperlinkTarget, RunFormat } from './runs.ts';

/** Collects a paragraph's pieces. As in HTML, whitespace is dropped at its ends and at the start of each line. */
export class ParagraphContent {
  /** The pieces, split at each `cut`. */
  readonly stretches: ParagraphPiece[][] = [[]];
  #link: HyperlinkTarget | null = null;
  /** The number of pending line breaks, which are only written if more content follows. */
  #breaks = 0;
  #isEmpty = true;
  /** True at the start and after `endLine`, where line breaks in the text do not count. */
  #isLineEnded = true;

  get isInLink(): boolean {
    return this.#link !== null;
  }

  addText(text: string, format: RunFormat): void {
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0 && !this.#isLineEnded) this.#breaks += 1;
      const startsLine = this.#isLineEnded || this.#breaks > 0;
      const words = startsLine ? line.replace(/^[ \t]+/, '') : line;
      if (words !== '') this.#addVisible({ type: 'text', text: words, format });
    }
  }

  addObject(child: XmlComponent, source: string): void {
    this.#addVisible({ type: 'object', child, source });
  }

  addAnchor(child: XmlComponent): void {
    this.#add({ type: 'anchor', child });
  }

  /** Makes the next content start on a new line. */
  endLine(): void {
    if (!this.#isEmpty) this.#breaks = Math.max(1, this.#breaks);
    this.#isLineEnded = true;
  }

  beginLink(target: HyperlinkTarget): void {
    this.#link = target;
  }

  endLink(): void {
    this.#link = null;
  }

  cut(): void {
    this.stretches.push([]);
  }

  #addVisible(content: PieceContent): void {
    if (this.#breaks > 0) this.#add({ type: 'text', text: '\n'.repeat(this.#breaks), format: {} });
    this.#add(content);
    this.#breaks = 0;
    this.#isEmpty = false;
    this.#isLineEnded = false;
  }

  #add(content: PieceContent): void {
    this.stretches.at(-1)?.push({ ...content, link: this.#link });
  }
}
