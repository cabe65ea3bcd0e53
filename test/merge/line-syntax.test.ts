import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { isFence, isHeading, isListItem, isDelimiterRow } from '../../src/merge/words/line-syntax.ts';
import { rowOf, rowText, splitMarker } from '../../src/merge/words/line-syntax.ts';
import { randomNote } from '../markdown/support/random-notes.ts';
import { fixedSeed } from '../support/seeded-random.ts';
import { sampleSize } from '../support/thorough.ts';

const otherSpellings =
  '\n\n* * *\n\n+ a\n+\n\n~~~\na\n~~~\n\n```a``` b\n\n$$a$$\n\n#tag\n\na | b\n:-|-\n[[c|d]] | e\\|f\n\\\\| g';

it("the merge's line scanner agrees with the Markdown parser on list markers, headings, fences and cells", async () => {
  const seed = fixedSeed(1);
  await fc.assert(
    fc.property(randomNote, ({ source }) => {
      const text = source + otherSpellings;
      const expected = linesByGrammar(text);
      for (const { 0: line, index } of text.matchAll(/.+/g)) {
        // A line on its own does not reveal that it continues a comment. The merge mistakes `# Plan` there for a
        // heading, which does not affect the text.
        if (expected.get(index)?.isInComment === true) continue;
        const {
          bullet = '',
          box = '',
          heading = false,
          fence = false,
          ruler = false,
          cells,
        } = expected.get(index) ?? {};
        const [, foundBullet, foundBox] = splitMarker(line).marker.map((mark) => mark.trim());
        expect([foundBullet, foundBox], line).toEqual([bullet, box]);
        expect([isListItem(line), isFence(line), isDelimiterRow(line)], line).toEqual([
          /^[^#]/.test(bullet),
          fence,
          ruler,
        ]);
        // A heading inside a quote or list item does not start a section.
        if (!line.startsWith(' ')) expect(isHeading(line), line).toBe(heading);
        if (cells === undefined) continue;
        const row = rowOf(line)!;
        expect([row.cells.map((cell) => cell.trim()), rowText(row)]).toEqual([cells, line]);
      }
    }),
    { seed, numRuns: sampleSize(250) },
  );
});

interface LineFacts {
  readonly bullet?: string;
  readonly box?: string;
  readonly heading?: boolean;
  readonly fence?: boolean;
  readonly ruler?: boolean;
  readonly cells?: readonly string[];
  readonly isInComment?: boolean;
}

/** Returns what the parser finds in each line, keyed by the line's start offset. */
function linesByGrammar(text: string): Map<number, LineFacts> {
  const note = ParsedNote.of(text);
  const lines = new Map<number, LineFacts>();
  note.tree.iterate({
    enter({ name, node }) {
      const start = text.lastIndexOf('\n', node.from) + 1;
      const add = (facts: LineFacts): void => void lines.set(start, { ...lines.get(start), ...facts });
      const parent = node.parent ?? node;
      if (name === 'ListMark' || (name === 'HeaderMark' && parent.name.startsWith('ATX')))
        add({ bullet: note.textOf(node) });
      if (name === 'Comment')
        for (const { index } of note.textOf(node).matchAll(/\n/g))
          lines.set(node.from + index + 1, { isInComment: true });
      if (name === 'TaskMarker') add({ box: note.textOf(node) });
      if (name.startsWith('ATX') && parent.name === 'Section') add({ heading: true });
      if (/^(?:Code|Formula)Mark$/.test(name) && note.textOf(parent).includes('\n')) add({ fence: true });
      if (name === 'TableDelimiter' && parent.name === 'Table') add({ ruler: true });
      if (name === 'TableHeader' || name === 'TableRow')
        add({ cells: node.getChildren('TableCell').map((cell) => note.textOf(cell)) });
    },
  });
  return lines;
}
