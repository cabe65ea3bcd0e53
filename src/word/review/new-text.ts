/** Writes the text that a reviewer has inserted as Markdown that fits into a note. */
import type { Run } from '../../markdown/writing/content.ts';
import { writeRuns, type PictureUrls } from '../../markdown/writing/write-runs.ts';
import { plainRun } from '../reader/document.ts';
import { toPlainText } from '../plain-text.ts';
import type { LineRole, Segment } from './segments.ts';

export interface NewLine {
  readonly role: LineRole;
  readonly cells: Run[][];
}

/** The line of the note that new lines follow. `outer` and `marker` are its `LineMarks`. */
export interface PrecedingLine {
  readonly role: LineRole;
  readonly outer: string;
  readonly marker: string;
}

/** Splits inserted text into the `runs` that continue the existing line, and the new `lines` after it. */
export function splitIntoLines(segments: readonly Segment[]): { runs: Run[]; lines: NewLine[] } {
  const runs: Run[] = [];
  const lines: NewLine[] = [];
  for (const segment of segments) {
    if (segment.type === 'line') lines.push({ role: segment.role, cells: [[]] });
    if (segment.type === 'cell') lines.at(-1)?.cells.push([]);
    if (segment.type === 'run') (lines.at(-1)?.cells.at(-1) ?? runs).push(segment.run);
  }
  return { runs, lines };
}

/**
 * Preserves leading and trailing spaces. The temporary quotation marks stop the writer from trimming them, and from
 * escaping leading punctuation.
 */
export function writeFragment(runs: readonly Run[], pictures: PictureUrls, isInCell: boolean): string {
  const markdown = writeRuns([plainRun('«'), ...runs, plainRun('»')], pictures).slice(1, -1);
  return isInCell ? markdown.replace(/\\?\|/g, '\\|').replaceAll('\n', '<br>') : markdown;
}

/** Each line begins with the line breaks that separate it from the previous one. */
export function writeLines(lines: readonly NewLine[], preceding: PrecedingLine, pictures: PictureUrls): string {
  let previous = preceding;
  let markdown = '';
  for (const line of lines) {
    const { role } = line;
    const continues = role.type === previous.role.type;
    const outer = continues ? outerMarksAfter(previous, role) : role.type === 'quote' ? '> ' : '';
    const isTight = continues && (role.type === 'item' || role.type === 'row');
    const marker = markerOf(role, previous.marker);
    markdown += isTight ? '\n' : `\n${continues ? outer.trimEnd() : ''}\n`;
    markdown += outer + marker + boxOf(role) + contentOf(line, continues, pictures);
    previous = { role, outer, marker };
  }
  return markdown;
}

/** Returns the marks at the start of a line, such as `## `. */
export function linePrefixFor(role: LineRole): string {
  if (role.type === 'item') return '  '.repeat(role.level) + markerOf(role, '') + boxOf(role);
  return role.type === 'quote' ? '> ' : markerOf(role, '');
}

function outerMarksAfter({ role: previous, outer, marker }: PrecedingLine, role: LineRole): string {
  if (role.type !== 'item' || previous.type !== 'item' || role.level === previous.level) return outer;
  if (role.level > previous.level) return outer + ' '.repeat(marker.length);
  return outer.replace(/(?<!>)\s+$/, (indentation) =>
    indentation.slice(0, (indentation.length * role.level) / previous.level),
  );
}

/**
 * Returns a line's marker. A list item reuses the previous item's bullet or delimiter, because a different one would
 * start a new list.
 */
function markerOf(role: LineRole, previous: string): string {
  if (role.type === 'title') return '# ';
  if (role.type === 'heading') return `${'#'.repeat(role.level)} `;
  if (role.type !== 'item') return '';
  if (role.number === null) return /^[*+]/.test(previous) ? previous : '- ';
  return `${role.number}${previous.includes(')') ? ')' : '.'} `;
}

const boxOf = (role: LineRole): string =>
  role.type !== 'item' || role.isTicked === null ? '' : role.isTicked ? '[x] ' : '[ ] ';

function contentOf({ role, cells }: NewLine, continues: boolean, pictures: PictureUrls): string {
  if (role.type !== 'row') {
    const runs = cells.flat();
    return writeRuns(runs, pictures) + (/\S $/.test(runs.map(toPlainText).join('')) ? ' ' : '');
  }
  const row = `| ${cells.map((cell) => writeFragment(cell, pictures, true).trim()).join(' | ')} |`;
  return continues ? row : `${row}\n|${' --- |'.repeat(cells.length)}`;
}
