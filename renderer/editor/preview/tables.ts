/**
 * Tables remain lines of text: a block wrapper is the table, its lines are the rows, and mark decorations are the
 * cells. Arrow keys, undo, IMEs and remote edits therefore work in cells just as they do elsewhere.
 */
import { Prec, type Extension } from '@codemirror/state';
import { BlockWrapper, Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { directionOf, type Direction } from '../../../src/markdown/direction.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { columnsOf, type Alignment } from '../../../src/markdown/table-columns.ts';
import { gridColumnsOf } from '../syntax/table-grid.ts';
import { MissingCell } from './missing-cell.ts';
import type { Preview } from './preview.ts';

function wrappersWith(attributes: Readonly<Record<string, string>>): Record<Direction, BlockWrapper> {
  const wrapperFor = (dir: Direction): BlockWrapper =>
    BlockWrapper.create({ tagName: 'div', attributes: { class: 'cm-table', role: 'table', dir, ...attributes } });
  return { ltr: wrapperFor('ltr'), rtl: wrapperFor('rtl') };
}

/**
 * The attribute tells accessibility checkers that the cursor can scroll a wide table. A `tabindex` would steal the
 * editor's focus.
 */
const editableWrappers = wrappersWith({ contenteditable: 'inherit' });
/** In a view without a cursor, tables are focusable instead. See `tableScrolling`. */
const focusableWrappers = wrappersWith({ tabindex: '0' });
const alignmentRow = Decoration.line({ class: 'cm-row-alignment', attributes: { 'aria-hidden': 'true' } });

export function decorateTable(table: SyntaxNode, preview: Preview): undefined {
  const columns = columnsOf(table, preview.note);
  // Set the widths on the rows, because changing the wrapper would rebuild the table and end any IME composition.
  const attributes = { role: 'row', style: `--columns: ${gridColumnsOf(columns)}` };
  const row = Decoration.line({ class: 'cm-row', attributes });
  const headRow = Decoration.line({ class: 'cm-row cm-row-head', attributes });
  const headCells = table.firstChild?.getChildren('TableCell').length ?? 0;
  const direction = directionOf(new VisibleText(preview.note, table.firstChild ?? table).text) ?? 'ltr';
  const wrappers = preview.isEditable ? editableWrappers : focusableWrappers;
  preview.wrap(wrappers[direction], preview.doc.lineAt(table.from).from, table.to);
  preview.eachLine(table.from, table.to, (line) => {
    const part = table.childBefore(line.to);
    if (part === null || part.name === 'TableDelimiter') {
      preview.add(alignmentRow, line.from);
      preview.hide(line.from, line.to);
      preview.skip(line.from - 1, line.to);
      return;
    }
    preview.add(part.name === 'TableHeader' ? headRow : row, line.from);
    decorateCells(part, line.from, (column) => columns[column]?.alignment ?? 'start', preview);
    for (let column = part.getChildren('TableCell').length; column < headCells; column += 1)
      preview.add(Decoration.widget({ widget: new MissingCell(column), side: 1 }), line.to);
  });
}

/** Each cell includes the pipe before it, so that no text is left between cells. */
function decorateCells(
  row: SyntaxNode,
  lineStart: number,
  alignmentOf: (column: number) => Alignment,
  preview: Preview,
): void {
  const contents = row.getChildren('TableCell');
  for (const [column, content] of contents.entries()) {
    const before = content.prevSibling;
    const after = content.nextSibling;
    const from = column === 0 ? lineStart : (before?.from ?? lineStart);
    const to = column === contents.length - 1 ? row.to : (after?.from ?? row.to);
    const role = row.name === 'TableHeader' ? 'columnheader' : 'cell';
    if (from < to) preview.add(cell(column, alignmentOf(column), role), from, to);
    // Reveal extra spaces at the cursor, since the user may have just typed them.
    const isEdited = preview.isTouched(from + 1, to);
    preview.hide(from, isEdited && before !== null ? Math.min(content.from, before.to + 1) : content.from);
    preview.hide(isEdited ? Math.max(content.to, (after?.from ?? to + 1) - 1) : content.to, to);
  }
}

const cells = new Map<string, Decoration>();

function cell(column: number, alignment: Alignment, role: 'cell' | 'columnheader'): Decoration {
  const key = `${column} ${alignment} ${role}`;
  const known =
    cells.get(key) ??
    Decoration.mark({
      // The hidden pipes must be inside the cell, or a cursor beside them would appear at the start of the row.
      inclusive: true,
      class: column === 0 ? 'cm-cell cm-cell-first' : 'cm-cell',
      attributes: {
        role,
        style: `grid-column: ${column + 1}; text-align: ${alignment}`,
      },
    });
  cells.set(key, known);
  return known;
}

const scrollStepsPx: Readonly<Record<string, number>> = { ArrowLeft: -40, ArrowRight: 40 };

/** Scrolls a focused table with the arrow keys, which would otherwise move the editor's invisible cursor. */
export const tableScrolling: Extension = Prec.highest(
  EditorView.domEventHandlers({
    keydown({ target, key }) {
      const left = scrollStepsPx[key];
      if (left === undefined || !(target instanceof Element) || !target.matches('.cm-table')) return false;
      target.scrollBy({ left });
      return true;
    },
  }),
);

export const tableStyle = EditorView.theme({
  // The header sets the column order, whatever script a row is written in.
  '.cm-row': { direction: 'inherit' },
});
