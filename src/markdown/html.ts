/** Renders a note as HTML. All note text is escaped, so the result needs no sanitising. */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import { noteAtAddress, type NotePlace } from './addresses.ts';
import { calloutToneOf, showsCalloutType } from './callouts.ts';
import { directionOf, hasRightToLeft, type Direction } from './direction.ts';
import {
  codeOf,
  labelWithoutRemarks,
  directedTextOf,
  isGeneratedId,
  maxTotalUrlLength,
  showsProperties,
  usedDefinitionsOf,
} from './exported-parts.ts';
import { elementOfTag } from './grammar/html-tags.ts';
import {
  headingNodes,
  imageNodes,
  isOneOf,
  kindOf,
  nameOf,
  nodeKinds,
  nodeMatcher,
  type NodeName,
  type NodeNames,
} from './node-kinds.ts';
import { OpenElements } from './open-elements.ts';
import { isFirstBlock, isTag, type ParsedNote } from './parsed-note.ts';
import { diagramSourceOf, withoutDiagramRemarks } from './diagrams.ts';
import { keepSpaces, showsIndentation, startOfIndentation } from './kept-spaces.ts';
import { linkAnchorsOf, type LinkAnchor } from './places.ts';
import { VisibleText } from './visible-text.ts';
import { columnsOf, type TableColumn } from './table-columns.ts';
import { isFileName } from './captions.ts';
import { footnoteNumberOf } from './footnote-numbers.ts';

/** Rendering choices that depend on where the HTML will be shown. */
export interface HtmlTarget {
  /** Returns the `href` for an external URL, or null if it must not be opened. */
  linkTo(address: string): string | null;
  /** Returns the `href` for a note link, or null if it has no target. An empty title refers to the current note. */
  linkToNote(link: NotePlace): string | null;
  /** Returns false for an image that appears as a link. */
  showsImage(address: string): boolean;
  /** Renders a formula. The result is inserted unescaped, so it must be safe HTML. */
  formula(tex: string, isBlock: boolean): string;
  /**
   * Renders a diagram as safe HTML. `code` is its source as an HTML code block, which is shown if this method is
   * absent.
   */
  diagram?(source: string, code: string): string;
  /** Returns safe HTML to insert at a comment. If this method is absent, comments are omitted. */
  comment?(position: number): string;
  /** Prepended to each anchor to form its `id`. */
  readonly idPrefix: string;
}

export function noteHtml(note: ParsedNote, target: HtmlTarget, places = linkAnchorsOf(note)): string {
  return new HtmlWriter(note, target, places).write();
}

/** Whether a node is left out, gives only its content, or appears with its own element. */
export type Inclusion = 'none' | 'content' | 'element';

/** A passage to render in the context of its note. */
export interface RenderedPart {
  readonly note: ParsedNote;
  readonly content: TextRange;
  /** The outermost blocks that the passage touches. */
  readonly scope: TextRange;
  /** Text to leave out. */
  readonly cuts: readonly TextRange[];
  inclusionOf(node: SyntaxNode): Inclusion;
  numberOf(item: SyntaxNode): number | null;
}

export function partHtml(part: RenderedPart, target: HtmlTarget): string {
  return new HtmlWriter(part.note, target, [], part).write();
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
export const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (mark) => entities[mark] ?? mark);

/** The HTML around the content of a node, or the HTML of the whole node. */
type Markup = readonly [open: string, close: string] | string;

const element = (tag: string, attributes = ''): Markup => [`<${tag}${attributes}>`, `</${tag}>`];
const block = (tag: string, attributes = ''): Markup => [`<${tag}${attributes}>`, `</${tag}>\n`];
const attribute = (name: string, value: string): string => (value === '' ? '' : ` ${name}="${escapeHtml(value)}"`);
const contentOnly: Markup = ['', ''];

const fixedMarkup = {
  Comment: '',
  HorizontalRule: '<hr>\n',
  BulletList: block('ul'),
  OrderedList: block('ol'),
  TableHeader: ['<thead><tr>', '</tr></thead>\n'],
  TableRow: block('tr'),
  Emphasis: element('em'),
  StrongEmphasis: element('strong'),
  Strikethrough: element('del'),
  Highlight: element('mark'),
  Subscript: element('sub'),
  Superscript: element('sup'),
  InlineCode: element('code'),
} satisfies Partial<Record<NodeName, Markup>>;

const isFixed = (name: NodeName): name is keyof typeof fixedMarkup => name in fixedMarkup;

/** These nodes have no element of their own. */
// prettier-ignore
const hasNoElement = nodeMatcher([
  'Document', 'Section', 'Escape', 'Entity', 'LineBreak', 'HTMLTag', 'HardBreak', 'HeaderMark', 'QuoteMark', 'ListMark',
  'CalloutMark', 'FrontMatterMark', 'CodeMark', 'FormulaMark', 'CommentMark', 'LinkMark', 'EmphasisMark',
  'StrikethroughMark', 'HighlightMark', 'TagMark', 'PassageMark', 'TaskMarker', 'TableDelimiter', 'CodeInfo',
  'CodeIndent', 'CodeText', 'PropertyName', 'LinkLabel', 'ImageSize', 'LinkTitle', 'HTMLBlock', 'CommentBlock',
  'ProcessingInstructionBlock', 'ProcessingInstruction',
]);

/** Blocks whose direction is determined by their own text. Rows and cells inherit the table's. */
const directedBlocks: NodeNames = [
  ...headingNodes,
  'Paragraph',
  'CalloutTitle',
  'BulletList',
  'OrderedList',
  'ListItem',
  'Blockquote',
  'Table',
  'FootnoteDefinition',
];
/** These render as blocks, so adjacent line breaks are dropped. */
const partsOfDetails: NodeNames = ['DetailsStart', 'DetailsEnd', 'Summary'];

/** A list item's first paragraph is not wrapped in `<p>`. */
const hasOwnElement = (paragraph: SyntaxNode): boolean =>
  paragraph.parent?.name !== 'ListItem' || !isFirstBlock(paragraph);

/** Adds `dir` to the first tag that is not an anchor. */
const withDirection = (tags: string, direction: Direction): string =>
  tags.replace(/<(?!a |\/)\w+/, `$& dir="${direction}"`);

class HtmlWriter {
  readonly #note: ParsedNote;
  readonly #target: HtmlTarget;
  readonly #shown: VisibleText;
  /** The anchors of link targets, keyed by range. */
  readonly #anchors = new Map<string, string[]>();
  /** Absent for a whole note. */
  readonly #part: RenderedPart | undefined;
  #usedDefinitions: ReadonlySet<number> | undefined;
  readonly #open = new OpenElements();
  readonly #hasRightToLeft: boolean;
  #columns: readonly TableColumn[] = [];
  #column = 0;
  /** The end of the last link. HTML doesn't allow nested links. */
  #linkEnd = 0;
  #addressesLength = 0;

  constructor(note: ParsedNote, target: HtmlTarget, places: readonly LinkAnchor[], part?: RenderedPart) {
    this.#note = note;
    this.#target = target;
    this.#part = part;
    this.#shown = new VisibleText(note, part?.scope, [], part?.cuts);
    this.#hasRightToLeft = hasRightToLeft(this.#shown.text);
    for (const { from, to, anchor } of places) {
      const anchors = this.#anchors.get(`${from} ${to}`) ?? [];
      anchors.push(target.idPrefix + anchor);
      this.#anchors.set(`${from} ${to}`, anchors);
    }
  }

  /** Avoids recursion, because malicious text can be deeply nested. */
  write(): string {
    let html = '';
    /** Whether the current block shows the spaces before its lines. */
    let indents = false;
    /** The source position up to which text has been written, or null between blocks. */
    let written: number | null = null;
    let isAfterDetails = false;
    const writeText = (to: number, isEnd = false): void => {
      if (written === null || to <= written) return;
      const whole = this.#shown.textOf(this.#clipped({ from: written, to }));
      const text = isAfterDetails ? whole.trimStart() : whole;
      const startsLine = /^\n?$/.test(this.#note.slice(written - 1, written));
      html += keepSpaces(escapeHtml(isEnd ? text.trimEnd() : text), indents, startsLine).replaceAll('\n', '<br>\n');
      written = to;
      isAfterDetails = false;
    };
    this.#note.tree.iterate({
      ...this.#part?.scope,
      enter: ({ name, from, to, node }) => {
        const { place } = kindOf(node);
        if (name === 'TableCell') this.#column = node.prevSibling?.prevSibling ? this.#column + 1 : 0;
        const inclusion = place === 'mark' ? 'none' : (this.#part?.inclusionOf(node) ?? 'element');
        if (inclusion === 'none') return false;
        writeText(from, isOneOf(name, partsOfDetails));
        isAfterDetails = isOneOf(name, partsOfDetails);
        const markup = inclusion === 'content' ? contentOnly : this.#markupOf(node);
        if (typeof markup === 'string') {
          html += markup;
          if (written !== null) written = Math.max(written, to);
          return false;
        }
        const direction = isOneOf(name, directedBlocks) && markup !== contentOnly ? this.#directionOf(node) : undefined;
        html += direction === undefined ? markup[0] : withDirection(markup[0], direction);
        this.#open.push(markup[1], direction);
        // Between blocks, there are only marks and whitespace.
        if (place !== 'text') return true;
        indents = showsIndentation(node);
        written = indents ? startOfIndentation(node, this.#note) : from;
        return true;
      },
      leave: ({ name, to }) => {
        const endsText = kindOf({ name }).place === 'text';
        writeText(to, endsText || name === 'Summary');
        isAfterDetails = name === 'Summary';
        html += this.#open.pop();
        if (endsText) written = null;
      },
    });
    // Remove the empty paragraphs left by `<details>` tags and comments on lines of their own.
    return html.replace(/<p(?: dir="\w+")?><\/p>\n/g, '');
  }

  #clipped(range: TextRange): TextRange {
    const limits = this.#part?.content ?? range;
    const from = Math.max(range.from, limits.from);
    return { from, to: Math.max(from, Math.min(range.to, limits.to)) };
  }

  /** Returns undefined if the block can inherit its direction. */
  #directionOf(node: SyntaxNode): Direction | undefined {
    if (!this.#hasRightToLeft) return undefined;
    const direction = directionOf(this.#shown.textOf(directedTextOf(node)));
    return direction === null || direction === this.#open.direction ? undefined : direction;
  }

  #markupOf(node: SyntaxNode): Markup {
    const markup = this.#ownMarkup(node);
    const anchors = node.type.is('Block') ? this.#anchors.get(`${node.from} ${node.to}`) : undefined;
    if (anchors === undefined) return markup;
    this.#anchors.delete(`${node.from} ${node.to}`);
    const [first = '', ...others] = anchors.map((id) => attribute('id', id));
    const withIds = (open: string): string =>
      others.map((id) => `<a${id}></a>`).join('') +
      (/^<(?!li|span)/.test(open) ? open.replace('>', () => `${first}>`) : `${open}<a${first}></a>`);
    return typeof markup === 'string' ? withIds(markup) : [withIds(markup[0]), markup[1]];
  }

  #ownMarkup(node: SyntaxNode): Markup {
    const note = this.#note;
    const target = this.#target;
    const name = nameOf(node);
    if (isFixed(name)) return fixedMarkup[name];
    if (hasNoElement(name)) return contentOnly;
    switch (name) {
      case 'Paragraph':
        return hasOwnElement(node) ? block('p') : contentOnly;
      case 'Task': {
        const tick = note.slice(node.from + 1, node.from + 2) === ' ' ? '' : '✓';
        return isFirstBlock(node) ? [`<span class="box">${tick}</span>`, ''] : block('p');
      }
      case 'ListItem': {
        const isTask = node.firstChild?.nextSibling?.name === 'Task';
        const number = (this.#part ?? note).numberOf(node);
        return block('li', attribute('value', String(number ?? '')) + (isTask ? ' class="task"' : ''));
      }
      case 'Blockquote': {
        const tone = calloutToneOf(node, note);
        return block('blockquote', tone === null ? '' : ` class="callout ${tone}"`);
      }
      case 'CalloutTitle': {
        const isType = showsCalloutType(node, note);
        return block('p', isFirstBlock(node) ? ` class="callout-title${isType ? ' type' : ''}"` : '');
      }
      case 'FencedCode':
      case 'CodeBlock':
        return this.#code(node);
      case 'FrontMatter':
        return this.#properties(node);
      case 'LinkReference':
        this.#usedDefinitions ??= usedDefinitionsOf(note);
        return this.#usedDefinitions.has(node.from) ? '' : block('p');
      case 'FootnoteDefinition':
        return block('div', ' class="footnote"');
      case 'FootnoteLabel':
        return `<sup>${footnoteNumberOf(node, note) ?? ''}</sup> `;
      case 'InlineFootnote':
        return element('small', attribute('data-number', String(footnoteNumberOf(node, note) ?? '')));
      case 'Table': {
        this.#columns = columnsOf(node, note);
        const width = this.#columns.reduce((sum, { least }) => sum + least + 1, 0);
        return [`<div class="table" style="--width: ${width}"><table>\n`, '</table></div>\n'];
      }
      case 'TableCell': {
        const { alignment = 'start', least = 0 } = this.#columns[this.#column] ?? {};
        const isHead = node.parent?.name === 'TableHeader';
        const end = this.#open.direction === 'rtl' ? 'left' : 'right';
        const styles = [
          ...(alignment === 'start' ? [] : [`text-align: ${alignment === 'end' ? end : 'center'}`]),
          ...(isHead ? [`--least: ${least}`] : []),
        ];
        return element(isHead ? 'th' : 'td', attribute('style', styles.join('; ')));
      }
      case 'ATXHeading1':
      case 'ATXHeading2':
      case 'ATXHeading3':
      case 'ATXHeading4':
      case 'ATXHeading5':
      case 'ATXHeading6':
      case 'SetextHeading1':
      case 'SetextHeading2':
        return block(`h${nodeKinds[name].level}`);
      case 'InlineFormula':
      case 'BlockFormula':
        return target.formula(note.formulaOf(node), node.name === 'BlockFormula');
      case 'CriticComment':
        return target.comment?.(node.from) ?? '';
      case 'TaggedText':
        return element(elementOfTag(note.textOf(node.firstChild ?? node)));
      case 'DetailsStart':
      case 'DetailsEnd':
      case 'Summary':
        return this.#partOfDetails(node);
      case 'BlockId':
        return isGeneratedId(note.textOf(node)) ? '' : element('small');
      case 'NoteTag':
        return isTag(node) ? element('span', ' class="tag"') : contentOnly;
      case 'NoteLink': {
        const link = note.noteLinkOf(node);
        return this.#link(node, link === null ? null : target.linkToNote(link));
      }
      case 'FootnoteReference': {
        if (note.definitionOf(node) === null) return contentOnly;
        const [open, close] = this.#link(node, target.linkToNote({ title: '', heading: note.textOf(node) }));
        return `<sup>${open}${footnoteNumberOf(node, note) ?? ''}${close}</sup>`;
      }
      case 'Link':
      case 'Reference':
      case 'Image':
      case 'ImageReference':
      case 'Autolink':
      case 'URL':
        return this.#linkOrImage(node);
    }
  }

  #properties(node: SyntaxNode): string {
    if (!showsProperties(node, this.#note)) return '';
    return `<p>${escapeHtml(this.#shown.textOf(node).trim()).replaceAll('\n', '<br>\n')}</p>\n`;
  }

  #code(node: SyntaxNode): string {
    const { label, code } = codeOf(node, this.#note, (range) => this.#clipped(range));
    const head = label === '' ? '' : `<small>${escapeHtml(label)}\n</small>`;
    const block = (text: string): string => `<pre>${head}<code>${escapeHtml(text)}</code></pre>\n`;
    const diagram = diagramSourceOf(node, this.#note);
    if (diagram === null) return block(code);
    return this.#target.diagram?.(diagram, block(withoutDiagramRemarks(code))) ?? block(code);
  }

  /** `<details>` isn't allowed inside `<p>`, so the paragraph is closed before each part and reopened after it. */
  #partOfDetails(node: SyntaxNode): Markup {
    const { parent } = node;
    // Inside a heading, link or emphasis, just show the content.
    if (parent === null || !isOneOf(parent.name, ['Paragraph', 'Task', 'TableCell'])) return contentOnly;
    const isInParagraph = parent.name !== 'TableCell' && hasOwnElement(parent);
    const [leave, resume] = isInParagraph ? ['</p>\n', '<p>'] : ['', ''];
    const levelsUp = parent.name === 'TableCell' ? 0 : 1;
    if (node.name === 'Summary') return [`${leave}<summary>`, `</summary>\n${resume}`];
    if (node.name === 'DetailsEnd') return leave + this.#open.endDetails(levelsUp) + resume;
    this.#open.beginDetails(levelsUp);
    const open = /\sopen\b/i.test(this.#note.textOf(node)) ? ' open' : '';
    const direction = this.#hasRightToLeft ? ` dir="${this.#directionAfter(node)}"` : '';
    return `${leave}<details${open}${direction}>${resume}`;
  }

  /** Returns the direction of the text after a tag, reading ahead because the summary may be in the next paragraph. */
  #directionAfter({ to }: TextRange): Direction {
    return directionOf(this.#shown.textOf({ from: to, to: to + 200 })) ?? this.#open.direction;
  }

  #linkOrImage(node: SyntaxNode): Markup {
    const destination = this.#note.destinationOf(node);
    if (destination === null || !this.#hasRoomFor(destination.address + destination.title)) return contentOnly;
    const { address } = destination;
    const title = attribute('title', destination.title);
    if (isOneOf(node.name, imageNodes) && this.#target.showsImage(address)) {
      const description = escapeHtml(labelWithoutRemarks(node, this.#note));
      const width = attribute('width', String(this.#note.widthOf(node) ?? ''));
      const image = `<img${attribute('src', address)} alt="${description}"${width}${title}>`;
      if (isFileName(description)) return `${image}<span class="caption"></span>`;
      return [`${image}<span class="caption">`, '</span>'];
    }
    const place = noteAtAddress(address);
    if (place !== null) return this.#link(node, this.#target.linkToNote(place), title);
    return this.#link(node, this.#target.linkTo(address), `${title} rel="noreferrer"`);
  }

  #link({ from, to }: TextRange, href: string | null, attributes = ''): readonly [string, string] {
    if (href === null || from < this.#linkEnd || !this.#hasRoomFor(href)) return ['', ''];
    this.#linkEnd = to;
    return [`<a${attribute('href', href)}${attributes}>`, '</a>'];
  }

  #hasRoomFor(address: string): boolean {
    this.#addressesLength += address.length;
    return this.#addressesLength <= maxTotalUrlLength;
  }
}
