import type { SyntaxNode } from '@lezer/common';
import { diagramSourceOf } from '../../markdown/diagrams.ts';
import { imageNodes, isOneOf, kindOf, type NodeNames } from '../../markdown/node-kinds.ts';
import { linkTextOf, ParsedNote } from '../../markdown/parsed-note.ts';
import { VisibleText } from '../../markdown/visible-text.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { objectPlaceholder } from '../plain-text.ts';

export interface NoteCharacter extends TextRange {
  readonly text: string;
  /** The paragraph, heading, table row, code block or inline footnote. */
  readonly block: SyntaxNode;
  /** The address of the outermost link around it. */
  readonly address?: string | undefined;
}

const formulaNodes: NodeNames = ['InlineFormula', 'BlockFormula'];
const objectNodes: NodeNames = [...formulaNodes, 'FootnoteReference', 'InlineFootnote'];
/** An export leaves these out, or writes them as labels. */
const omittedNodes: NodeNames = ['Comment', 'BlockId', 'CodeInfo'];
export const rowNodes: NodeNames = ['TableHeader', 'TableRow'];

/** The plain text of a note without comments, and the source of each character. See `plain-text.ts`. */
export class NoteText {
  readonly source: string;
  readonly parsed: ParsedNote;
  readonly text: string;
  readonly characters: NoteCharacter[] = [];
  /** The source of the link definitions. */
  readonly definitions: string[] = [];
  /** The TeX of each formula, by its position in the source. */
  readonly formulas = new Map<number, string>();
  readonly #shown: VisibleText;
  readonly #footnotes = new Map<number, SyntaxNode>();
  /** Maps each footnote's start position to the position of its first reference. */
  readonly #references = new Map<number, number>();

  constructor(source: string) {
    this.source = source;
    this.parsed = ParsedNote.of(source);
    this.#shown = new VisibleText(this.parsed);
    this.#addBlocks(this.parsed.tree.topNode);
    const placeOf = ({ from }: SyntaxNode): number => this.#references.get(from) ?? -1;
    for (const footnote of [...this.#footnotes.values()].sort((a, b) => placeOf(a) - placeOf(b))) {
      if (footnote.name === 'InlineFootnote')
        this.#addLine(footnote, this.#content(footnote, footnote, linkTextOf(footnote)));
      else this.#addBlocks(footnote);
    }
    this.text = this.characters.map(({ text }) => text).join('');
  }

  /** Returns the source of a range of `text`. An empty range lies after the preceding character. */
  sourceOf({ from, to }: TextRange): TextRange {
    const end = this.characters[to - 1]?.to ?? 0;
    return { from: from === to ? end : Math.min(end, this.characters[from]?.from ?? end), to: end };
  }

  /** Returns the source of the last space in an empty table cell, or null if the range is not in such a cell. */
  emptyCellAt({ from, to }: TextRange): TextRange | null {
    const previous = this.characters[from - 1];
    if (from < to || previous === undefined || !isOneOf(previous.block.name, rowNodes)) return null;
    const start = previous.text === '\n' ? previous.block.from + 1 : previous.to;
    const [, spaces] = /^\|( +)\|/.exec(this.source.slice(start - 1, previous.block.to)) ?? [];
    if (spaces === undefined || !/[\n\t]/.test(previous.text)) return null;
    return { from: start + spaces.length - 1, to: start + spaces.length };
  }

  /** Returns undefined outside a task. */
  isTickedAt(position: number): boolean | undefined {
    const block = this.characters[position]?.block;
    return block?.name === 'Task' ? this.source[block.from + 1] !== ' ' : undefined;
  }

  isInDiagram(position: number): boolean {
    const block = this.characters[position]?.block;
    return block?.name === 'FencedCode' && diagramSourceOf(block, this.parsed) !== null;
  }

  #addBlocks(container: SyntaxNode): void {
    for (let node = container.firstChild; node !== null; node = node.nextSibling) {
      const { place } = kindOf(node);
      if (node.name === 'FootnoteDefinition') this.#footnotes.set(node.from, node);
      else if (node.name === 'LinkReference') this.definitions.push(this.parsed.textOf(node));
      else if (isOneOf(node.name, rowNodes)) this.#addLine(node, this.#row(node));
      else if (place === 'container') this.#addBlocks(node);
      else if (place === 'text' || (place === 'box' && node.name !== 'FrontMatter'))
        this.#addLine(node, this.#content(node, node));
    }
  }

  #addLine(block: SyntaxNode, content: readonly NoteCharacter[]): void {
    if (!isOneOf(block.name, rowNodes) && content.every(({ text }) => /\s/.test(text))) return;
    const line = content.slice(content.findIndex(isNoSpace), content.findLastIndex(isNoSpace) + 1);
    const start = line[0]?.from ?? block.from;
    this.characters.push({ text: '\n', from: start, to: start, block });
    for (const character of line) this.characters.push(character);
  }

  #row(row: SyntaxNode): NoteCharacter[] {
    const parts: NoteCharacter[][] = [];
    for (let node = row.firstChild; node !== null; node = node.nextSibling) {
      if (node.name === 'TableCell') parts.push(this.#content(node, row));
      else if (node.prevSibling && node.nextSibling)
        parts.push([{ text: '\t', from: node.from, to: node.to, block: row }]);
    }
    return parts.flat();
  }

  #content(parent: SyntaxNode, block: SyntaxNode, range: TextRange = parent): NoteCharacter[] {
    const characters: NoteCharacter[] = [];
    let done = range.from;
    let link = { to: 0, address: '' };
    const add = (text: string, { from, to }: TextRange): void => {
      // A line break includes the indentation and the quote marks of the next line.
      const indentation = this.source[to - 1] === '\n' && kindOf(block).place === 'text';
      done = indentation ? to + this.source.slice(to, range.to).search(/[^ \t>]|$/) : to;
      const address = from < link.to ? link.address : undefined;
      for (const unit of text.replace(/\s/g, ' ').split(''))
        characters.push({ text: unit, from, to: done, block, address });
    };
    const addTextUpTo = (to: number): void => {
      const end = this.#shown.positionOf(to);
      for (let at = this.#shown.positionOf(done); at < end; at += 1) {
        const source = this.#shown.sourceOf(at, at + 1);
        if (source.from >= done) add(this.#shown.text.charAt(at), source);
      }
    };
    for (let child = parent.firstChild; child !== null; child = child.nextSibling)
      child.cursor().iterate(({ node }) => {
        const text = this.#wholeTextOf(node);
        const address = text === null && node.from >= link.to ? this.parsed.destinationOf(node)?.address : undefined;
        if (address !== undefined) {
          addTextUpTo(node.from);
          link = { to: node.to, address };
        }
        if (text === null) return true;
        addTextUpTo(node.from);
        add(text, node);
        this.#recordFootnote(node);
        if (isOneOf(node.name, formulaNodes)) this.formulas.set(node.from, this.parsed.formulaOf(node));
        return false;
      });
    addTextUpTo(range.to);
    return characters;
  }

  /** Returns the text of an atomic node (one that can only be replaced as a whole), or null if the node is not atomic. */
  #wholeTextOf(node: SyntaxNode): string | null {
    if (isOneOf(node.name, omittedNodes)) return '';
    const isPicture =
      isOneOf(node.name, imageNodes) && this.parsed.destinationOf(node)?.address.startsWith('attachments/') === true;
    if (isPicture || isOneOf(node.name, objectNodes)) return objectPlaceholder;
    return kindOf(node).pair === 'symbol' || node.name === 'HardBreak' ? this.#shown.textOf(node) : null;
  }

  #recordFootnote(node: SyntaxNode): void {
    if (node.name === 'InlineFootnote') this.#footnotes.set(node.from, node);
    else if (node.name !== 'FootnoteReference') return;
    const { from } = this.parsed.definitionOf(node) ?? node;
    if (!this.#references.has(from)) this.#references.set(from, node.from);
  }
}

const isNoSpace = ({ text }: NoteCharacter): boolean => text !== ' ';
