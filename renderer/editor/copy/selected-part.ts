import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import type { EditorState, Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { isGeneratedId, usedDefinitionsOf } from '../../../src/markdown/exported-parts.ts';
import type { RenderedPart, Inclusion } from '../../../src/markdown/html.ts';
import { imageNodes, isOneOf, itemsAndQuotes, kindOf, nameOf } from '../../../src/markdown/node-kinds.ts';
import { linkTextOf, ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { lineMarksAt, linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { shiftedNumbers } from '../suggesting/shifted-numbers.ts';

export const overlaps = (a: TextRange, b: TextRange): boolean => a.from < b.to && b.from < a.to;

/** A passage within its parsed note, which decides its numbers, its styles and where its links lead. */
export class SelectedPart implements RenderedPart {
  readonly state: EditorState;
  readonly note: ParsedNote;
  readonly range: TextRange;
  /** The range without the whitespace at its ends. */
  readonly content: TextRange;
  readonly scope: TextRange;
  /** The nodes that touch the passage's lines, outer ones first. */
  readonly nodes: readonly SyntaxNode[];
  readonly cuts: readonly TextRange[];
  #usedDefinitions: ReadonlySet<number> | undefined;

  constructor(state: EditorState, note: ParsedNote, range: TextRange) {
    this.state = state;
    this.note = note;
    this.range = range;
    const source = note.textOf(range);
    const from = range.to - source.trimStart().length;
    this.content = { from, to: from + source.trim().length };
    const lines = { from: state.doc.lineAt(range.from).from, to: state.doc.lineAt(range.to).to };
    const nodes: SyntaxNode[] = [];
    note.visitTouching(lines, ({ node }) => nodes.push(node));
    this.nodes = nodes;
    const blocks = nodes.filter(({ name }) => name !== 'Section');
    this.scope = {
      from: Math.min(lines.from, blocks[0]?.from ?? lines.from),
      to: blocks.reduce((end, { to }) => Math.max(end, to), lines.to),
    };
    this.cuts = [...this.#indentation(), ...this.#privateParts()];
  }

  /** Returns the selection, or the cursor's line if nothing is selected. */
  static of(state: EditorState): SelectedPart {
    const range = copiedRangeOf(state);
    // Definitions can be anywhere. Without them, the rest of a long note need not be parsed.
    const end = state.doc.toString().includes(']:') ? state.doc.length : range.to;
    const tree = ensureSyntaxTree(state, end, 10_000) ?? syntaxTree(state);
    return new SelectedPart(state, new ParsedNote(tree, state.doc), range);
  }

  /** The positions of the note's link definitions that are in use. */
  get usedDefinitions(): ReadonlySet<number> {
    return (this.#usedDefinitions ??= usedDefinitionsOf(this.note));
  }

  /** Whether the passage lies within a node. Text that a copy normally omits is kept if nothing else is selected. */
  isWithin(node: TextRange): boolean {
    return contains(node, this.content);
  }

  /** Returns the passage's lines that a node touches. */
  linesOf({ from, to }: TextRange): Line[] {
    const { doc } = this.state;
    const first = Math.max(from, doc.lineAt(this.range.from).from);
    const last = Math.min(to, doc.lineAt(this.range.to).to);
    return first <= last ? linesBetween(this.state, first, last) : [];
  }

  numberOf(item: SyntaxNode): number | null {
    return this.state.facet(shiftedNumbers).get(item.from) ?? this.note.numberOf(item);
  }

  inclusionOf(node: SyntaxNode): Inclusion {
    // The other cells of a partly selected row stay empty, so that the columns line up.
    const isPadding = node.name === 'TableCell' && node.parent !== null && !this.isWithin(node.parent);
    if (!overlaps(node, this.content) && !isPadding) return 'none';
    return this.#isOnlyContext(node) ? 'content' : 'element';
  }

  /** Whether a node surrounds the passage without being part of it, as a list does with a few words of one item. */
  #isOnlyContext(node: SyntaxNode): boolean {
    const { from } = this.content;
    const name = nameOf(node);
    if (isOneOf(name, imageNodes)) return this.isWithin(linkTextOf(node));
    if (isOneOf(name, ['BulletList', 'OrderedList'])) {
      const item = node.childAfter(from);
      return item !== null && this.isWithin(item) && this.#isOnlyContext(item);
    }
    if (name === 'ListItem') {
      const mark = node.getChild('ListMark') ?? node;
      return mark.from < from && (this.isWithin(node) || (mark.nextSibling ?? mark).to <= from);
    }
    if (isOneOf(name, ['Table', 'TableHeader', 'TableRow', 'TableCell'])) {
      const row = name === 'Table' ? node.childAfter(from) : name === 'TableCell' ? node.parent : node;
      if (row === null || !this.isWithin(row)) return false;
      return row.getChildren('TableCell').filter((cell) => overlaps(cell, this.content)).length < 2;
    }
    const isBlock = ['container', 'text'].includes(kindOf(node).place);
    return isBlock && node.from < from && (name === 'Task' || this.isWithin(node));
  }

  /** The quote marks and spaces that only keep a line in its item, quote or footnote. */
  #indentation(): TextRange[] {
    const quotesByLine = new Map<number, number>();
    for (const node of this.nodes) {
      if (isOneOf(node.name, [...itemsAndQuotes, 'FootnoteDefinition']))
        for (const { number } of this.linesOf(node))
          quotesByLine.set(number, (quotesByLine.get(number) ?? 0) + Number(node.name === 'Blockquote'));
      // Code keeps its own indentation.
      else if (isOneOf(node.name, ['FencedCode', 'CodeBlock']))
        for (const line of this.linesOf(node)) if (line.from > node.from) quotesByLine.delete(line.number);
    }
    return Array.from(quotesByLine, ([number, quotes]) => {
      const { from, text } = this.state.doc.line(number);
      const [marks = ''] = /^[ \t>]*/.exec(text) ?? [];
      return { from, to: from + marks.split('>', quotes + 1).join('>').length };
    });
  }

  /** Remarks and generated block IDs, each with the space that it would leave behind. */
  #privateParts(): TextRange[] {
    const { note } = this;
    const isPrivate = (node: SyntaxNode): boolean =>
      node.name === 'Comment' || (node.name === 'BlockId' && isGeneratedId(note.textOf(node)));
    return this.nodes
      .filter((node) => isPrivate(node) && !this.isWithin(node))
      .map(({ from, to }) => {
        const before = note.slice(from - 1, from);
        const after = note.slice(to, to + 1);
        if (before.trim() === '' && after === ' ') return { from, to: to + 1 };
        return { from: before === ' ' && /^[\n.,;:!?)]?$/.test(after) ? from - 1 : from, to };
      });
  }
}

/** Like the copied Markdown, several lines include the marks of the first one, but not those of a last one without text. */
function copiedRangeOf(state: EditorState): TextRange {
  const { from, to, empty } = state.selection.main;
  const first = lineMarksAt(state, from);
  const last = lineMarksAt(state, to);
  if (empty) return first.line;
  if (first.line.from === last.line.from) return { from, to };
  return {
    from: from <= first.textFrom ? first.line.from : from,
    to: to <= last.textFrom && to < last.line.to ? last.line.from : to,
  };
}
