import type { LinkLookup } from '../../../../src/text/link-owners.ts';
import { painter } from '../../../editor/diagrams/window-painter.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { NoteDiagrams } from './note-diagrams.ts';
import { NotePage, type TitledNote } from './note-page.ts';
import style from './note-page.css?inline';

/** Fills a `NotePage`, with the diagrams, the fonts and the styles that its notes need. */
export class PageWriter {
  readonly #diagrams = new NoteDiagrams(painter, i18n.messages.diagrams);
  readonly #page: NotePage;
  #formulas: typeof import('./note-formulas.ts') | undefined;

  constructor(notes: readonly TitledNote[], linkedNote?: LinkLookup) {
    this.#page = new NotePage(notes, (tex) => this.#formulas?.formulaWidth(tex) ?? 0, this.#diagrams, linkedNote);
  }

  /** The number of characters so far. */
  get length(): number {
    return this.#page.length;
  }

  async add(note: TitledNote, text: string, hasComments: boolean, signal?: AbortSignal): Promise<void> {
    if (this.#formulas === undefined && text.includes('$')) {
      this.#formulas = await import('./note-formulas.ts');
      await this.#formulas.loadFormulaFonts();
    }
    await this.#diagrams.drawAllIn(text, signal);
    const commentWords = { heading: i18n.messages.comments.heading, time: (atMs: number) => i18n.time(atMs) };
    this.#page.add(note, text, hasComments ? commentWords : null);
  }

  html(title: string): string {
    const formulaStyle = this.#page.hasFormulas ? (this.#formulas?.formulaStyle ?? '') : '';
    return this.#page.html({ title, language: i18n.language, style: formulaStyle + style });
  }
}
