/** Resolves the formatting of paragraphs and runs. Built-in styles have English names in every language of Word. */
import type { Mark } from '../../markdown/writing/content.ts';
import type { ParagraphRole } from './document.ts';
import { childAt, findAll, indexBy, isOn, valueAt, type WordElement } from './xml.ts';

export interface RunStyle {
  readonly type: 'text' | 'code';
  readonly marks: readonly Mark[];
  readonly isLabel: boolean;
}

const builtInHeading = /^heading ?([1-9])$/;
const bodyTextLevel = 9;

export class WordStyles {
  readonly #byId: ReadonlyMap<string | undefined, WordElement>;

  constructor(root: WordElement | undefined) {
    this.#byId = indexBy(findAll(root, 'style'), 'styleId');
  }

  /** Returns a property from a `pPr`, an `rPr` or a `tblPr`, or else from its styles. */
  property(properties: WordElement | undefined, ...path: readonly string[]): WordElement | undefined {
    if (properties === undefined) return undefined;
    const inherited = this.stylesOf(properties).map((style) => childAt(style, properties.name, ...path));
    return childAt(properties, ...path) ?? inherited.find((each) => each !== undefined);
  }

  /** Like `property` for a run's `rPr`, but falls back to the style of its paragraph. */
  runProperty(
    format: WordElement | undefined,
    paragraph: WordElement | undefined,
    name: string,
  ): WordElement | undefined {
    return (
      this.property(format, name) ??
      this.stylesOf(paragraph)
        .map((style) => childAt(style, 'rPr', name))
        .find(Boolean)
    );
  }

  /** Returns the nearest `rFonts` that names a font for Latin text. */
  fontsOf(format: WordElement | undefined, paragraph: WordElement | undefined): WordElement | undefined {
    const inherited = [...this.stylesOf(format), ...this.stylesOf(paragraph)].map((style) => childAt(style, 'rPr'));
    return [format, ...inherited]
      .flatMap((properties) => childAt(properties, 'rFonts') ?? [])
      .find(({ attributes }) => (attributes.ascii ?? attributes.asciiTheme ?? attributes.hAnsi) !== undefined);
  }

  isBuiltInHeading(properties: WordElement | undefined): boolean {
    return builtInHeading.test(this.#namesOf(properties)[0] ?? '');
  }

  /** Returns a paragraph's role, ignoring any list numbering. */
  roleOf(properties: WordElement | undefined): ParagraphRole {
    const outlineLevel = Number(valueAt(this.property(properties, 'outlineLvl')));
    for (const name of this.#namesOf(properties)) {
      const level = outlineLevel === bodyTextLevel ? undefined : builtInHeading.exec(name)?.[1];
      if (level !== undefined) return { type: 'heading', level: Math.min(6, Number(level)) };
      if (name === 'subtitle') break;
      if (name === 'title') return { type: 'title' };
      if (/^(?:(?:intense |block )?quot(?:e|ations?)|block text)$/.test(name)) return { type: 'quote' };
      if (/^(?:source ?code|code(?: block)?|html preformatted|preformatted text)$/.test(name)) return { type: 'code' };
    }
    return outlineLevel >= 0 && outlineLevel < 6 ? { type: 'heading', level: outlineLevel + 1 } : { type: 'paragraph' };
  }

  runStyleOf(properties: WordElement | undefined, paragraph: WordElement | undefined): RunStyle {
    const has = (name: string): boolean => isOn(this.property(properties, name));
    const position = valueAt(this.property(properties, 'vertAlign'));
    const marks: Mark[] = [];
    if (has('b')) marks.push('bold');
    if (has('i')) marks.push('italic');
    if (['strike', 'dstrike'].some((name) => isOn(this.runProperty(properties, paragraph, name)))) marks.push('struck');
    if (has('highlight') || isColoured(childAt(properties, 'shd')?.attributes.fill)) marks.push('highlighted');
    if (position === 'superscript') marks.push('raised');
    if (position === 'subscript') marks.push('lowered');
    const names = this.#namesOf(properties);
    const isCode = names.some((name) => /^(?:(?:html )?code|verbatim char|source text)$/.test(name));
    const isLabel = names.some((name) => /^(?:small text|footnote reference)$/.test(name));
    return { type: isCode ? 'code' : 'text', marks, isLabel };
  }

  /** Some programs use a built-in style without defining it, so its ID counts as a name too. */
  #namesOf(properties: WordElement | undefined): string[] {
    const names = [...this.stylesOf(properties).map((style) => valueAt(style, 'name')), styleIdOf(properties)];
    return names.flatMap((name) => name?.toLowerCase() ?? []);
  }

  /** Returns the style, followed by those that it is based on. */
  stylesOf(properties: WordElement | undefined): WordElement[] {
    const styles: WordElement[] = [];
    let style = this.#byId.get(styleIdOf(properties));
    while (style !== undefined && !styles.includes(style)) {
      styles.push(style);
      style = this.#byId.get(valueAt(style, 'basedOn'));
    }
    return styles;
  }
}

const styleIdOf = (properties: WordElement | undefined): string | undefined =>
  valueAt(properties, 'pStyle') ?? valueAt(properties, 'rStyle') ?? valueAt(properties, 'tblStyle');

/** Whether shading is a real colour, rather than the white or grey background that text pasted from the web often has. */
const isColoured = (fill = 'auto'): boolean => !/^(?:auto|(..)\1\1|f.f.f.)$/i.test(fill);
