/** Interprets clipboard HTML as a browser would display it. */
import { followsReference, hasWriterComments, isFootnoteNumber, isOfficeComment } from './annotations.ts';
import { codeOf } from './code.ts';
import type { Block, Content, TextStyle, Loss, Picture, Run } from '../../../../src/markdown/writing/content.ts';
import { nestItems, toOpenableUrl } from '../../../../src/markdown/writing/content.ts';
import { attribute, childrenOf, classesOf, integerAttribute, isElement, parseHtml, textOf } from './elements.ts';
import type { HtmlElement, HtmlNode } from './elements.ts';
import { TextFlow, type FlowBoundary } from './text-flow.ts';
import { formulaOf } from './formulas.ts';
import { ListCounter, checkboxStateOf, WordLists } from './lists.ts';
import { isHidden, preservesWhitespace, looksLikeCode, marksIn, StyleSheet, type Style } from './styles.ts';
import { isLayoutTable, tableOf, splitTableTitle } from './tables.ts';

/** Throws RangeError if the HTML is too large or too deep. */
export function readHtml(html: string): Content {
  const roots = parseHtml(html);
  const reader = new Reader(new StyleSheet(roots));
  const blocks = reader.blocksOf(roots, {
    marks: [],
    link: null,
    isCode: false,
    keepsSpaces: false,
    list: null,
    isInHeading: false,
  });
  const { pictures, losses } = reader;
  // Word sometimes refers to an image only in VML, its own drawing format.
  if (pictures.length === 0 && html.includes('<v:imagedata')) losses.add('pictures');
  if (roots.some(hasWriterComments)) losses.add('comments');
  return { blocks, pictures, losses };
}

/** The properties that an element inherits. */
interface Context extends TextStyle {
  readonly isCode: boolean;
  readonly keepsSpaces: boolean;
  readonly isInHeading: boolean;
  readonly list: ListCounter | null;
}

const unseen = /^(?:head|title|style|script|noscript|template|rp|select|o:documentproperties|xml)$/;
const media = /^(?:video|audio|iframe|object|embed|canvas)$/;
const paragraphs = /^(?:p|figure|figcaption|caption|dl|details|address|section|article|table|fieldset)$/;
const lines = /^(?:div|dt|dd|summary|tr|td|th|header|footer|main|nav|aside|form|center|legend)$/;
/** Images up to this many pixels wide are icons or tracking pixels. */
const iconSize = 24;

class Reader {
  readonly pictures: Picture[] = [];
  readonly losses = new Set<Loss>();
  readonly #sheet: StyleSheet;
  readonly #wordLists = new WordLists();

  constructor(sheet: StyleSheet) {
    this.#sheet = sheet;
  }

  blocksOf(nodes: readonly HtmlNode[], context: Context): Block[] {
    const flow = new TextFlow();
    for (const node of nodes) this.#read(node, context, flow);
    return nestItems(flow.end());
  }

  #read(node: HtmlNode, outer: Context, flow: TextFlow): void {
    if (!isElement(node)) return flow.text(textOf(node), outer);
    const style = this.#sheet.styleOf(node);
    if (this.#isLeftOut(node, style, outer)) return;
    const context = this.#contextIn(node, style, outer);
    if (!this.#readWhole(node, style, context, flow)) this.#readAround(node, style, context, flow);
  }

  #isLeftOut(element: HtmlElement, style: Style, { isInHeading }: Context): boolean {
    const { tagName } = element;
    const isComment = isOfficeComment(element, style);
    if (!isComment && (isHidden(element, style) || unseen.test(tagName))) return true;
    const loss = isComment ? 'comments' : lossOf(element);
    if (loss !== null) this.losses.add(loss);
    // The number of a heading is part of its text.
    const isControl = !isInHeading && (tagName === 'button' || style.get('mso-list') === 'ignore');
    return loss !== null || isControl || tagName === 'svg';
  }

  #contextIn(element: HtmlElement, style: Style, outer: Context): Context {
    return {
      ...outer,
      marks: marksIn(element, style, outer.marks),
      link: element.tagName === 'a' ? toOpenableUrl(attribute(element, 'href') ?? '') : outer.link,
      isCode: outer.isCode || /^(?:code|kbd|samp|tt)$/.test(element.tagName),
      keepsSpaces: preservesWhitespace(style, outer.keepsSpaces),
    };
  }

  /** Reads an element that becomes a run or a block of its own. Returns false for all others. */
  #readWhole(element: HtmlElement, style: Style, context: Context, flow: TextFlow): boolean {
    const { tagName } = element;
    const inner = (changes: Partial<Context> = {}): Block[] =>
      this.blocksOf(element.childNodes, { ...context, list: null, ...changes });
    const formula = formulaOf(element);
    const level = headingLevel(element);
    const marker = tagName === 'li' ? markerOf(element, context.list) : this.#wordLists.markerOf(element, style);
    if (formula?.isBlock === true) flow.add({ type: 'formula', text: formula.text });
    else if (formula !== null) flow.run({ type: 'formula', text: formula.text, ...lookOf(context) });
    else if (isFootnoteNumber(element)) this.#readFootnoteNumber(element, context, flow);
    else if (tagName === 'br') flow.lineBreak();
    else if (tagName === 'hr') flow.add({ type: 'rule' });
    else if (tagName === 'img') this.#readPicture(element, style, context, flow);
    else if (tagName === 'input') flow.text(valueOf(element), context);
    else if (tagName === 'pre' || (tagName === 'div' && looksLikeCode(style))) flow.add(codeOf(element));
    else if (tagName === 'blockquote') flow.add({ type: 'quote', blocks: inner() });
    else if (marker !== null) flow.add({ type: 'item', ...marker, blocks: inner() });
    else if (level !== null) flow.add(...asHeading(level, inner({ isInHeading: true })));
    else if (tagName === 'table' && !isLayoutTable(element)) flow.add(...this.#table(element, context));
    else return false;
    return true;
  }

  /** Reads an element whose content joins the content around it. */
  #readAround(element: HtmlElement, style: Style, outer: Context, flow: TextFlow): void {
    const { tagName } = element;
    const isList = /^(?:ul|ol|menu)$/.test(tagName);
    const context = isList ? { ...outer, list: new ListCounter(element, outer.list) } : outer;
    const border = borderOf(element, style);
    const before = flow.begin(border);
    // Put ruby text, the pronunciation shown above a Chinese or Japanese word, in parentheses.
    if (tagName === 'rt') flow.text('(', context);
    if (followsReference(element)) flow.text(',', raised(context));
    for (const node of element.childNodes) this.#read(node, context, flow);
    if (tagName === 'rt') flow.text(')', context);
    flow.finish(border, before);
  }

  #readFootnoteNumber(element: HtmlElement, context: Context, flow: TextFlow): void {
    flow.text(textOf(element), raised(context));
    flow.text(' ', context);
  }

  #readPicture(element: HtmlElement, style: Style, context: Context, flow: TextFlow): void {
    const description = (attribute(element, 'alt') ?? '').replace(/\s+/g, ' ').trim();
    const source = (attribute(element, 'src') ?? '').trim();
    const width =
      integerAttribute(element, 'width') ?? Number(/^([\d.]+)px$/.exec(style.get('width') ?? '')?.[1] ?? Infinity);
    // Chat apps use images for emoji, and Google Docs uses them for checkboxes.
    if (
      /^(?::[\w+-]+:|[\p{Extended_Pictographic}\p{Emoji_Component}]+)$/u.test(description) &&
      !/^\d+$/.test(description)
    )
      return flow.text(description, context);
    if (/^(?:un)?checked$/.test(description) || (width <= iconSize && description === '')) return;
    const picture = { description, source };
    this.pictures.push(picture);
    flow.run({ type: 'picture', picture, ...lookOf(context) });
  }

  #table(table: HtmlElement, outer: Context): Block[] {
    const context = { ...outer, list: null };
    const caption = this.blocksOf(childrenOf(table, 'caption'), context);
    const grid = tableOf(table, {
      isHidden: (element) => isHidden(element, this.#sheet.styleOf(element)),
      read: (cell, row) => {
        const blocks = this.blocksOf([cell], this.#contextIn(row, this.#sheet.styleOf(row), context));
        return { blocks, alignment: this.#sheet.styleOf(cell).get('text-align') ?? attribute(cell, 'align') ?? '' };
      },
    });
    return [...caption, ...splitTableTitle(grid, table)];
  }
}

const lookOf = ({ marks, link }: TextStyle): TextStyle => ({ marks, link });

const raised = (context: Context): Context => ({ ...context, marks: [...context.marks, 'raised'] });

const markerOf = (item: HtmlElement, list: ListCounter | null): ReturnType<ListCounter['markerOf']> =>
  list?.markerOf(item) ?? { number: null, isTicked: checkboxStateOf(item), level: 0 };

function lossOf(element: HtmlElement): Loss | null {
  if (element.tagName === 'svg') return (integerAttribute(element, 'width') ?? 0) > 2 * iconSize ? 'pictures' : null;
  return media.test(element.tagName) ? 'media' : null;
}

function headingLevel(element: HtmlElement): number | null {
  const named = attribute(element, 'role') === 'heading' ? (integerAttribute(element, 'aria-level') ?? 2) : null;
  const level = Number(/^h([1-6])$/.exec(element.tagName)?.[1] ?? named ?? (classesOf(element) === 'MsoTitle' ? 1 : 0));
  return level > 0 ? Math.min(level, 6) : null;
}

/** Drops bold marks, since headings are bold anyway. */
function asHeading(level: number, blocks: readonly Block[]): Block[] {
  const plain = (run: Run): Run => ({ ...run, marks: run.marks.filter((mark) => mark !== 'bold') });
  return blocks.map((block) => ('runs' in block ? { type: 'heading', level, runs: block.runs.map(plain) } : block));
}

function borderOf(element: HtmlElement, style: Style): FlowBoundary | null {
  const display = style.get('display') ?? '';
  if (display.startsWith('inline')) return null;
  if (paragraphs.test(element.tagName) || attribute(element, 'data-stringify-type') === 'paragraph-break')
    return 'paragraph';
  const isLine = lines.test(element.tagName) || /^(?:ul|ol|menu)$/.test(element.tagName);
  return isLine || /^(?:block|flex|grid|table|list-item)/.test(display) ? 'line' : null;
}

/** Returns an input as text. A checkbox in a list item yields nothing, because it becomes part of the item's marker. */
function valueOf(input: HtmlElement): string {
  const type = attribute(input, 'type') ?? 'text';
  if (type !== 'checkbox') return /^(?:text|number|date|email)$/.test(type) ? (attribute(input, 'value') ?? '') : '';
  let outer = input.parentNode;
  while (outer !== null && 'tagName' in outer && !/^(?:li|table)$/.test(outer.tagName)) outer = outer.parentNode;
  if (outer?.nodeName === 'li') return '';
  return attribute(input, 'checked') === null ? '☐ ' : '☑ ';
}
