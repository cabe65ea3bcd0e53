/** Reads the content of paragraphs. */
import type { WordSimplification } from '../../api/import-export/word-import.ts';
import { openableAddress, type Picture, type Run } from '../../notes/markdown/writing/content.ts';
import { pendingAddress } from '../pending-pictures.ts';
import { attributionOf, withTracking, type RunSpan, type Tracking, type WordSpan } from './document.ts';
import { texOf } from './equations.ts';
import type { WordNumbering } from './numbering.ts';
import type { WordPart } from './parts.ts';
import type { WordStyles } from './styles.ts';
import { childAt, findAll, isOn, type WordElement } from './xml.ts';

/** The state that the readers of all parts share. */
export interface ReadingScope {
  readonly styles: WordStyles;
  readonly numbering: WordNumbering;
  /** The link address for each bookmark in a heading. */
  readonly headings: ReadonlyMap<string | undefined, string>;
  readonly pictures: Map<Picture, string>;
  readonly simplified: Set<WordSimplification>;
  /** Returns the Markdown for the reference to a footnote or an endnote. */
  footnote(reference: WordElement, tracking: Tracking): string;
}

interface SpanContext {
  readonly tracking: Tracking;
  readonly link?: string | null;
  /** The `rPr` of the enclosing run. */
  readonly format?: WordElement | undefined;
}

const characters = new Map(Object.entries({ tab: ' ', ptab: ' ', br: '\n', cr: '\n', noBreakHyphen: '\u2011' }));
/** The Symbol font, from `A` to `z`. */
const symbolFont = 'ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ';

export class SpanReader {
  /** The caller takes these, and puts their text after the paragraph. */
  readonly textBoxes: { readonly content: WordElement; readonly tracking: Tracking }[] = [];
  readonly #scope: ReadingScope;
  readonly #relationships: WordPart['relationships'];
  /** The instructions of the open fields. A field can span several paragraphs. */
  readonly #fields: string[] = [];

  constructor(scope: ReadingScope, { relationships }: WordPart) {
    this.#scope = scope;
    this.#relationships = relationships;
  }

  /** An unknown element is transparent, so that the text in it arrives. */
  read(element: WordElement, context: SpanContext): WordSpan[] {
    const { name, attributes, children } = element;
    const within = (more: Partial<SpanContext>): WordSpan[] =>
      children.flatMap((child) => this.read(child, { ...context, ...more }));
    const character = characters.get(name);
    if (character !== undefined) return this.#text(character, context);
    switch (name) {
      case 'pPr':
      case 'rPr':
      case 'sdtPr':
        return [];
      case 'r':
        return within({ format: childAt(element, 'rPr') });
      case 't':
      case 'delText':
        return this.#text(element.text.replace(/\p{Cc}/gu, ' '), context);
      case 'sym':
        return this.#text(this.#symbol(element), context);
      case 'hyperlink':
        return within({ link: this.#address(this.#relationships.get(attributes.id)?.target, attributes.anchor) });
      case 'fldSimple':
        return within({ link: this.#addressOfField(attributes.instr ?? '') ?? context.link ?? null });
      case 'fldChar':
        if (attributes.fldCharType === 'begin') this.#fields.push('');
        if (attributes.fldCharType === 'end') this.#fields.pop();
        return findAll(element, 'checkBox').flatMap((box) =>
          this.#text(isOn(childAt(box, 'checked') ?? childAt(box, 'default')) ? '☒' : '☐', context),
        );
      case 'instrText':
      case 'delInstrText':
        this.#fields.push((this.#fields.pop() ?? '') + element.text);
        return [];
      case 'commentRangeStart':
      case 'commentRangeEnd':
      case 'commentReference':
        return [{ type: 'anchor', comment: attributes.id ?? '' }];
      case 'footnoteReference':
      case 'endnoteReference':
        return objectSpans('footnote', this.#scope.footnote(element, context.tracking), context.tracking);
      case 'oMath':
        return this.#equation(element, context.tracking);
      case 'drawing':
      case 'pict':
      case 'object':
        return this.#drawing(element, context.tracking);
      case 'AlternateContent':
        return children.slice(-1).flatMap((fallback) => this.read(fallback, context));
      default:
        return within({ tracking: withTracking(context.tracking, [element]) });
    }
  }

  /** A tracked change of formatting deletes the text, and inserts it in the new format. */
  #text(text: string, { tracking, format, link: outerLink }: SpanContext): RunSpan[] {
    const { styles, simplified } = this.#scope;
    const link = outerLink ?? this.#fields.map((field) => this.#addressOfField(field)).findLast(Boolean) ?? null;
    if (isOn(styles.property(format, 'vanish'))) simplified.add('hidden-text');
    if (link === null && isOn(childAt(format, 'u'))) simplified.add('underlining');
    const spanIn = (properties: WordElement | undefined): RunSpan => {
      const { type, marks, isLabel } = styles.runStyleOf(properties);
      return { type: 'run', run: { type, text, marks, link }, isLabel, ...tracking };
    };
    const present = spanIn(format);
    const change = childAt(format, 'rPrChange');
    if (change === undefined || tracking.inserted !== undefined) return [present];
    const original = spanIn(childAt(change, 'rPr'));
    if (tracking.deleted !== undefined) return [original];
    if (JSON.stringify(original.run) === JSON.stringify(present.run)) {
      simplified.add('tracked-formatting');
      return [original];
    }
    return [
      { ...original, deleted: attributionOf(change) },
      { ...present, inserted: attributionOf(change) },
    ];
  }

  /** Symbol fonts put their characters into the private use area, from U+F000. */
  #symbol({ attributes: { char = '', font } }: WordElement): string {
    const code = Number.parseInt(char, 16);
    if (code > 0xff && code < 0xd800) return String.fromCharCode(code);
    const letter = font === 'Symbol' ? symbolFont[(code & 0xff) - 'A'.charCodeAt(0)] : undefined;
    if (letter === undefined) this.#scope.simplified.add('symbols');
    return letter ?? '\ufffd';
  }

  #addressOfField(instruction: string): string | null {
    const found = /^\s*HYPERLINK\s+(?:"([^"]*)"|([^\s\\]+))?/.exec(instruction);
    return found && this.#address(found[1] ?? found[2], /\\l\s+"([^"]*)"/.exec(instruction)?.[1]);
  }

  #address(target: string | undefined, bookmark: string | undefined): string | null {
    const fragment = bookmark === undefined ? '' : `#${bookmark}`;
    const address =
      target === undefined ? (this.#scope.headings.get(bookmark) ?? null) : openableAddress(target + fragment);
    if (address === null) this.#scope.simplified.add('links');
    return address;
  }

  /** A tracked change within an equation replaces the whole formula. */
  #equation(element: WordElement, tracking: Tracking): RunSpan[] {
    this.#scope.simplified.add('formulas');
    const [original, present] = [texOf(element, 'ins').trim(), texOf(element, 'del').trim()];
    const [change] = findAll(element, 'ins', 'del');
    if (change === undefined || original === present) return objectSpans('formula', original, tracking);
    return [
      ...objectSpans('formula', original, { ...tracking, deleted: attributionOf(change) }),
      ...objectSpans('formula', present, { ...tracking, inserted: attributionOf(change) }),
    ];
  }

  #drawing(element: WordElement, tracking: Tracking): RunSpan[] {
    const { pictures, simplified } = this.#scope;
    const { descr, alt, title } = findAll(element, 'docPr', 'shape')[0]?.attributes ?? {};
    const description = (descr ?? alt ?? title ?? '').replace(/[\s[\]]+/g, ' ').trim();
    const contents = findAll(element, 'blip', 'imagedata', 'txbxContent');
    if (contents.length === 0 || element.name === 'object') simplified.add('objects');
    return contents.flatMap((content) => {
      if (content.name === 'txbxContent') {
        simplified.add('text-boxes');
        this.textBoxes.push({ content, tracking });
        return [];
      }
      const { embed, link, id } = content.attributes;
      const { path = null, target = '' } = this.#relationships.get(embed ?? link ?? id) ?? {};
      const picture = { description, source: path ?? target };
      const address = path === null ? openableAddress(target) : pendingAddress(path);
      if (path === null) simplified.add('linked-images');
      if (address !== null) pictures.set(picture, address);
      return { type: 'run', run: { type: 'picture', picture, marks: [], link: null }, ...tracking };
    });
  }
}

function objectSpans(type: 'formula' | 'footnote', text: string, tracking: Tracking): RunSpan[] {
  const run: Run = { type, text, marks: [], link: null };
  return text === '' ? [] : [{ type: 'run', run, ...tracking }];
}
