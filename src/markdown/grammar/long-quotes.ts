/**
 * Lezer inserts the `>` marks of a paragraph into its inline nodes one at a time, which is quadratic. Merging the two
 * lists first gives the same tree, and parses a paragraph of 10,000 deeply quoted lines several times as fast.
 */
import type { Element, LeafBlock, LeafBlockParser, MarkdownConfig } from '@lezer/markdown';

const manyMarks = 100;

const longQuote: LeafBlockParser = {
  nextLine: () => false,
  finish(context, leaf) {
    // Lezer's types hide the marks.
    const quoted = leaf as LeafBlock & { marks: readonly Element[] };
    if (quoted.marks.length < manyMarks) return false;
    const { start, content } = leaf;
    const inline = context.parser.parseInline(content, start);
    const children: Element[] = [];
    const nested: Element[] = [];
    let next = 0;
    for (const mark of quoted.marks) {
      for (let node = inline[next]; node !== undefined && node.to < mark.to; node = inline[++next]) children.push(node);
      ((inline[next]?.from ?? Infinity) < mark.from ? nested : children).push(mark);
    }
    // Lezer still places the marks that are inside a node, such as emphasis across two lines.
    quoted.marks = nested;
    context.addLeafElement(
      leaf,
      context.elt('Paragraph', start, start + content.length, children.concat(inline.slice(next))),
    );
    return true;
  },
};

/** Must come after all other leaf parsers, because it takes every leaf for a paragraph. */
export const longQuoteSyntax: MarkdownConfig = { parseBlock: [{ name: 'LongQuote', leaf: () => longQuote }] };
