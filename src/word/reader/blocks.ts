/** Reads the paragraphs and tables of the body or a footnote. */
import { tableLimits } from '../../markdown/grammar/tables.ts';
import { slugOf } from '../../markdown/places.ts';
import type { ColumnAlignment } from '../../markdown/writing/content.ts';
import { isBlankRun, isOriginal, plainRun, textOfSpans, withTracking } from './document.ts';
import type { ParagraphRole, Tracking, WordBlock, WordParagraph, WordRow, WordSpan, WordTable } from './document.ts';
import { shownChildren } from './drawings.ts';
import { shadingFill, tableFills, unknownFill, type Fill } from './fills.ts';
import { hasArtwork, hasArtworkBehind } from './layers.ts';
import { isMarker, isWrapper } from './markup.ts';
import { checkbox, ParagraphLabels } from './paragraph-labels.ts';
import { OversizedWordFileError, type WordPart } from './parts.ts';
import { hasContent, hasVisibleParts, SpanReader, type ReadingScope, type SpanContext } from './spans.ts';
import { childAt, findAll, isOn, plainTextOf, valueAt, type WordElement } from './xml.ts';

type CellBackdrop = (column: number, isLastColumn: boolean) => Fill;

export class BlockReader {
  readonly #scope: ReadingScope;
  readonly #spans: SpanReader;
  readonly #labels: ParagraphLabels;
  /** The bookmarks since the last paragraph, which point to the next one. */
  readonly #bookmarks: WordElement[] = [];
  /** A pending drop cap. Word stores it as a separate paragraph, so it is held here until the rest of its word is read. */
  readonly #dropCap: WordSpan[] = [];

  constructor(scope: ReadingScope, part: WordPart) {
    this.#scope = scope;
    this.#spans = new SpanReader(scope, part);
    this.#labels = new ParagraphLabels(scope);
  }

  read(container: WordElement, context: SpanContext): WordBlock[] {
    const { tracking } = context;
    return container.children.flatMap((element, index): WordBlock[] => {
      switch (element.name) {
        case 'p':
          return [this.#paragraph(element, context), ...this.#takeTextBoxes(element, context)];
        case 'tbl':
          return [...altTextOf(element, container.children[index - 1]), this.#table(element, context)];
        case 'commentRangeStart':
        case 'commentRangeEnd':
        case 'r':
        case 'oMath':
        case 'oMathPara':
          return [{ type: 'paragraph', role: { type: 'paragraph' }, spans: this.#spans.read(element, context) }];
        case 'AlternateContent':
          return shownChildren(element).flatMap((fallback) => this.read(fallback, context));
        case 'bookmarkStart':
          this.#bookmarks.push(element);
          return [];
        case 'altChunk':
          this.#scope.simplified.add('objects');
          return [];
        default:
          if (isMarker(element.name)) return [];
          if (!isWrapper(element.name)) this.#scope.simplified.add('unknown-content');
          return this.read(element, { ...context, tracking: withTracking(tracking, [element]) });
      }
    });
  }

  #takeTextBoxes(paragraph: WordElement, context: SpanContext): WordBlock[] {
    const boxes = this.#spans.textBoxes.splice(0);
    const beneath = boxes.length > 0 && hasArtwork(paragraph) ? unknownFill : context.backdrop;
    return boxes.flatMap(({ content, tracking, fill }) => this.read(content, { tracking, backdrop: fill ?? beneath }));
  }

  #paragraph(element: WordElement, context: SpanContext): WordParagraph {
    const { styles, simplified } = this.#scope;
    const properties = childAt(element, 'pPr');
    const markFormat = childAt(properties, 'rPr');
    const mark = withTracking(context.tracking, markFormat?.children);
    const backdrop = hasArtworkBehind(element) ? unknownFill : context.backdrop;
    const own = this.#spans.read(element, { ...context, paragraph: properties, backdrop });
    const spans = [...this.#dropCap.splice(0), ...own];
    if ((childAt(properties, 'framePr')?.attributes.dropCap ?? 'none') !== 'none')
      this.#dropCap.push(...spans.splice(0));
    const paragraph: WordParagraph = { type: 'paragraph', ...this.#labels.next(element, spans, mark), ...mark };
    this.#recordBookmarks(element, paragraph);
    // A hidden paragraph still advances the list numbering, but its label is not shown.
    if (!hasContent(spans) && isOn(styles.runProperty(markFormat, properties, 'vanish')))
      return { type: 'paragraph', role: { type: 'paragraph' }, spans, ...mark };

    const hasOnlyBorder = paragraph.spans.length === 0 && valueAt(properties, 'pBdr', 'bottom') === 'single';
    if (hasOnlyBorder && (mark.inserted ?? mark.deleted)) simplified.add('tracked-formatting');
    const isRule = hasOnlyBorder && mark.inserted === undefined;
    return isRule ? { ...paragraph, role: { type: 'rule' } } : withTask(paragraph, properties);
  }

  #recordBookmarks(element: WordElement, { role, spans }: WordParagraph): void {
    const preceding = this.#bookmarks.splice(0);
    if (role.type !== 'heading') return;
    const text = textOfSpans(spans.filter(isOriginal)).replace(/\s+/g, ' ').trim();
    for (const { attributes } of [...preceding, ...findAll(element, 'bookmarkStart')])
      this.#scope.headings.set(attributes.name ?? '', `#${slugOf(text)}`);
  }

  #table(element: WordElement, { tracking, backdrop }: SpanContext): WordTable {
    const elements = findAll(element, 'tr').filter((row) => !this.#isHidden(row));
    const fillAt = tableFills(element, this.#scope.styles);
    const rows = elements.map((row, index) => {
      const place = { row: index, isLastRow: index === elements.length - 1 };
      const backdropOf: CellBackdrop = (column, isLastColumn) => fillAt({ ...place, column, isLastColumn }) ?? backdrop;
      return this.#row(row, withTracking(tracking, trackedChangesOfRow(row)), backdropOf);
    });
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

  #row(row: WordElement, tracking: Tracking, backdropOf: CellBackdrop): WordRow {
    const cells: WordSpan[][] = [];
    const skip = (count: number): void => {
      if (cells.length + count > tableLimits.columns) throw new OversizedWordFileError();
      cells.push(...Array.from({ length: count }, () => []));
    };
    skip(Number(valueAt(row, 'trPr', 'gridBefore') ?? 0));
    const elements = findAll(row, 'tc');
    for (const cell of elements) {
      const width = Number(valueAt(cell, 'tcPr', 'gridSpan') ?? 1);
      if (width > 1 || findAll(cell, 'vMerge', 'hMerge', 'tbl').length > 0) this.#scope.simplified.add('tables');
      const backdrop = shadingFill(childAt(cell, 'tcPr', 'shd')) ?? backdropOf(cells.length, cell === elements.at(-1));
      cells.push(this.#isHidden(cell) ? [] : flattenBlocks(this.read(cell, { tracking, backdrop })));
      skip(width - 1);
    }
    return { cells, ...tracking };
  }

  /** Whether Word omits a row, or a cell that is merged into the one above. Reports any content that it has. */
  #isHidden(element: WordElement): boolean {
    const merge = childAt(element, 'tcPr', 'vMerge');
    const isHidden = merge === undefined ? isOn(childAt(element, 'trPr', 'hidden')) : valueAt(merge) !== 'restart';
    if (isHidden && hasVisibleParts(element)) this.#scope.simplified.add('hidden-text');
    return isHidden;
  }
}

/**
 * Returns a row's tracked changes. A row also counts as inserted if all its text is, including the paragraph mark that
 * ends its first cell.
 */
function trackedChangesOfRow(row: WordElement): WordElement[] {
  const cellEnd = childAt(findAll(childAt(row, 'tc'), 'p').at(-1), 'pPr', 'rPr', 'ins');
  const hasOriginalText = findAll(row, 'ins', 't').some(({ name }) => name === 't');
  return [...(cellEnd === undefined || hasOriginalText ? [] : [cellEnd]), ...(childAt(row, 'trPr')?.children ?? [])];
}

/**
 * Converts a table's alt text to a paragraph, since Markdown tables have none. Skips it if a caption already says the
 * same.
 */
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
export function flattenBlocks(blocks: readonly WordBlock[]): WordSpan[] {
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
    const hasSign = role.type === 'item' && first?.isNumbering !== true;
    // Keep the numbers of empty list items, which is how Word tables get a row-number column.
    if (first === undefined && (!hasSign || signOf(role) === '•')) return block.spans;
    const sign = hasSign ? [text(`${signOf(role)} `, { inserted: (first ?? block).inserted })] : [];
    return [...sign, ...block.spans, text('\n', block)];
  });
  const lastBreak = spans.findLastIndex(({ type }) => type === 'run');
  return spans.filter((_, index) => index !== lastBreak);
}

function signOf({ number, isTicked }: Extract<ParagraphRole, { type: 'item' }>): string {
  if (isTicked !== null) return isTicked ? '☑' : '☐';
  return number === null ? '•' : `${number}.`;
}

/** Rejoins paragraphs that a reviewer has split, restoring the original paragraph boundaries. */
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
