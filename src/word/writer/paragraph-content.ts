import type { ParagraphChild } from 'docx';
import type { Direction } from '../../notes/markdown/direction.ts';
import { hyperlink, lineBreak, textRuns, type HyperlinkTarget, type RunFormat } from './runs.ts';
import type { DocumentSize } from './size.ts';

/** Collects the runs of one paragraph. Like a web page, it has no white space at its ends or at the start of a line. */
export class ParagraphContent {
  readonly children: ParagraphChild[] = [];
  readonly #direction: Direction;
  readonly #size: DocumentSize;
  #link: { readonly target: HyperlinkTarget; readonly children: ParagraphChild[] } | null = null;
  /** The line breaks that are written if more content follows. */
  #breaks = 0;
  #isEmpty = true;
  /** True at the start and after `endLine`, where line breaks in the text do not count. */
  #isLineEnded = true;

  constructor(direction: Direction, size: DocumentSize) {
    this.#direction = direction;
    this.#size = size;
  }

  get isInLink(): boolean {
    return this.#link !== null;
  }

  addText(text: string, format: RunFormat): void {
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0 && !this.#isLineEnded) this.#breaks += 1;
      const startsLine = this.#isLineEnded || this.#breaks > 0;
      for (const run of textRuns(startsLine ? line.replace(/^[ \t]+/, '') : line, format, this.#direction))
        this.add(run);
    }
  }

  add(child: ParagraphChild): void {
    for (; this.#breaks > 0; this.#breaks -= 1) this.addAnchor(lineBreak());
    this.addAnchor(child);
    this.#isEmpty = false;
    this.#isLineEnded = false;
  }

  /** Adds something that takes no room, such as the end of a comment. */
  addAnchor(child: ParagraphChild): void {
    this.#size.addElements(1);
    (this.#link ?? this).children.push(child);
  }

  /** Makes the next content begin a line. */
  endLine(): void {
    if (!this.#isEmpty) this.#breaks = Math.max(1, this.#breaks);
    this.#isLineEnded = true;
  }

  beginLink(target: HyperlinkTarget): void {
    this.#link = { target, children: [] };
  }

  endLink(): void {
    if (this.#link !== null) this.children.push(hyperlink(this.#link.target, this.#link.children));
    this.#link = null;
  }
}
