/**
 * Parses long text in sections, so that the cost of a keystroke doesn't depend on the note's length.
 *
 * Lezer's Markdown parser reuses unchanged blocks one by one and rebalances them all after every change, which took 10
 * to 21 ms per keystroke in a 1 MB note. With sections, the tree has on the order of a hundred top-level nodes instead
 * of thousands.
 */
import { NodeType, Parser, Tree, TreeFragment } from '@lezer/common';
import type { Input, PartialParse } from '@lezer/common';
import type { MarkdownParser } from '@lezer/markdown';
import type { TextRange } from '../../notes/text/text-range.ts';
import { frontMatterTree } from './front-matter.ts';

/**
 * The section length in characters. Smaller sections mean more top-level nodes, while larger ones take longer to
 * reparse after a change.
 */
export const defaultSectionSize = 8_000;

/** The ID must not collide with the Markdown parser's node types, which are all below 200. */
const sectionType = NodeType.define({ id: 999, name: 'Section' });

/** The tree has a `FrontMatter` node, if any, and `Section` nodes. The nodes in a section are the same as without sections. */
export class SectionedParser extends Parser {
  readonly #inner: MarkdownParser;
  readonly #size: number;

  constructor(inner: MarkdownParser, size = defaultSectionSize) {
    super();
    this.#inner = inner;
    this.#size = size;
  }

  createParse(input: Input, fragments: readonly TreeFragment[], ranges: readonly TextRange[]): PartialParse {
    return new SectionedParse(this.#inner, this.#size, input, fragments, ranges);
  }
}

interface OldSection {
  /** The section's index in the old tree. */
  readonly index: number;
  readonly fragment: TreeFragment;
  readonly from: number;
  /** Its end position in the new text. */
  readonly to: number;
}

class SectionedParse implements PartialParse {
  parsedPos: number;
  stoppedAt: number | null = null;

  readonly #parser: Parser;
  readonly #size: number;
  readonly #input: Input;
  readonly #fragments: readonly TreeFragment[];
  readonly #start: number;
  readonly #end: number;
  readonly #sections: Tree[] = [];
  readonly #positions: number[] = [];
  #top: NodeType | null = null;
  /** The parse of the next section. `size` is the requested length. */
  #next: { readonly parse: PartialParse; readonly size: number } | null = null;

  constructor(
    parser: MarkdownParser,
    size: number,
    input: Input,
    fragments: readonly TreeFragment[],
    ranges: readonly TextRange[],
  ) {
    this.#parser = parser;
    this.#size = size;
    this.#input = input;
    this.#fragments = fragments;
    this.#start = ranges[0]?.from ?? 0;
    this.#end = ranges.at(-1)?.to ?? input.length;
    this.parsedPos = this.#start;
    // The Markdown parser can't handle front matter, because the meaning of its first line depends on its last.
    const frontMatter = frontMatterTree(parser, input);
    if (frontMatter === null) return;
    this.#add(frontMatter);
    this.parsedPos = Math.min(this.#end, this.parsedPos + 1);
  }

  stopAt(position: number): void {
    this.stoppedAt = position;
  }

  advance(): Tree | null {
    if (this.#next === null) {
      if (this.#top !== null && this.#isFinished()) return this.#finish(this.#top);
      if (!this.#reuseSections()) this.#begin(this.#size, this.#oldSectionAround(this.parsedPos)?.to);
      return null;
    }
    const tree = this.#next.parse.advance();
    if (tree !== null) this.#addSection(tree, this.#next.size, this.#next.parse.parsedPos);
    return null;
  }

  #isFinished(): boolean {
    return this.parsedPos >= this.#end || (this.stoppedAt !== null && this.parsedPos > this.stoppedAt);
  }

  #finish(top: NodeType): Tree {
    return new Tree(top, this.#sections, this.#positions, this.parsedPos - this.#start);
  }

  /**
   * Starts parsing a section of about `size` characters. Omit `oldEnd` when retrying, or the parse would stop there
   * again.
   */
  #begin(size: number, oldEnd?: number): void {
    const from = this.parsedPos;
    // A section that ends where an old one ended allows the next old section to be reused.
    const stop = oldEnd !== undefined && oldEnd > from && oldEnd - from <= 2 * size ? oldEnd : from + size;
    const parse = this.#parser.startParse(this.#input, this.#fragmentsBetween(from, stop + size), [
      { from, to: this.#end },
    ]);
    if (stop < this.#end) parse.stopAt(stop);
    this.#next = { parse, size };
  }

  /** Adds all the parsed blocks but the last, which the section boundary may have truncated. */
  #addSection(tree: Tree, size: number, stoppedAt: number): void {
    const from = this.parsedPos;
    this.#next = null;
    this.#top ??= tree.type;
    let length = tree.length;
    // A quote or a list already includes the line at which the parser has stopped.
    if (stoppedAt < this.#end) {
      const last = lastOfSeveralBlocks(tree);
      length = last === null ? 0 : this.#startOfLine(from + last) - from;
      // A single block is longer than the section, so retry with a larger one. The parser never stops inside a table or
      // code block, so `stoppedAt` is past its end.
      if (length <= 0) return this.#begin(Math.max(size * 4, stoppedAt - from + this.#size));
      tree = beginningOf(tree, length);
    }
    this.#add(new Tree(sectionType, tree.children, tree.positions, length));
  }

  #add(section: Tree): void {
    this.#sections.push(section);
    this.#positions.push(this.parsedPos - this.#start);
    this.parsedPos += section.length;
  }

  /**
   * Reuses old sections from the current position, as long as their text and the next two lines are unchanged. Those
   * lines determine where the last block ends: a table, for example, is only recognised by the dashes in its second
   * line. The end is irrelevant if the parse stops before it.
   */
  #reuseSections(): boolean {
    const from = this.parsedPos;
    const old = this.#oldSectionAround(from);
    if (old?.from !== from) return false;
    const { tree, to, offset } = old.fragment;
    const hasSameEnd = to >= this.#end && tree.length === this.#end + offset;
    const changedLine = this.#startOfLine(Math.min(to, this.#end - 1));
    const limit = hasSameEnd ? this.#end : this.#startOfLine(this.#startOfLine(changedLine - 1) - 1);
    const mayEndEarly = this.stoppedAt !== null && this.stoppedAt < limit;
    for (const section of tree.children.slice(old.index)) {
      if (!(section instanceof Tree) || this.parsedPos + section.length > (mayEndEarly ? to : limit)) break;
      this.#top ??= tree.type;
      this.#add(section);
    }
    return this.parsedPos > from;
  }

  #oldSectionAround(position: number): OldSection | null {
    const fragment = this.#fragments.find(({ from, to }) => from <= position && position < to);
    if (fragment === undefined) return null;
    const { children, positions } = fragment.tree;
    const index = sectionIndexAt(fragment.tree, position + fragment.offset);
    const tree = children[index];
    const start = positions[index];
    if (!(tree instanceof Tree) || tree.type !== sectionType || start === undefined) return null;
    const end = start + tree.length;
    // A change in the section has moved its end. The next unchanged part of the text shows by how much.
    const unchanged =
      fragment.to + fragment.offset >= end ? fragment : this.#fragments.find(({ from }) => from >= fragment.to);
    return {
      index,
      fragment,
      from: start - fragment.offset,
      to: unchanged === undefined ? this.#end : end - unchanged.offset,
    };
  }

  /** Returns the old blocks in a range, as fragments that the Markdown parser can reuse. */
  #fragmentsBetween(from: number, to: number): TreeFragment[] {
    const result: TreeFragment[] = [];
    for (const { from: unchanged, to: changeAt, tree, offset } of this.#fragments) {
      // The Markdown parser would reuse the first block of the text even if its indentation was deleted.
      const start = unchanged === 0 && offset !== 0 ? 1 : unchanged;
      const end = changeAt < this.#end ? this.#startOfTextAbove(changeAt) : changeAt;
      if (end <= from || start > to) continue;
      for (let index = Math.max(0, sectionIndexAt(tree, from + offset)); index < tree.children.length; index += 1) {
        const section = tree.children[index];
        const sectionStart = (tree.positions[index] ?? 0) - offset;
        if (sectionStart > to) break;
        if (!(section instanceof Tree) || section.type !== sectionType) continue;
        const first = Math.max(sectionStart, start, from);
        // Leaves out the block that reaches the last complete line, because the next section may extend it.
        const last = this.#startOfLine(Math.min(sectionStart + section.length, end)) - 2;
        if (last <= first || first > to) continue;
        // `-sectionStart` could be -0, after which V8 stores every position of the editor as a floating-point number.
        const sectionOffset = 0 - sectionStart;
        // With an open end, the parser would reuse nothing after the last blank line, and so no item of a tight list.
        result.push(new TreeFragment(first, last, section, sectionOffset, first > sectionStart, false));
      }
    }
    return result;
  }

  /** Returns the start of the last line with text above a position. A footnote can continue after empty lines. */
  #startOfTextAbove(position: number): number {
    let start = this.#startOfLine(position);
    while (start > this.#start) {
      const end = start - 1;
      start = this.#startOfLine(end);
      if (/[^\s>]/.test(this.#input.read(start, end))) break;
    }
    return start;
  }

  #startOfLine(position: number): number {
    for (let end = position; end > this.#start; end -= 64) {
      const start = Math.max(this.#start, end - 64);
      const lineBreak = this.#input.read(start, end).lastIndexOf('\n');
      if (lineBreak >= 0) return start + lineBreak + 1;
    }
    return this.#start;
  }
}

function sectionIndexAt({ positions }: Tree, position: number): number {
  const after = positions.findIndex((start) => start > position);
  return (after === -1 ? positions.length : after) - 1;
}

/** Returns the start of the last block, or null if there are fewer than two. */
function lastOfSeveralBlocks(tree: Tree): number | null {
  const cursor = tree.cursor();
  if (!cursor.lastChild()) return null;
  const { from } = cursor;
  return cursor.prevSibling() ? from : null;
}

/** Returns the blocks that start before `to`. Lezer groups long runs of blocks under anonymous nodes. */
function beginningOf(tree: Tree, to: number): Tree {
  const children: (typeof tree.children)[number][] = [];
  const positions: number[] = [];
  const collect = (group: Tree, offset: number): void => {
    for (const [index, child] of group.children.entries()) {
      const from = offset + (group.positions[index] ?? 0);
      if (from >= to) return;
      if (child instanceof Tree && child.type.isAnonymous && from + child.length > to) collect(child, from);
      else {
        children.push(child);
        positions.push(from);
      }
    }
  };
  collect(tree, 0);
  return new Tree(tree.type, children, positions, to);
}
