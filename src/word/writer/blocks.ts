/**
 * Writes a note's blocks. Word has no nested blocks, so each paragraph carries the indentation and style of its
 * ancestors.
 */
import type { SyntaxNode } from '@lezer/common';
import { CheckBox, Paragraph, type IParagraphOptions, type ParagraphChild, type Table } from 'docx';
import { calloutToneOf, type CalloutTone } from '../../markdown/callouts.ts';
import { diagramSourceOf, withoutDiagramRemarks } from '../../markdown/diagrams.ts';
import { directionOf, type Direction } from '../../markdown/direction.ts';
import { codeOf, directedTextOf, showsProperties, usedDefinitionsOf } from '../../markdown/exported-parts.ts';
import { isPlacedAt, nameOf, nodeKinds, type NodeNameAt } from '../../markdown/node-kinds.ts';
import { isFirstBlock } from '../../markdown/parsed-note.ts';
import { VisibleText } from '../../markdown/visible-text.ts';
import type { TextContext } from './inline-text.ts';
import { deepestLevel, type ListNumbering } from './lists.ts';
import type { NoteScope } from './note-scope.ts';
import { paragraphChildrenOf } from './pieces.ts';
import { tab, textRuns, type RunFormat } from './runs.ts';
import { calloutColours, colours, hairline, indentTwips, shadingOf, styleIds, textWidthTwips } from './styles.ts';
import { wordTableOf } from './tables.ts';
import { piecesOf } from './tracked-changes.ts';

export function noteToBlocks(scope: NoteScope): (Paragraph | Table)[] {
  return new BlockWriter(scope).write();
}

/** The context inherited from all enclosing blocks. */
interface Surroundings {
  /** The output list, which belongs to either the body or a footnote. */
  readonly blocks: (Paragraph | Table)[];
  readonly style: string;
  /** The fallback for text without letters. */
  readonly direction: Direction;
  readonly indent: number;
  readonly list: (ListNumbering & { readonly level: number }) | null;
  readonly quote: CalloutTone | 'plain' | null;
}

/** A list item's or footnote's marker, held until its first paragraph is written. */
interface BlockSign {
  readonly options: IParagraphOptions;
  readonly children: readonly ParagraphChild[];
}

/** Leaves a third of the page for deeply nested text. */
const maxIndent = 16 * indentTwips;

class BlockWriter {
  readonly #scope: NoteScope;
  readonly #shown: VisibleText;
  readonly #usedDefinitions: ReadonlySet<number>;
  readonly #outer: Surroundings[] = [];
  #around: Surroundings = { blocks: [], style: styleIds.text, direction: 'ltr', indent: 0, list: null, quote: null };
  #sign: BlockSign | null = null;
  /** Bookmarks to add to the next paragraph. */
  #bookmarks: ParagraphChild[] = [];

  constructor(scope: NoteScope) {
    this.#scope = scope;
    this.#shown = new VisibleText(scope.note);
    this.#usedDefinitions = usedDefinitionsOf(scope.note);
  }

  /** Avoids recursion, because malicious input can nest deeply. */
  write(): (Paragraph | Table)[] {
    this.#scope.note.tree.iterate({ enter: ({ node }) => this.#enter(node), leave: () => this.#leave() });
    return this.#around.blocks;
  }

  /** Returns true for a block whose children are blocks. */
  #enter(node: SyntaxNode): boolean {
    const name = nameOf(node);
    if (name === 'Table' || name === 'FootnoteDefinition' || name === 'ListItem') this.#writeLoneSign();
    const bookmark = node.type.is('Block') ? this.#scope.links.takeBookmark(node.from) : null;
    if (bookmark !== null) this.#bookmarks.push(bookmark);
    if (name === 'Table') this.#table(node);
    else if (name === 'HorizontalRule') this.#add('ltr', [], { border: { bottom: hairline } });
    else if (isPlacedAt(name, 'text')) this.#text(name, node);
    else if (isPlacedAt(name, 'box')) this.#box(name, node);
    else if (isPlacedAt(name, 'container')) {
      const inner = { ...this.#around, ...this.#begin(name, node) };
      this.#outer.push(this.#around);
      this.#around = inner;
      return true;
    }
    return false;
  }

  #leave(): void {
    this.#writeLoneSign();
    this.#around = this.#outer.pop() ?? this.#around;
  }

  /** Returns how a container changes the context for its children. */
  #begin(name: Exclude<NodeNameAt<'container'>, 'Table'>, node: SyntaxNode): Partial<Surroundings> {
    const { note, lists } = this.#scope;
    const { style, list, indent } = this.#around;
    const deeper = Math.min(maxIndent, indent + indentTwips);
    switch (name) {
      case 'Document':
      case 'Section':
      case 'TableHeader':
      case 'TableRow':
        return {};
      case 'Blockquote': {
        const tone = calloutToneOf(node, note);
        const isQuote = tone === null && style !== styleIds.footnote;
        const direction = this.#directionOf(node);
        return { quote: tone ?? 'plain', indent: deeper, direction, ...(isQuote && { style: styleIds.quote }) };
      }
      case 'BulletList':
      case 'OrderedList': {
        const first = node.getChild('ListItem');
        const level = list === null ? 0 : Math.min(deepestLevel, list.level + 1);
        return { list: { ...lists.begin(first && note.numberOf(first)), level }, direction: this.#directionOf(node) };
      }
      case 'ListItem':
        this.#sign = this.#signOfItem(node, deeper);
        return { indent: deeper, ...(style === styleIds.text && { style: styleIds.listItem }) };
      case 'FootnoteDefinition':
        return this.#beginFootnote(node);
    }
  }

  /** A task's checkbox replaces a bullet, but follows a number. */
  #signOfItem(item: SyntaxNode, indent: number): BlockSign {
    const { note } = this.#scope;
    const { list } = this.#around;
    const hanging = { indent: { left: indent, hanging: indentTwips } };
    // Word indents an item by its level, unless the paragraph says otherwise.
    const isUsual = list !== null && indent === (list.level + 1) * indentTwips;
    const numbered = { ...(list && { numbering: list }), ...(!isUsual && hanging) };
    const task = item.firstChild?.nextSibling;
    if (task?.name !== 'Task') return { options: numbered, children: [] };
    const box = new CheckBox({ checked: note.slice(task.from + 1, task.from + 2) !== ' ' });
    return note.numberOf(item) === null
      ? { options: hanging, children: [box, tab()] }
      : { options: numbered, children: [box, ...textRuns(' ', {}, 'ltr')] };
  }

  #beginFootnote(definition: SyntaxNode): Partial<Surroundings> {
    const { footnotes } = this.#scope;
    const direction = this.#directionOf(definition);
    const space = textRuns(' ', {}, direction);
    const number = footnotes.definedAt(definition.from);
    if (number === undefined) {
      const label = this.#shown.textOf(definition.getChild('FootnoteLabel') ?? definition);
      const children = [...textRuns(label, { style: styleIds.footnoteNumber }, direction), ...space];
      this.#sign = { options: this.#indentation(), children };
      return { style: styleIds.footnote, direction };
    }
    const blocks: (Paragraph | Table)[] = [];
    footnotes.fill(number, blocks);
    this.#sign = { options: {}, children: space };
    return { blocks, style: styleIds.footnote, direction, indent: 0, list: null, quote: null };
  }

  #text(name: NodeNameAt<'text'>, node: SyntaxNode): void {
    switch (name) {
      case 'Paragraph':
        return this.#addText(node, isFormulaAlone(node) ? { alignment: 'center' } : {});
      case 'Task':
        return this.#addText(node);
      case 'CalloutTitle': {
        const { quote } = this.#around;
        if (quote === null || quote === 'plain' || !isFirstBlock(node)) return this.#addText(node);
        const isOnlyType = this.#scope.note.slice(node.firstChild?.to ?? node.to, node.to).trim() === '';
        const format = { bold: true, allCaps: isOnlyType, color: calloutColours[quote].ink };
        return this.#addText(node, { keepNext: true }, format);
      }
      case 'LinkReference':
        return this.#usedDefinitions.has(node.from) ? undefined : this.#addText(node);
      case 'ATXHeading1':
      case 'ATXHeading2':
      case 'ATXHeading3':
      case 'ATXHeading4':
      case 'ATXHeading5':
      case 'ATXHeading6':
      case 'SetextHeading1':
      case 'SetextHeading2':
        return this.#addText(node, { style: styleIds.heading(nodeKinds[name].level) });
      case 'TableCell':
        return; // `wordTableOf` visits the cells
      default:
        name satisfies never;
    }
  }

  #box(name: NodeNameAt<'box'>, node: SyntaxNode): void {
    switch (name) {
      case 'FencedCode':
      case 'CodeBlock':
        return this.#code(node);
      case 'FrontMatter':
        if (!showsProperties(node, this.#scope.note)) return this.#scope.lose('properties');
        return this.#add('ltr', textRuns(this.#shown.textOf(node).trim(), {}, 'ltr'));
      case 'BlockFormula':
        return; // always a part of a paragraph
      default:
        name satisfies never;
    }
  }

  #code(node: SyntaxNode): void {
    const { note, pictures, size, lose } = this.#scope;
    const source = diagramSourceOf(node, note);
    if (source !== null && withoutDiagramRemarks(source) !== source) lose('remarks');
    const diagram = source === null ? null : pictures.diagram(source, textWidthTwips - this.#around.indent);
    if (diagram !== null) return this.#add('ltr', [diagram], { alignment: 'center' });
    if (source !== null) lose('diagrams');
    const { label, code: whole } = codeOf(node, note);
    const code = source === null ? whole : withoutDiagramRemarks(whole);
    const head = label === '' ? [] : textRuns(`${label}\n`, { style: styleIds.small }, 'ltr');
    const runs = [...head, ...textRuns(code, {}, 'ltr')];
    size.addElements(runs.length);
    this.#add('ltr', runs, { style: styleIds.codeBlock });
  }

  #table(node: SyntaxNode): void {
    const { blocks, indent } = this.#around;
    const place = { direction: this.#directionOf(node), indent };
    const table = wordTableOf(node, this.#scope, place, (cell, { isHead, roomTwips, options }) => {
      const direction = this.#directionOf(cell, place.direction);
      const setting = { direction, roomTwips, format: isHead ? { bold: true } : {} };
      const children = this.#contentOf(cell, setting);
      const bidirectional = direction === 'rtl';
      return new Paragraph({ ...options, bidirectional, children: [...this.#takeBookmarks(), ...children] });
    });
    // Word would join two tables without a paragraph between them.
    blocks.push(table, new Paragraph({ style: styleIds.gap }));
  }

  /** Omits a paragraph that contains only a remark or `<details>` tags. */
  #addText(node: SyntaxNode, options: IParagraphOptions = {}, format: RunFormat = {}): void {
    const direction = this.#directionOf(node);
    const setting = { direction, format, roomTwips: textWidthTwips - this.#around.indent };
    const children = this.#contentOf(node, setting);
    if (children.length > 0) this.#add(direction, children, { ...options, ...this.#trackedMarkOf(node) });
  }

  /**
   * Tracks the deletion of the paragraph mark, unless the paragraph has a checkbox or footnote number. Those are not
   * tracked, and would end up in the next paragraph.
   */
  #trackedMarkOf(node: SyntaxNode): IParagraphOptions {
    const { suggested, annotations } = this.#scope;
    const removal = suggested?.removalOf(node);
    if (removal === undefined || (this.#sign?.children.length ?? 0) > 0) return {};
    const { id, author, time } = annotations.add(removal.thread.comments[0]?.signature ?? null, 'del', '');
    return time === undefined ? {} : { run: { deletion: { id, author, date: time } } };
  }

  #contentOf(node: SyntaxNode, setting: TextContext): ParagraphChild[] {
    return paragraphChildrenOf(piecesOf(node, this.#scope, this.#shown, setting), setting.direction, this.#scope);
  }

  #add(direction: Direction, children: readonly ParagraphChild[], options: IParagraphOptions = {}): void {
    const { blocks, style, quote } = this.#around;
    this.#scope.size.addElements(1);
    const sign = this.#sign;
    this.#sign = null;
    blocks.push(
      new Paragraph({
        style,
        ...(direction === 'rtl' && { bidirectional: true }),
        ...(quote !== null && lookOfQuote(quote, direction)),
        ...(sign?.options ?? this.#indentation()),
        ...options,
        children: [...(sign?.children ?? []), ...this.#takeBookmarks(), ...children],
      }),
    );
  }

  /** Gives the marker its own paragraph if its item is empty, or starts with a block that cannot carry it. */
  #writeLoneSign(): void {
    if (this.#sign !== null) this.#add(this.#around.direction, []);
  }

  #indentation(): IParagraphOptions {
    const { indent } = this.#around;
    return indent === 0 ? {} : { indent: { left: indent } };
  }

  #takeBookmarks(): ParagraphChild[] {
    const bookmarks = this.#bookmarks;
    this.#bookmarks = [];
    return bookmarks;
  }

  #directionOf(node: SyntaxNode, fallback = this.#around.direction): Direction {
    return directionOf(this.#shown.textOf(directedTextOf(node))) ?? fallback;
  }
}

function isFormulaAlone({ firstChild, from, to }: SyntaxNode): boolean {
  return firstChild?.name === 'BlockFormula' && firstChild.from === from && firstChild.to === to;
}

function lookOfQuote(quote: CalloutTone | 'plain', direction: Direction): IParagraphOptions {
  const color = quote === 'plain' ? colours.line : calloutColours[quote].ink;
  return {
    border: { [direction === 'rtl' ? 'right' : 'left']: { style: 'single', size: 18, space: 8, color } },
    ...(quote !== 'plain' && { shading: shadingOf(calloutColours[quote].fill) }),
  };
}
