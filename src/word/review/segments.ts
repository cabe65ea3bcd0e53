/** Flattens a document into one sequence, in which paragraph and cell boundaries are kept, inserted or deleted like words. */
import { isBlankRun, isOriginal, plainRun } from '../reader/document.ts';
import type { ParagraphRole, Tracking, WordDocument, WordParagraph, WordRow, WordSpan } from '../reader/document.ts';
import { objectPlaceholder, toPlainText } from '../plain-text.ts';

export type LineRole = ParagraphRole | { readonly type: 'row' };

export type Segment = Tracking &
  (
    | Exclude<WordSpan, { type: 'split' }>
    | { readonly type: 'line'; readonly role: LineRole; readonly restyled?: WordParagraph['restyled'] }
    | { readonly type: 'cell' }
  );

/** A paragraph or a table row. */
interface FileLine {
  readonly role: LineRole;
  readonly restyled?: WordParagraph['restyled'];
  readonly cells: readonly (readonly Segment[])[];
  readonly isOriginal: boolean;
  /** The line's text including leading and trailing whitespace, with a placeholder for each tracked run. */
  readonly untrimmed: string;
  /** Set if all of its text is inserted, or all of it is deleted. */
  readonly whole: Tracking;
  /** Set if the paragraph mark was deleted, which joins this line to the next. */
  readonly joinsNext: Tracking['deleted'];
}

export function segmentsOf({ blocks, footnotes }: WordDocument): Segment[] {
  return [blocks, ...footnotes].flatMap((part) => {
    const lines = part.flatMap((block) =>
      block.type === 'table'
        ? block.rows.map(lineOfRow)
        : { ...lineOf(block.role, [block.spans], block.deleted), restyled: block.restyled },
    );
    const deletions = deletedBoundaries(lines);
    let previous = '';
    return lines.flatMap((line): Segment[] => {
      const { role, restyled, cells, whole } = line;
      if (!line.isOriginal && whole.inserted === undefined) return cells.flat();
      const content = cells.flatMap((cell): Segment[] => [{ type: 'cell', ...whole }, ...cell]).slice(1);
      const deleted = deletions.get(line);
      if (whole.deleted === undefined) {
        // Joining two paragraphs restores the space that was trimmed between them.
        if (deleted !== undefined && (previous.endsWith(' ') || line.untrimmed.startsWith(' ')))
          content.unshift({ type: 'run', run: plainRun(' '), inserted: deleted });
        previous = line.untrimmed;
      }
      return [{ type: 'line', role, restyled, inserted: whole.inserted, deleted }, ...content];
    });
  });
}

/** Unlike an empty paragraph, an empty row exists in the note too, and a reviewer can fill it in. */
function lineOfRow({ cells, inserted }: WordRow): FileLine {
  const line = lineOf({ type: 'row' }, cells, undefined);
  return line.isOriginal || inserted !== undefined ? line : { ...line, isOriginal: true, whole: {} };
}

function lineOf(role: LineRole, spans: readonly (readonly WordSpan[])[], joinsNext: Tracking['deleted']): FileLine {
  const cells = spans.map((cell) => trimmed(cell.flatMap(wordsAndSpaces)));
  const words = cells
    .flat()
    .filter((segment) => segment.type === 'run' && !isBlankRun(segment.run) && !segment.isLabel);
  const original = words.find(({ inserted }) => inserted === undefined);
  const remaining = words.find(({ deleted }) => deleted === undefined);
  const whole = original ? { deleted: remaining ? undefined : original.deleted } : { inserted: remaining?.inserted };
  const untrimmed = spans
    .flat()
    .map((span) =>
      span.type !== 'run' ? '' : (span.inserted ?? span.deleted) ? objectPlaceholder : toPlainText(span.run),
    )
    .join('');
  return { role, cells, untrimmed, isOriginal: original !== undefined, whole, joinsNext };
}

/**
 * Finds the lines whose boundary with the previous line is deleted: between two deleted lines, or where deleted paragraph marks join
 * remaining text. A deleted paragraph is thus the same change, whichever of its two boundaries the word processor has marked.
 */
function deletedBoundaries(lines: readonly FileLine[]): Map<FileLine, Tracking['deleted']> {
  const deletions = new Map<FileLine, Tracking['deleted']>();
  let previous: FileLine | undefined;
  /** The last remaining line and the deleted ones after it, as long as their paragraph marks are deleted. */
  let chain: FileLine[] = [];
  for (const line of lines) {
    const { deleted } = line.whole;
    if (deleted !== undefined) {
      if (previous?.whole.deleted?.author === deleted.author) deletions.set(line, deleted);
      if (chain.length > 0) chain.push(line);
    } else if (line.isOriginal) {
      for (const [index, { joinsNext }] of chain.entries()) deletions.set(chain[index + 1] ?? line, joinsNext);
      chain = [line];
    }
    if (line.isOriginal) previous = line;
    if (line.joinsNext === undefined) chain = [];
  }
  return deletions;
}

/** Splits the white space off both ends of a run. */
function wordsAndSpaces(span: WordSpan): WordSpan[] {
  if (span.type !== 'run' || (span.run.type !== 'text' && span.run.type !== 'code')) return [span];
  const { run } = span;
  return (run.text.match(/\s+|\S(?:.*\S)?/gs) ?? []).map((text) => ({ ...span, run: { ...run, text } }));
}

/**
 * Trims a paragraph, since Markdown has no leading or trailing whitespace. If a reviewer has typed beyond that
 * whitespace, it becomes part of their insertion.
 */
function trimmed(spans: readonly WordSpan[]): Segment[] {
  const isWord = (span: WordSpan): boolean => isOriginal(span) && !isBlankRun(span.run) && span.isLabel !== true;
  const first = spans.findIndex(isWord);
  const last = spans.findLastIndex(isWord);
  const segments = spans.map((span): Segment => (span.type === 'split' ? { ...span, type: 'line' } : span));
  return segments.flatMap((segment, index) => {
    const isSpace = segment.type === 'run' && segment.inserted === undefined && isBlankRun(segment.run);
    if (!isSpace || (first < index && index < last)) return segment;
    const beyond = index < first ? segments.slice(0, index).reverse() : segments.slice(index);
    const inserted = beyond.find((each) => each.inserted !== undefined)?.inserted;
    return inserted === undefined || segment.deleted !== undefined ? [] : { ...segment, inserted };
  });
}
