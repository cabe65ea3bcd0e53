import { decodeHTML } from 'entities/decode';
import katex from 'katex';
import { attachmentAt, savedFileName } from '../../../../src/api/attachments/attachments.ts';
import { shownTypeOf } from '../../../../src/api/attachments/file-kinds.ts';
import { directionControls } from '../../../../src/markdown/direction.ts';
import { escapeHtml, noteHtml } from '../../../../src/markdown/html.ts';
import { parseForDocument } from '../../../../src/markdown/for-others.ts';
import { findLinkAnchor, linkAnchorsOf, type LinkAnchor } from '../../../../src/markdown/places.ts';
import { linkLookup, type LinkLookup } from '../../../../src/text/link-owners.ts';
import { prepareTex, katexOptions } from '../../../../src/markdown/formulas.ts';
import { exportedComments, type CommentStrings } from './exported-comments.ts';
import type { NoteDiagrams } from './note-diagrams.ts';
import { standaloneHtml } from './note-markdown.ts';

/** In characters of HTML. Chromium lays out a whole PDF at once, which limits it to a few thousand pages. */
export const maxHtmlLength = { html: 200_000_000, pdf: 10_000_000 };

export interface TitledNote {
  readonly note: string;
  readonly title: string;
}

/** Delimits placeholders for link targets, which are resolved once all notes are known. `add` removes it from note text. */
const pending = '\0';

/** An HTML page with one note, or with several notes and a table of contents. */
export class NotePage {
  readonly #resolve: LinkLookup;
  readonly #places = new Map<string, readonly LinkAnchor[]>();
  readonly #links: { readonly note: string; readonly heading: string }[] = [];
  readonly #isSingle: boolean;
  readonly #formulaWidth: (tex: string) => number;
  readonly #diagrams: NoteDiagrams | undefined;
  readonly #contents: string[] = [];
  #articles = '';
  #hasFormulas = false;

  /**
   * @param notes the notes that will be added
   * @param formulaWidth measures the widest unbreakable part of a formula, in ems
   * @param linkedNote decides where links lead. Those to notes that are not on the page become plain text.
   */
  constructor(
    notes: readonly TitledNote[],
    formulaWidth: (tex: string) => number = () => 0,
    diagrams?: NoteDiagrams,
    linkedNote: LinkLookup = linkLookup({ targets: notes }),
  ) {
    const ids = new Set(notes.map(({ note }) => note));
    this.#resolve = (title, source) => {
      const note = linkedNote(title, source);
      return note === source || ids.has(note ?? '') ? note : undefined;
    };
    this.#isSingle = notes.length === 1;
    this.#formulaWidth = formulaWidth;
    this.#diagrams = diagrams;
  }

  /** The number of characters so far. */
  get length(): number {
    return this.#articles.length;
  }

  /** True if the page needs the styles and fonts of KaTeX. */
  get hasFormulas(): boolean {
    return this.#hasFormulas;
  }

  /** Without `commentWords`, the comments are left out. */
  add({ note, title }: TitledNote, text: string, commentWords: CommentStrings | null = null): void {
    const heading = escapeHtml(title.replaceAll(pending, ' '));
    const { parsed } = parseForDocument(text.replaceAll(pending, '\ufffd'), commentWords !== null);
    const places = linkAnchorsOf(parsed);
    this.#places.set(note, places);
    const comments = commentWords && exportedComments(parsed, commentWords);
    const body = noteHtml(
      parsed,
      {
        ...standaloneHtml,
        linkTo: (address) => (attachmentAt(address) === null ? standaloneHtml.linkTo(address) : address),
        linkToNote: (link) => this.#linkTo(this.#resolve(link.title, note), link.heading),
        formula: (tex, isBlock) => this.#formula(tex, isBlock),
        diagram: (source, code) => this.#diagrams?.html(source, code) ?? code,
        ...(comments && { comment: comments.comment }),
        idPrefix: this.#idPrefix(note),
      },
      places,
    );
    this.#contents.push(`<li dir="auto"><a href="#${note}">${heading}</a></li>`);
    this.#articles += `<article id="${note}">\n<h1 class="title">${heading}</h1>\n${withChips(body)}${comments?.list ?? ''}</article>\n`;
  }

  /** The shell adds the document type and the content security policy. */
  html({ title, language, style }: Readonly<Record<'title' | 'language' | 'style', string>>): string {
    const heading = escapeHtml(title);
    const contents = `<nav><h1 class="title">${heading}</h1><ul>${this.#contents.join('\n')}</ul></nav>`;
    const parts = this.#articles.split(pending);
    return [
      '<meta name="viewport" content="width=device-width">',
      `<title>${heading}</title>`,
      `<style>${style}</style>`,
      `<main lang="${language}">`,
      this.#contents.length > 1 ? contents : '',
      parts.map((part, index) => (index % 2 === 0 ? part : escapeHtml(this.#idOf(Number(part))))).join(''),
      '</main>\n',
    ].join('\n');
  }

  #idPrefix(note: string): string {
    return this.#isSingle ? '' : `${note}-`;
  }

  #linkTo(note: string | undefined, heading: string | null): string | null {
    if (note === undefined) return null;
    return heading === null ? `#${note}` : `#${pending}${this.#links.push({ note, heading }) - 1}${pending}`;
  }

  /** A link to a missing heading falls back to its note. */
  #idOf(link: number): string {
    const { note = '', heading = '' } = this.#links[link] ?? {};
    const place = findLinkAnchor(this.#places.get(note) ?? [], heading);
    return place === undefined ? note : this.#idPrefix(note) + place.anchor;
  }

  #formula(source: string, displayMode: boolean): string {
    try {
      const tex = prepareTex(source);
      if (tex === null) return standaloneHtml.formula(source, displayMode);
      const html = katex.renderToString(tex, katexOptions(displayMode));
      this.#hasFormulas = true;
      // Short formulas always fit.
      const width = tex.length > 50 ? this.#formulaWidth(tex) : 0;
      return width > 0 ? `<span class="formula" style="--width: ${Math.ceil(width)}">${html}</span>` : html;
    } catch {
      return standaloneHtml.formula(source, displayMode); // deep nesting without braces overflows the stack
    }
  }
}

/**
 * Turns attachment links into download links labelled with the file type. The note's text is escaped, so every tag
 * matched here comes from the renderer.
 */
function withChips(html: string): string {
  return html.replace(
    /(?<=<a href="attachments\/([\w.]+)")[^>]*>(.*?)<\/a>/gs,
    (_link, name: string, label: string) => {
      const file = savedFileName(name, decodeHTML(label.replace(/<[^>]*>/g, '')));
      const words = label.replace(directionControls, '');
      const type = escapeHtml(shownTypeOf(file));
      return ` class="file" download="${escapeHtml(file)}">${words} <small>${type}</small></a>`;
    },
  );
}
