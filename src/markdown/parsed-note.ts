import { Tree, type Parser, type SyntaxNode, type SyntaxNodeRef, type TreeFragment } from '@lezer/common';
import { decodeHTMLStrict } from 'entities/decode';
import { noteLinkAt, type NoteLink } from '../notes/text/tags-and-links.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { noteParser } from './grammar/note-parser.ts';
import { allows, isOneOf, kindOf, type NodeNames } from './node-kinds.ts';

/** Satisfied by CodeMirror's `Text`. */
interface Source {
  sliceString(from: number, to: number): string;
}

export interface Destination {
  /** The URL, with escapes and angle brackets removed. */
  readonly address: string;
  readonly title: string;
}

interface Definition extends TextRange, Destination {}

/**
 * A syntax tree together with its source. Resolves anything that depends on other parts of the note, such as references
 * and list numbers.
 */
export class ParsedNote {
  readonly tree: Tree;
  readonly #source: Source;
  #definitions: Map<string, Definition> | null = null;
  /** Caches `definitionOf` by position, because every URL in a link's text looks up that link. */
  readonly #references = new Map<number, Definition | null>();
  /** Caches list item numbers by position. */
  readonly #numbers = new Map<number, number>();

  constructor(tree: Tree, source: Source) {
    this.tree = tree;
    this.#source = source;
  }

  static of(text: string, tree = noteParser.parse(text)): ParsedNote {
    return new ParsedNote(tree, { sliceString: (from, to) => text.slice(from, to) });
  }

  /** Parses a note, yielding after each block to keep the member responsive. */
  static *inSteps(
    text: string,
    parser: Parser = noteParser,
    fragments?: readonly TreeFragment[],
  ): Generator<void, ParsedNote> {
    const parse = parser.startParse(text, fragments);
    for (let tree = parse.advance(); ; tree = parse.advance()) {
      if (tree !== null) return ParsedNote.of(text, tree);
      yield;
    }
  }

  slice(from: number, to: number): string {
    return this.#source.sliceString(Math.max(0, from), to);
  }

  textOf({ from, to }: TextRange): string {
    return this.slice(from, to);
  }

  /** Visits the nodes that touch a range, outer ones first. `Tree.iterate` would step through every row of a table. */
  visitTouching({ from, to }: TextRange, visit: (node: SyntaxNodeRef) => void): void {
    const cursor = this.tree.cursor();
    const visitChildren = (): void => {
      if (!cursor.childAfter(from - 1)) return;
      while (cursor.from <= to) {
        visit(cursor);
        visitChildren();
        if (!cursor.nextSibling()) break;
      }
      cursor.parent();
    };
    visitChildren();
  }

  /**
   * Returns the definition of a `Reference`, `ImageReference` or `FootnoteReference`, or null if the brackets are plain
   * text.
   */
  definitionOf(node: SyntaxNode): Definition | null {
    this.#definitions ??= this.#readDefinitions();
    if (this.#definitions.size === 0) return null;
    if (!this.#references.has(node.from)) {
      const definition = this.#definitionOfLabel(node);
      const isText = definition === null || (node.name === 'Reference' && this.#hasInnerLink(node));
      this.#references.set(node.from, isText ? null : definition);
    }
    return this.#references.get(node.from) ?? null;
  }

  /** Returns the destination of a link or image, or null if the node is neither, or only part of one. */
  destinationOf(node: SyntaxNode): Destination | null {
    switch (node.name) {
      case 'Link':
      case 'Image':
      case 'LinkReference':
        return this.#writtenDestination(node);
      case 'Reference':
      case 'ImageReference':
        return this.definitionOf(node);
      case 'Autolink':
        return { address: this.slice(node.from + 1, node.to - 1), title: '' };
      case 'URL':
        return this.#isBare(node) ? { address: this.textOf(node), title: '' } : null;
      default:
        return null;
    }
  }

  /** Parses a `NoteLink` node. The resulting range excludes any leading `!`. */
  noteLinkOf(node: TextRange): NoteLink | null {
    const text = this.textOf(node);
    const link = noteLinkAt(text, text.indexOf('['));
    return link === null ? null : { ...link, from: node.from + link.from, to: node.to };
  }

  /** Returns a `ListItem`'s display number, counting up from the first item's, or null for a bullet. */
  numberOf(item: SyntaxNode): number | null {
    if (item.parent?.name !== 'OrderedList') return null;
    if (!this.#numbers.has(item.from)) {
      const items = item.parent.getChildren('ListItem');
      const first = Number.parseInt(this.textOf(items[0]?.getChild('ListMark') ?? item));
      for (const [index, { from }] of items.entries()) this.#numbers.set(from, first + index);
    }
    return this.#numbers.get(item.from) ?? null;
  }

  /** Returns the TeX of an `InlineFormula` or `BlockFormula`, without any blockquote markers. */
  formulaOf(node: SyntaxNode): string {
    let formula = '';
    for (let mark = node.firstChild; mark?.nextSibling; mark = mark.nextSibling)
      formula += this.slice(mark.to, mark.nextSibling.from);
    return formula;
  }

  /** Returns the width in `![plan|300](…)` or `![plan|300x200](…)`. The height always comes from the aspect ratio. */
  widthOf(image: SyntaxNode): number | null {
    const size = image.getChild('ImageSize');
    return size === null ? null : Number(/\d+/.exec(this.textOf(size))?.[0]) || null;
  }

  #definitionOfLabel(node: SyntaxNode): Definition | null {
    const range = labelRangeOf(node);
    return range.to - range.from > 1_001 ? null : (this.#definitions?.get(labelKey(this.textOf(range))) ?? null);
  }

  /** Whether a node contains another link, in which case it cannot be a link itself. */
  #hasInnerLink(node: SyntaxNode): boolean {
    for (const inner = node.cursor(); inner.next() && inner.from < node.to;)
      if (inner.name === 'Reference' && this.#definitionOfLabel(inner.node) !== null) return true;
    return false;
  }

  #isBare(url: SyntaxNode): boolean {
    for (let outer = url.parent; outer !== null && !outer.type.is('BlockContext'); outer = outer.parent)
      if (isOneOf(outer.name, withWrittenAddress) || this.destinationOf(outer) !== null) return false;
    return true;
  }

  #writtenDestination(node: SyntaxNode): Destination {
    const url = urlNodeOf(node);
    const title = node.getChild('LinkTitle');
    return {
      address: url === null ? '' : unescaped(this.textOf(url).replace(/^<(.*)>$/, '$1')),
      title: title === null ? '' : unescaped(this.slice(title.from + 1, title.to - 1)),
    };
  }

  /** If a label is defined twice, the first definition wins. */
  #readDefinitions(): Map<string, Definition> {
    const all = new Map<string, Definition>();
    for (const [index, section] of this.tree.children.entries()) {
      if (!(section instanceof Tree)) continue;
      const start = this.tree.positions[index] ?? 0;
      const known = sectionDefinitions.get(section) ?? this.#definitionsIn(start, start + section.length);
      sectionDefinitions.set(section, known);
      for (const [key, each] of known)
        if (!all.has(key)) all.set(key, { ...each, from: start + each.from, to: start + each.to });
    }
    return all;
  }

  #definitionsIn(start: number, end: number): [string, Definition][] {
    const found: [string, Definition][] = [];
    const enter = ({ name, type, from, to, node }: SyntaxNodeRef): boolean => {
      const label = name === 'LinkReference' || name === 'FootnoteDefinition' ? node.firstChild : null;
      if (label !== null && from >= start && from < end) {
        const key = labelKey(this.textOf(label).replace(/:$/, ''));
        found.push([key, { ...this.#writtenDestination(node), from: from - start, to: to - start }]);
      }
      return name === 'Section' || type.is('BlockContext');
    };
    if (this.slice(start, end).includes(']:')) this.tree.iterate({ from: start, to: end, enter });
    return found;
  }
}

const withWrittenAddress: NodeNames = ['Link', 'Image', 'LinkReference'];

/** Cached per section, since the editor reuses unchanged ones. Positions are relative to the section. */
const sectionDefinitions = new WeakMap<Tree, readonly [string, Definition][]>();

/** Returns the range of a reference's label, including its brackets. */
export function labelRangeOf(node: SyntaxNode): TextRange {
  const label = node.getChild('LinkLabel');
  const from = node.from + (node.name === 'ImageReference' ? 1 : 0);
  return label !== null && label.to - label.from > 2 ? label : { from, to: label?.from ?? node.to };
}

/** Normalises a label's case and spacing. `label` includes its brackets. */
export const labelKey = (label: string): string =>
  label
    .slice(1, -1)
    .replace(/\n[\s>]*/g, ' ')
    .trim()
    .replace(/\s+/g, ' ')
    .toLowerCase()
    .toUpperCase();

const unescaped = (text: string): string =>
  text.replace(/\\([!-/:-@[-`{-~])|&#?\w{1,32};/g, (entity, escaped?: string) => escaped ?? decodeHTMLStrict(entity));

/** Returns the address of a `Link`, an `Image` or a `LinkReference`. The text of a link can contain addresses too. */
export function urlNodeOf(node: SyntaxNode): SyntaxNode | null {
  const textEnd = node.getChildren('LinkMark')[1]?.to ?? node.from;
  return node.getChildren('URL').find(({ from }) => from >= textEnd) ?? null;
}

/** Returns the text between the first brackets of a link or an image, without the size of the image. */
export function linkTextOf(node: SyntaxNode): TextRange {
  const [open, close] = node.getChildren('LinkMark');
  return { from: open?.to ?? node.from, to: (node.getChild('ImageSize') ?? close)?.from ?? node.to };
}

/** Returns true for a `Task` or a `CalloutTitle` directly after the mark of its item or quote. Later ones are paragraphs. */
export function isFirstBlock(block: SyntaxNode): boolean {
  const before = block.prevSibling;
  return before !== null && kindOf(before).place === 'mark' && before.prevSibling === null;
}

/** False for a `NoteTag` in an ATX heading, where it is plain text. */
export const isTag = (node: SyntaxNode): boolean => allows(node, 'tags');
