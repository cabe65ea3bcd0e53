/** GitHub-style tables, except that pipes need no escaping in note links, code or formulas. */
import type { BlockContext, Element, LeafBlock, LeafBlockParser, Line, MarkdownConfig } from '@lezer/markdown';
import { knownNodes } from './inline-rule.ts';
import { isInSameContainer } from './lines.ts';
import { codePattern, formulaPattern } from './literals.ts';

/** The editor reparses a table on every keystroke in it, so rows beyond these limits are left as text. */
export const tableLimits = { cells: 50_000, columns: 1_000 } as const;

/** Splits rows that would exceed the limit across several tables, leaving each one room to grow. */
export function splitIntoTables<Item>(rows: readonly Item[], columns: number): (readonly Item[])[] {
  if ((rows.length + 1) * columns <= tableLimits.cells) return [rows];
  const size = Math.ceil(tableLimits.cells / 2 / columns);
  return Array.from({ length: Math.ceil(rows.length / size) }, (_, at) => rows.slice(at * size, (at + 1) * size));
}

/** These patterns also consume constructs that can contain a pipe: escapes, `[[Title|label]]` and `![plan|300](…)`. */
const bars = /\\.|\[\[[^[\]]{1,600}\]\]|\|\d{1,4}(?:x\d{1,4})?\][([]|\|/g;
const barsOutsideCode = new RegExp(`${bars.source}|${codePattern.source}|${formulaPattern.source}`, 'g');

type Span = readonly [from: number, to: number];

interface Row {
  readonly bars: readonly number[];
  readonly cells: readonly Span[];
}

/**
 * Backticks or dollar signs in two different cells must not join them, so they only protect a pipe if the row has too
 * many cells.
 */
function splitRow(text: string, columns: number): Row {
  const row = splitAt(bars, text);
  return row.cells.length > columns ? splitAt(barsOutsideCode, text) : row;
}

/** Returns the positions of the pipes that separate cells. */
export function pipesIn(text: string, pattern = bars): number[] {
  const found: number[] = [];
  for (const { 0: match, index } of text.matchAll(pattern)) if (match === '|') found.push(index);
  return found;
}

function splitAt(pattern: RegExp, text: string): Row {
  const found = pipesIn(text, pattern);
  const cells: Span[] = [];
  let from = 0;
  for (const to of [...found, text.length]) {
    const cell = text.slice(from, to);
    const { length } = cell.trim();
    const start = from + (length === 0 ? Math.min(1, cell.length) : cell.length - cell.trimStart().length);
    // The outer pipes are optional.
    if (length > 0 || (from > 0 && to < text.length)) cells.push([start, start + length]);
    from = to + 1;
  }
  return { bars: found, cells };
}

/** Returns the column count if the lines are a table's header and delimiter rows, and 0 otherwise. */
function columnsOf(head: string, dashes: string): number {
  if (!/^[|:-][\s|:-]*$/.test(dashes) || !dashes.includes('|')) return 0;
  const { cells } = splitAt(bars, dashes);
  if (cells.length > tableLimits.columns) return 0;
  if (!cells.every((cell) => /^:?-+:?$/.test(dashes.slice(...cell)))) return 0;
  const row = splitRow(head, cells.length);
  return row.bars.length > 0 && row.cells.length === cells.length ? cells.length : 0;
}

class TableReader implements LeafBlockParser {
  /** Null until the second line has been read, and zero if the paragraph is not a table. */
  #columns: number | null = null;
  readonly #rows: Element[] = [];
  #cells = 0;

  nextLine(context: BlockContext, line: Line, leaf: LeafBlock): boolean {
    const text = line.text.slice(line.pos);
    const from = context.lineStart + line.pos;
    if (!isInSameContainer(context, line)) {
      this.#columns ??= 0;
      return this.finish(context, leaf);
    }
    if (this.#columns === null) {
      this.#columns = columnsOf(leaf.content, text);
      if (this.#columns === 0) return false;
      this.#addRow(context, 'TableHeader', splitRow(leaf.content, this.#columns), leaf.content, leaf.start);
      this.#rows.push(context.elt('TableDelimiter', from, from + text.length));
    } else if (this.#columns > 0) {
      const row = splitRow(text, this.#columns);
      if (!this.#hasRoomFor(row)) return this.finish(context, leaf);
      this.#addRow(context, 'TableRow', row, text, from);
    }
    return false;
  }

  finish(context: BlockContext, leaf: LeafBlock): boolean {
    if (this.#rows.length === 0) return false;
    context.addLeafElement(leaf, context.elt('Table', leaf.start, leaf.start + leaf.content.length, this.#rows));
    return true;
  }

  get isTable(): boolean {
    return this.#rows.length > 0;
  }

  #hasRoomFor({ cells }: Row): boolean {
    return cells.length <= tableLimits.columns && this.#cells + cells.length <= tableLimits.cells;
  }

  #addRow(context: BlockContext, name: string, row: Row, text: string, start: number): void {
    this.#cells += Math.max(1, row.cells.length);
    const children = [
      ...row.cells.map(([from, to]) =>
        context.elt(
          'TableCell',
          start + from,
          start + to,
          context.parser.parseInline(text.slice(from, to), start + from),
        ),
      ),
      ...row.bars.map((bar) => context.elt('TableDelimiter', start + bar, start + bar + 1)),
    ].sort((a, b) => a.from - b.from || a.to - b.to);
    this.#rows.push(context.elt(name, start, start + text.length, children));
  }
}

export const tableSyntax: MarkdownConfig = {
  defineNodes: knownNodes({ name: 'Table', block: true }, 'TableHeader', 'TableRow', 'TableCell', 'TableDelimiter'),
  parseBlock: [
    {
      name: 'Table',
      before: 'SetextHeading',
      leaf: (_context, { content }) => (content.includes('|') ? new TableReader() : null),
      endLeaf: (context, line, { parsers }) =>
        line.text.includes('|') &&
        !parsers.some((parser) => parser instanceof TableReader && parser.isTable) &&
        columnsOf(line.text.slice(line.pos), context.peekLine().replace(/^[\s>]+/, '')) > 0,
    },
  ],
};
