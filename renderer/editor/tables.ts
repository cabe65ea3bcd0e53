/**
 * Tables stay lines of text: a wrapper is the table, its lines are the rows, and marks are the cells. So arrow keys, undo, input
 * methods and other people's changes work in cells as everywhere else.
 */
import { BlockWrapper, Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import type { Preview } from './preview.ts';

const row = Decoration.line({ class: 'cm-row', attributes: { role: 'row' } });
const headRow = Decoration.line({ class: 'cm-row cm-row-head', attributes: { role: 'row' } });
const alignmentRow = Decoration.line({ class: 'cm-row-alignment', attributes: { 'aria-hidden': 'true' } });

type Alignment = 'start' | 'center' | 'end';

export function decorateTable(table: SyntaxNode, preview: Preview): undefined {
  const { doc } = preview;
  const first = doc.lineAt(table.from);
  const alignments = alignmentsOf(doc.lineAt(Math.min(doc.length, first.to + 1)).text);
  preview.wrap(wrapperFor(alignments.length), first.from, table.to);
  for (let part = table.firstChild; part !== null; part = part.nextSibling) {
    const line = doc.lineAt(part.from);
    if (part.name === 'TableDelimiter') {
      preview.add(alignmentRow, line.from);
      preview.hide(line.from, line.to);
      preview.skip(line.from - 1, line.to);
    } else decorateRow(part, line, alignments, preview);
  }
}

function decorateRow(
  part: SyntaxNode,
  line: { readonly from: number; readonly to: number },
  alignments: readonly Alignment[],
  preview: Preview,
): void {
  const isHead = part.name === 'TableHeader';
  preview.add(isHead ? headRow : row, line.from);
  const bars = part.getChildren('TableDelimiter').map(({ from }) => from);
  // The outer bars are optional.
  if (bars[0] !== line.from) bars.unshift(line.from - 1);
  const last = bars.at(-1) ?? line.from;
  if (bars.length === 1 || preview.doc.sliceString(last + 1, line.to).trim() !== '') bars.push(line.to);
  for (const [column, bar] of bars.slice(0, -1).entries()) {
    const end = bars[column + 1] ?? line.to;
    const isLast = column === bars.length - 2;
    // A cell contains the bar before it, so that no text is left between two cells.
    const from = Math.max(bar, line.from);
    const text = preview.doc.sliceString(bar + 1, end);
    const kind = !isHead ? 'cell' : text.trim() === '' ? 'empty head' : 'head';
    preview.add(cell(column, alignments[column] ?? 'start', kind), from, isLast ? line.to : end);
    preview.hide(from, bar + 1 + (text.startsWith(' ') ? 1 : 0));
    const hasSpaceAtEnd = text.length > 2 && text.endsWith(' ');
    if (isLast) preview.hide(end - (hasSpaceAtEnd ? 1 : 0), line.to);
    else if (hasSpaceAtEnd) preview.hide(end - 1, end);
  }
}

function alignmentsOf(line: string): Alignment[] {
  return line
    .replace(/^\s*\||\|\s*$/g, '')
    .split('|')
    .map((dashes) => {
      if (!/:\s*$/.test(dashes)) return 'start';
      return /^\s*:/.test(dashes) ? 'center' : 'end';
    });
}

const cells = new Map<string, Decoration>();

function cell(column: number, alignment: Alignment, kind: 'cell' | 'head' | 'empty head'): Decoration {
  const key = `${column} ${alignment} ${kind}`;
  const known =
    cells.get(key) ??
    Decoration.mark({
      // The hidden bars must be inside the cell. Otherwise, a cursor beside them appears at the start of the row.
      inclusive: true,
      class: kind === 'empty head' ? 'cm-cell cm-cell-empty' : 'cm-cell',
      attributes: {
        role: kind === 'cell' ? 'cell' : 'columnheader',
        style: `grid-column: ${column + 1}; text-align: ${alignment}`,
      },
    });
  cells.set(key, known);
  return known;
}

const wrappers = new Map<number, BlockWrapper>();

function wrapperFor(columns: number): BlockWrapper {
  const known =
    wrappers.get(columns) ??
    BlockWrapper.create({
      tagName: 'div',
      attributes: { class: 'cm-table', role: 'table', style: `--columns: ${columns}` },
    });
  wrappers.set(columns, known);
  return known;
}

export const tableStyle = EditorView.theme({
  '.cm-cell': { paddingInlineEnd: '28px' },
  // Shows the columns of a new table.
  '.cm-cell-empty': { background: 'var(--paper-3) content-box' },
});
