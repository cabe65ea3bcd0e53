/**
 * Draws text that isn't in the editor's document: the new words of a suggestion or, while suggesting, the words that the user has
 * deleted. Whole lines appear as paragraphs, list items and table rows.
 */
import type { EditorState, Line, Range } from '@codemirror/state';
import { Decoration, WidgetType } from '@codemirror/view';
import { columnsOf } from '../../../src/markdown/table-columns.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { clamp } from '../../../src/markdown/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { cellsOf, tableOf } from '../../../src/markdown/typing/table-cells.ts';
import { gridColumnsOf } from '../syntax/table-grid.ts';
import type { RemovedLine, RemovedText } from './line-comparison.ts';
import type { StyledRun } from '../../../src/markdown/readable-text.ts';

type AbsentTag = 'ins' | 'del';
type Attributes = Readonly<Record<string, string>>;

/** `at` is the position in the document. `attributes` are for the outermost element. */
export function drawRemovedText(
  state: EditorState,
  at: number,
  absent: RemovedText,
  tag: AbsentTag,
  attributes: Attributes = {},
): Range<Decoration> {
  const line = state.doc.lineAt(at);
  if (absent.type === 'words') {
    const widget = new AbsentWidget({ tag, attributes, absent, columns: '' });
    const position = inText(state, line, at);
    // A pipe is drawn as part of the cell after it.
    const touchesPipe = state.sliceDoc(position, position + 1) === '|';
    return Decoration.widget({ widget, side: tag === 'del' || touchesPipe ? -1 : 1 }).range(position);
  }
  // Rows after the last one of a table still belong inside it.
  if (absent.side < 0 && line.from > 0 && absent.lines[0]?.cells.length)
    return drawRemovedText(state, line.from - 1, { ...absent, side: 1 }, tag, attributes);
  const table = tableOf(state, line);
  const columns = table === null ? '' : gridColumnsOf(columnsOf(table, parsedNoteOf(state)));
  const widget = new AbsentWidget({ tag, attributes, absent, columns });
  return Decoration.widget({ widget, block: true, side: absent.side }).range(absent.side < 0 ? line.from : line.to);
}

/** A widget before a bullet or between two cells would break the layout of its line. */
function inText(state: EditorState, line: Line, at: number): number {
  const cells = cellsOf(state, line);
  const cell = cells.find(({ to }) => to + 1 >= at) ?? cells.at(-1);
  return clamp(at, cell ?? { from: lineMarksAt(state, line.from).textFrom, to: line.to });
}

interface AbsentContent {
  readonly tag: AbsentTag;
  readonly attributes: Attributes;
  readonly absent: RemovedText;
  /** The grid of the table that new rows belong to, or empty. */
  readonly columns: string;
}

class AbsentWidget extends WidgetType {
  readonly #content: AbsentContent;

  constructor(content: AbsentContent) {
    super();
    this.#content = content;
  }

  override eq(other: AbsentWidget): boolean {
    const a = this.#content;
    const b = other.#content;
    const isSameText = a.absent === b.absent || JSON.stringify(a.absent) === JSON.stringify(b.absent);
    const isSameLook =
      Object.entries(a.attributes).every(([name, value]) => b.attributes[name] === value) &&
      Object.keys(a.attributes).length === Object.keys(b.attributes).length;
    return isSameText && isSameLook && a.tag === b.tag && a.columns === b.columns;
  }

  override ignoreEvent(): boolean {
    return false;
  }

  toDOM(): HTMLElement {
    const { absent, attributes } = this.#content;
    const root =
      absent.type === 'words'
        ? this.#words(absent.runs)
        : element(
            'div',
            'cm-absent-lines',
            absent.lines.map((line) => this.#line(line)),
          );
    for (const [name, value] of Object.entries(attributes)) {
      // The content security policy forbids setting a style as an attribute.
      if (name === 'style') root.style.cssText = value;
      else root.setAttribute(name, value);
    }
    return root;
  }

  #line({ marker, depth, heading, runs, cells }: RemovedLine): HTMLElement {
    if (cells.length > 0) return this.#row(cells);
    const words = runs.length === 0 ? document.createElement('br') : this.#words(runs);
    const line =
      marker === ''
        ? element('div', heading > 0 ? `cm-heading cm-h${heading}` : '', [words])
        : element('div', 'cm-item', [element('span', 'cm-marker', [this.#marker(marker)]), words]);
    line.classList.add('cm-nested');
    line.style.cssText = `--indent: ${depth * 26}px; --hanging: ${marker === '' ? 0 : -26}px`;
    return line;
  }

  /** A deleted item's number has passed to the next item, so it is struck through as well. */
  #marker(marker: string): Node | string {
    return this.#content.tag === 'del' && /^\d/.test(marker) ? element('del', 'cm-struck', [marker]) : marker;
  }

  #row(cells: RemovedLine['cells']): HTMLElement {
    const row = element('div', 'cm-row', []);
    row.style.setProperty('--columns', this.#content.columns || `repeat(${cells.length}, 1fr)`);
    for (const [column, runs] of cells.entries()) {
      const cell = element('span', column === 0 ? 'cm-cell cm-cell-first' : 'cm-cell', [
        runs.length === 0 ? '\u00a0' : this.#words(runs),
      ]);
      cell.style.gridColumn = String(column + 1);
      row.append(cell);
    }
    return row;
  }

  #words(runs: readonly StyledRun[]): HTMLElement {
    const { tag } = this.#content;
    const spans = runs.map(({ text, style }) => {
      const span = element('span', '', [text]);
      span.style.cssText = style;
      return span;
    });
    return element(tag, tag === 'ins' ? 'cm-new-words' : 'cm-struck', spans);
  }
}

function element(tag: string, className: string, children: readonly (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...children);
  return created;
}
