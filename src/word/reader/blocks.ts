/** Reads the paragraphs and tables of the body or a footnote. */
import { tableLimits } from '../../notes/markdown/grammar/tables.ts';
import type { ColumnAlignment } from '../../notes/markdown/writing/content.ts';
import { attributionOf, isBlankRun, isOriginal, plainRun, withTracking } from './document.ts';
import type { ParagraphRole, Tracking, WordBlock, WordParagraph, WordRow, WordSpan, WordTable } from './document.ts';
import { OversizedWordFileError, type WordPart } from './parts.ts';
import { SpanReader, type ReadingScope } from './spans.ts';
import { childAt, findAll, plainTextOf, valueAt, type WordElement } from './xml.ts';

const checkbox = /^[☐☑☒]/;

export class BlockReader {
  readonly #scope: ReadingScope;
  readonly #spans: SpanReader;
  /** Word stores a drop cap as a paragraph of its own. It waits here for the rest of its word. */
  readonly #dropCap: WordSpan[] = [];

  constructor(scope: ReadingScope, part: WordPart) {
    this.#scope = scope;
    this.#spans = new SpanReader(scope, part);
  }

  read(container: WordElement, tracking: Tracking = {}): WordBlock[] {
    return container.children.flatMap((element, index): WordBlock[] => {
      switch (element.name) {
        case 'p':
          return [this.#paragraph(element, tracking), ...this.#takeTextBoxes()];
        case 'tbl':
          return [...altTextOf(element, container.children[index - 1]), this.#table(element, tracking)];
        case 'commentRangeStart':
        case 'commentRangeEnd':
        case 'oMathPara':
          return [{ type: 'paragraph', role: { type: 'paragraph' }, spans: this.#spans.read(element, { tracking }) }];
        case 'AlternateContent':
          return element.children.slice(-1).flatMap((fallback) => this.read(fallback, tracking));
        case 'altChunk':
          this.#scope.simplified.add('objects');
          return [];
        default:
          return this.read(element, withTracking(tracking, [element]));
      }
    });
  }

  #takeTextBoxes(): WordBlock[] {
    return this.#spans.textBoxes.splice(0).flatMap(({ content, tracking }) => this.read(content, tracking));
  }

  #paragraph(element: WordElement, tracking: Tracking): WordParagraph {
    const properties = childAt(element, 'pPr');
    const mark = withTracking(tracking, childAt(properties, 'rPr')?.children);
    const spans = [...this.#dropCap.splice(0), ...this.#spans.read(element, { tracking })];
    if ((childAt(properties, 'framePr')?.attributes.dropCap ?? 'none') !== 'none')
      this.#dropCap.push(...spans.splice(0));
    const isNew = !spans.some(isOriginal) && spans.some(({ type }) => type === 'run');
    const change = isNew ? undefined : (childAt(properties, 'pPrChange') ?? childAt(properties, 'numPr', 'ins'));
    const wanted = change && { role: this.#roleOf(properties, false), by: attributionOf(change) };
    const role = this.#roleOf(change ? childAt(change, 'pPr') : properties, mark.inserted === undefined);
    const restyled = JSON.stringify(wanted?.role) === JSON.stringify(role) ? undefined : wanted;
    const hasOnlyBorder = spans.length === 0 && valueAt(properties, 'pBdr', 'bottom') === 'single';
    if (restyled !== wanted || (hasOnlyBorder && (mark.inserted ?? mark.deleted)))
      this.#scope.simplified.add('tracked-formatting');
    const isRule = hasOnlyBorder && mark.inserted === undefined;
    return withTask(
      { type: 'paragraph', role: isRule ? { type: 'rule' } : role, restyled, spans, ...mark },
      properties,
    );
  }

  #roleOf(properties: WordElement | undefined, isCounted: boolean): ParagraphRole {
    const { styles, numbering, simplified } = this.#scope;
    const role = styles.roleOf(properties);
    const level = Number(valueAt(styles.property(properties, 'numPr', 'ilvl')) ?? 0);
    const label = numbering.next(valueAt(styles.property(properties, 'numPr', 'numId')), level, isCounted);
    if (label === null) return role;
    const isItem = role.type === 'paragraph' || role.type === 'quote';
    if (!isItem || !label.fitsMarkdown) simplified.add('numbering');
    const isTicked = checkbox.test(label.sign) ? label.sign !== '☐' : null;
    return isItem ? { type: 'item', level, number: label.number, isTicked } : role;
  }

  #table(element: WordElement, tracking: Tracking): WordTable {
    const elements = findAll(element, 'tr');
    const rows = elements.map((row) => this.#row(row, withTracking(tracking, childAt(row, 'trPr')?.children)));
    const length = rows.reduce((most, { cells }) => Math.max(most, cells.length), 0);
    const lastCells = findAll(elements.at(-1), 'tc');
    if (findAll(element, 'tblPrChange', 'trPrChange', 'tcPrChange', 'cellIns', 'cellDel', 'cellMerge').length > 0)
      this.#scope.simplified.add('tracked-formatting');
    return {
      type: 'table',
      rows: rows.map((row, index) => {
        const cells = Array.from({ length }, (_, column) => row.cells[column] ?? []);
        // The header of a Markdown table is bold anyway.
        return { ...row, cells: index === 0 ? cells.map((cell) => cell.map(withoutBold)) : cells };
      }),
      alignments: Array.from({ length }, (_, column) => alignmentOf(lastCells[column])),
    };
  }

  #row(row: WordElement, tracking: Tracking): WordRow {
    const cells: WordSpan[][] = [];
    const skip = (count: number): void => {
      if (cells.length + count > tableLimits.columns) throw new OversizedWordFileError();
      cells.push(...Array.from({ length: count }, () => []));
    };
    skip(Number(valueAt(row, 'trPr', 'gridBefore') ?? 0));
    for (const cell of findAll(row, 'tc')) {
      const width = Number(valueAt(cell, 'tcPr', 'gridSpan') ?? 1);
      if (width > 1 || findAll(cell, 'vMerge', 'tbl').length > 0) this.#scope.simplified.add('tables');
      cells.push(flattened(this.read(cell, tracking)));
      skip(width - 1);
    }
    return { cells, ...tracking };
  }
}

/** A Markdown table has no alt text, so that becomes a paragraph, unless a caption already says the same. */
function altTextOf(table: WordElement, previous: WordElement | undefined): WordParagraph[] {
  const text = ['tblCaption', 'tblDescription'].flatMap((name) => valueAt(table, 'tblPr', name) ?? []).join('\n');
  if (text === '' || plainTextOf(previous).includes(text)) return [];
  return [{ type: 'paragraph', role: { type: 'paragraph' }, spans: [{ type: 'run', run: plainRun(text) }] }];
}

/** Turns a paragraph that begins with a checkbox into a task. A checkbox that a reviewer has changed stays text. */
function withTask(paragraph: WordParagraph, properties: WordElement | undefined): WordParagraph {
  const { role, spans } = paragraph;
  const [first, ...others] = spans.filter((span) => span.type === 'run');
  if (first?.run.type !== 'text' || !checkbox.test(first.run.text)) return paragraph;
  const isChangedAlone = others.some((span) => (first.deleted && !span.deleted) || (first.inserted && !span.inserted));
  if (isChangedAlone || (role.type !== 'paragraph' && role.type !== 'item' && role.type !== 'quote')) return paragraph;
  const { start, left = start, hanging } = childAt(properties, 'ind')?.attributes ?? {};
  const level = Math.max(0, Math.round(Number(left) / Number(hanging)) - 1) || 0;
  const item = role.type === 'item' ? role : { type: 'item' as const, number: null, level };
  const rest = { ...first, run: { ...first.run, text: first.run.text.slice(1) } };
  return {
    ...paragraph,
    role: { ...item, isTicked: !first.run.text.startsWith('☐') },
    spans: spans.map((span) => (span === first ? rest : span)),
  };
}

/** Joins blocks into the lines of one cell or inline footnote. */
export function flattened(blocks: readonly WordBlock[]): WordSpan[] {
  const text = (signs: string, { inserted, deleted }: Tracking): WordSpan => ({
    type: 'run',
    run: plainRun(signs),
    inserted,
    deleted,
  });
  const spans = blocks.flatMap((block) => {
    if (block.type === 'table')
      return block.rows.flatMap((row) => [
        ...row.cells.flatMap((cell) => [text(' · ', row), ...cell]).slice(1),
        text('\n', row),
      ]);
    const { role } = block;
    const first = block.spans.find(isOriginal) ?? block.spans.find((span) => span.type === 'run');
    if (first === undefined) return block.spans;
    const sign = role.type === 'item' ? [text(`${signOf(role)} `, { inserted: first.inserted })] : [];
    return [...sign, ...block.spans, text('\n', block)];
  });
  const lastBreak = spans.findLastIndex(({ type }) => type === 'run');
  return spans.filter((_, index) => index !== lastBreak);
}

function signOf({ number, isTicked }: Extract<ParagraphRole, { type: 'item' }>): string {
  if (isTicked !== null) return isTicked ? '☑' : '☐';
  return number === null ? '•' : `${number}.`;
}

/** Joins the paragraphs that a reviewer has split, so that each has the extent that it had in the original text. */
export function withoutTrackedSplits(blocks: readonly WordBlock[]): WordBlock[] {
  const result: WordBlock[] = [];
  /** The paragraphs at the end of `result` whose marks are inserted, from the last one with original text. */
  let open: WordParagraph[] = [];
  for (let block of blocks) {
    const hasText = block.type === 'paragraph' && block.spans.some((span) => isOriginal(span) && !isBlankRun(span.run));
    if (block.type === 'paragraph' && hasText) {
      result.length -= open.length;
      block = [...open.splice(0), block].reduce(joined);
    }
    result.push(block);
    if (block.type !== 'paragraph' || block.inserted === undefined) open = [];
    else if (hasText || open.length > 0) open.push(block);
  }
  return result;
}

function joined(first: WordParagraph, { role, spans, inserted, deleted }: WordParagraph): WordParagraph {
  const split: WordSpan[] = first.inserted && !first.deleted ? [{ type: 'split', role, inserted: first.inserted }] : [];
  return { ...first, spans: [...first.spans, ...split, ...spans], inserted, deleted };
}

function withoutBold(span: WordSpan): WordSpan {
  if (span.type !== 'run') return span;
  return { ...span, run: { ...span.run, marks: span.run.marks.filter((mark) => mark !== 'bold') } };
}

function alignmentOf(cell: WordElement | undefined): ColumnAlignment {
  const value = valueAt(cell, 'p', 'pPr', 'jc');
  return value === 'center' ? 'center' : value === 'right' || value === 'end' ? 'right' : 'left';
}
